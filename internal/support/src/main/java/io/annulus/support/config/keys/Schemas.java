package io.annulus.support.config.keys;

import io.annulus.support.config.Schema;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** All configuration files. */
public final class Schemas {

    /** The files that every way of running a node reads. */
    public static final List<Schema> OF_A_NODE = List.of(
            NodeKeys.FILE,
            StorageKeys.FILE,
            TransportKeys.FILE,
            MembershipKeys.FILE,
            RingKeys.FILE,
            ReplicationKeys.FILE,
            RepairKeys.FILE,
            BackupKeys.FILE,
            RegionsKeys.FILE,
            KeyspaceKeys.FILE,
            ClientKeys.FILE);

    /** Those, and the files of optional Karaf features. */
    public static final List<Schema> ALL = Stream.concat(OF_A_NODE.stream(), Stream.of(HttpKeys.FILE, RespKeys.FILE))
            .toList();

    private Schemas() {}

    /** The schema of a file, by its name without {@code .cfg}. */
    public static Optional<Schema> of(String name) {
        return ALL.stream().filter(schema -> schema.describes(name)).findFirst();
    }
}
