/** Derives files from the declarations of settings. The build runs these classes; no bundle contains them. */
package io.annulus.support.config.generate;
