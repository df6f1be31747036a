package io.annulus.benchmarks.scale;

import io.annulus.api.Annulus;
import io.annulus.embedded.AnnulusNode;
import io.annulus.shell.doctor.Connections;
import io.annulus.shell.doctor.Doctor;
import io.annulus.shell.doctor.Finding;
import io.annulus.shell.doctor.Others;
import io.annulus.shell.doctor.Patient;
import io.annulus.shell.doctor.Startup;
import io.annulus.shell.osgi.SystemHost;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Runs the checks of {@code kv:doctor} on an embedded node. Those of Karaf's files and of the storage engine's internals have nothing to look at. */
final class EmbeddedDoctor {

    private static final int PATIENCE_MILLIS = 2_500;

    private EmbeddedDoctor() {}

    /** Also prints the findings to standard error. */
    static List<Finding> examine(AnnulusNode node, Path directory) {
        System.setProperty("karaf.base", directory.toString());
        System.setProperty("karaf.etc", directory.toString());
        Annulus annulus = node.annulus();
        Others others = new Others(
                annulus.opinions(PATIENCE_MILLIS).toCompletableFuture().join(),
                annulus.reports(PATIENCE_MILLIS).toCompletableFuture().join(),
                annulus.reach(PATIENCE_MILLIS).toCompletableFuture().join());
        List<Finding> findings = Doctor.examine(new Patient(
                new SystemHost(List::of),
                Optional.of(annulus),
                others,
                new Connections(node.peerTraffic(), node.networkCounters(), List.of(), Optional.empty()),
                0,
                Patient.Sizes.UNKNOWN,
                Optional.empty(),
                List.of(),
                Optional.empty(),
                new Startup(Optional.of("opened by the node"), List.of())));
        findings.forEach(System.err::println);
        return findings;
    }
}
