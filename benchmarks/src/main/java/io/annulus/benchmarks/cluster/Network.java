package io.annulus.benchmarks.cluster;

import java.util.List;
import java.util.stream.Stream;

/** The network between the nodes. Traffic never leaves the loopback device. */
public enum Network {
    /** Loopback addresses, on which Annulus sends datagrams of up to 8,192 bytes. */
    LOOPBACK,
    /**
     * A private network namespace whose loopback device has the MTU of Ethernet. Annulus chooses the datagram size by address, so its
     * nodes get addresses from the documentation range of RFC 5737 on that device, and send datagrams of up to 1,408 bytes.
     */
    ETHERNET;

    private static final String DOCUMENTATION_SUBNET = "192.0.2.";

    /** The address of a node. */
    String host(Product product, int number) {
        return (this == ETHERNET && product == Product.ANNULUS ? DOCUMENTATION_SUBNET : "127.0.0.") + number;
    }

    /** Wraps a command so that it, and every process it starts, runs in this network. */
    List<String> enter(List<String> command) {
        return this == LOOPBACK ? command : isolate(command);
    }

    /** As {@link #enter}, but always in a private namespace, so that several clusters can use the same addresses. */
    public List<String> isolate(List<String> command) {
        // On a loopback device, every address of the subnet is local.
        String ethernet = " mtu 1500 && ip address add " + DOCUMENTATION_SUBNET + "1/24 dev lo";
        String setup = "ip link set lo up" + (this == ETHERNET ? ethernet : "") + " && exec \"$@\"";
        return Stream.concat(
                        Stream.of("unshare", "--map-root-user", "--net", "sh", "-c", setup, "sh"), command.stream())
                .toList();
    }
}
