package io.annulus.rig.process;

import java.io.IOException;
import java.util.List;

/**
 * The IPv4 path between one node and all others, from {@link Machines#path}: node, gateway, shared router. Changes apply at once, in both
 * directions, and beyond the node's own link, whose MTU stays 1,500. Sizes include the IP header. One thread.
 */
public final class OwnPath {
    static final String FORWARD = "echo 1 >/proc/sys/net/ipv4/ip_forward";

    private static final int MIN_MTU = 576;
    private static final int MAX_MTU = 1_500;

    private final Namespace router;
    private final Namespace gateway;
    private final Namespace host;
    private final int number;

    OwnPath(Namespace router, Namespace gateway, Namespace host, int number) throws IOException, InterruptedException {
        this.router = router;
        this.gateway = gateway;
        this.host = host;
        this.number = number;
        link(router, gateway, "10.1." + number);
        link(gateway, host, "10.2." + number);
        router.run("ip route add $1 via 10.1.$2.2", host(), number);
    }

    /** Makes this node's kernel forget the MTUs that ICMP has taught it, as it does after ten minutes. */
    public void forgetMtus() throws IOException, InterruptedException {
        host.run("ip route flush cache");
    }

    /** The prefix of a command that runs on the node's host. */
    List<String> enter() {
        return host.enter("--net");
    }

    private void link(Namespace upper, Namespace lower, String network) throws IOException, InterruptedException {
        upper.run(
                FORWARD
                        + "; ip link add name to$1 up type veth peer name uplink netns $2; ip address add $3.1/24 dev to$1",
                number,
                lower.holder().pid(),
                network);
        lower.run(
                "ip link set lo up; ip link set dev uplink up; ip address add $1.2/24 dev uplink; ip route add default via $1.1",
                network);
    }

    public String host() {
        return "10.2." + number + ".2";
    }

    /** Narrows the path. The sender of a larger packet gets an ICMP message. */
    public void mtu(int bytes) throws IOException, InterruptedException {
        if (bytes < MIN_MTU || bytes > MAX_MTU) {
            throw new IllegalArgumentException("The MTU is " + bytes + ". Use " + MIN_MTU + " to " + MAX_MTU + ".");
        }
        router.run("ip link set dev to$1 mtu $2", number, bytes);
        gateway.run("ip link set dev uplink mtu $1", bytes);
    }

    /** Drops larger packets without an ICMP message. 0 cuts the path. */
    public void dropAbove(int bytes) throws IOException, InterruptedException {
        gateway.run(
                "nft \"$1\"",
                "flush ruleset; add table inet path; add chain inet path sizes { type filter hook prerouting priority 0; };"
                        + " add rule inet path sizes ip length > " + bytes + " drop");
    }

    /** Lets all packets pass again. Senders may remember a lower MTU for ten minutes. */
    public void restore() throws IOException, InterruptedException {
        mtu(MAX_MTU);
        gateway.run("nft flush ruleset");
    }
}
