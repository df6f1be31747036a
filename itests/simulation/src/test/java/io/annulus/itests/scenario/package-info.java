/** What the scenario tests of several topics share. */
package io.annulus.itests.scenario;
