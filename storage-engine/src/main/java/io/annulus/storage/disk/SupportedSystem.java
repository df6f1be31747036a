package io.annulus.storage.disk;

import io.annulus.storage.StorageOpenException;

/** Refuses operating systems on which the durability of the commit log has not been proved. */
final class SupportedSystem {

    private SupportedSystem() {}

    /**
     * Checks the system before any file is touched.
     *
     * @param name the system property {@code os.name}
     * @throws StorageOpenException when it is not Linux
     */
    static void require(String name) {
        if (!name.equals("Linux")) {
            throw new StorageOpenException("Annulus stores data only on Linux, and this system is " + name
                    + ". Nothing was written. Run the node in a Linux container or virtual machine. For development and"
                    + " tests, set in.memory = true in annulus.node.cfg or with AnnulusConfig.with, or"
                    + " annulus.node.in-memory=true in Spring Boot. Such a node loses all data when it stops.");
        }
    }
}
