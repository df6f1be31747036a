package io.annulus.testkit;

import io.annulus.api.cluster.MemberStatus;
import io.annulus.api.cluster.MemberView;
import io.annulus.simulator.SimulatedNode;
import io.annulus.testkit.wiring.SimulatedAnnulus;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;

/** The nodes of a test by their numbers, and what they think of each other. Under the lock of the world. */
record Nodes(List<SimulatedAnnulus> all, List<String> keyspaces) {

    /**
     * A node.
     *
     * @throws IllegalArgumentException when there is none of that number
     */
    SimulatedAnnulus get(int number) {
        if (number < 1 || number > all.size()) {
            throw new IllegalArgumentException("Node " + number + " does not exist in a cluster of " + all.size()
                    + ". Use 1 to " + all.size() + ", or configure a larger cluster.");
        }
        return all.get(number - 1);
    }

    List<SimulatedNode> simulated(Collection<Integer> numbers) {
        return numbers.stream().map(number -> get(number).node()).toList();
    }

    List<Integer> allBut(int number) {
        return numbers().filter(other -> other != number).boxed().toList();
    }

    List<Integer> running() {
        return numbers()
                .filter(number -> get(number).node().isRunning())
                .boxed()
                .toList();
    }

    int firstRunning() {
        return running().stream()
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("all nodes are down; restart one first"));
    }

    /** Whether a node takes requests for all keyspaces. */
    boolean serves(int number) {
        SimulatedAnnulus annulus = get(number);
        return annulus.serves()
                && keyspaces.stream().allMatch(name -> annulus.keyspace(name).isPresent());
    }

    /** Whether all nodes that run serve and hold each other to be up. */
    boolean areAllUp() {
        List<Integer> running = running();
        return all.stream().noneMatch(SimulatedAnnulus::isCheckingDirectory)
                && running.stream()
                        .allMatch(number -> serves(number)
                                && running.stream().allMatch(other -> holds(number, other, MemberStatus.UP)));
    }

    /** Whether all others that run hold a node to be down. */
    boolean holdDown(int number) {
        return running().stream().allMatch(other -> other == number || holds(other, number, MemberStatus.DOWN));
    }

    private boolean holds(int observer, int other, MemberStatus status) {
        String name = get(other).node().settings().node().name();
        List<MemberView> members =
                get(observer).annulus().map(view -> view.members()).orElse(List.of());
        return members.stream()
                .anyMatch(view ->
                        view.status() == status && view.member().node().name().equals(name));
    }

    private IntStream numbers() {
        return IntStream.rangeClosed(1, all.size());
    }
}
