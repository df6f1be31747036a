/** A Camel route that runs on one Karaf of the cluster. */
package org.example.route;
