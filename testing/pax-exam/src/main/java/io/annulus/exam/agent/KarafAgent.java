package io.annulus.exam.agent;

import java.io.IOException;
import java.rmi.server.RMISocketFactory;

/** Keeps a test Karaf off the network, and ends it with the process that started it. */
public final class KarafAgent {

    private KarafAgent() {}

    /** Called by the JVM. */
    public static void premain(String arguments) throws IOException {
        RMISocketFactory.setSocketFactory(new LoopbackRmi());
        ProcessHandle.current()
                .parent()
                .ifPresent(parent ->
                        parent.onExit().thenRun(() -> Runtime.getRuntime().halt(1)));
    }
}
