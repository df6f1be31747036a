package io.annulus.rig.process;

import java.util.List;

/**
 * Runs real nodes with or without the threads that a machine with many cores gives them. The system property {@code annulus.threads} is {@code on},
 * {@code off}, {@code mixed} for every second node, or {@code auto} for the defaults.
 */
final class NodeThreads {

    private NodeThreads() {}

    static List<String> settingsOf(int number) {
        String mode = System.getProperty("annulus.threads", "auto");
        return switch (mode) {
            case "auto" -> List.of();
            case "on", "off" -> settings(mode.equals("on"));
            case "mixed" -> settings(number % 2 == 0);
            default ->
                throw new IllegalArgumentException("annulus.threads is '" + mode + "'. Use on, off, mixed or auto.");
        };
    }

    private static List<String> settings(boolean isOn) {
        return List.of("annulus.node/network.thread=" + isOn, "annulus.storage/lookup.threads=" + (isOn ? 2 : 0));
    }
}
