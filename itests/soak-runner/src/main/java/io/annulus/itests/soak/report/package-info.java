/** What a soak records, and the HTML page that shows it. The page has no scripts and loads nothing. */
package io.annulus.itests.soak.report;
