/** The keys and values of maps, as commands read, show and check them. The maps' codecs decide the stored forms, and these classes follow them. */
package io.annulus.shell.map;
