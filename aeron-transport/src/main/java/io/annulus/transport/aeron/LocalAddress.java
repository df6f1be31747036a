package io.annulus.transport.aeron;

import io.annulus.api.cluster.Endpoint;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;

/** Checks on the address at which a node wants to receive, before Aeron takes it. */
final class LocalAddress {

    private LocalAddress() {}

    /**
     * Resolves the host of an endpoint and checks that it may and can be bound.
     *
     * @throws IllegalArgumentException when the address may not be bound
     * @throws IOException when it cannot be
     */
    static InetAddress check(Endpoint endpoint, Endpoint advertised, boolean allowUnsealed) throws IOException {
        InetAddress address = resolve(endpoint);
        if (endpoint.equals(advertised)
                ? address.isAnyLocalAddress()
                : advertised.host().matches("[0.:]+")) {
            throw new IllegalArgumentException("annulus.node endpoint " + advertised
                    + " is a wildcard address; set the address at which the other nodes reach this node. To listen"
                    + " on all addresses, set bind.address in annulus.transport");
        }
        if (!address.isLoopbackAddress() && !allowUnsealed) {
            throw new IllegalArgumentException(
                    (endpoint.equals(advertised) ? "annulus.node endpoint " : "bind.address ") + endpoint
                            + " is not a loopback address, and without a cluster key messages are neither encrypted nor"
                            + " authenticated; create a key with kv:cluster-key --new and copy its file to all nodes, or,"
                            + " if every machine on the network is trusted, set insecure.bind.anywhere = true in"
                            + " annulus.transport");
        }
        tryToBind(endpoint, address);
        return address;
    }

    /**
     * The address for Aeron, which takes 0.0.0.0 for IPv4 only. The IPv6 wildcard covers both families. A node without a cluster key gets it only
     * on a host without IPv4, because its IPv6 network may not be trusted.
     */
    static Endpoint listening(Endpoint endpoint, InetAddress address, boolean isSealed) throws SocketException {
        boolean isWidened = address.isAnyLocalAddress()
                && hasRoutable(Inet6Address.class)
                && (isSealed || !hasRoutable(Inet4Address.class));
        return isWidened ? Endpoint.parse("[::]:" + endpoint.port()) : endpoint;
    }

    private static boolean hasRoutable(Class<? extends InetAddress> family) throws SocketException {
        return NetworkInterface.networkInterfaces()
                .flatMap(NetworkInterface::inetAddresses)
                .anyMatch(own -> family.isInstance(own) && !own.isLoopbackAddress() && !own.isLinkLocalAddress());
    }

    /** The exception for a port or address that cannot be had. */
    static IOException cannotBind(Endpoint endpoint, Exception cause) {
        BindException failure = new BindException("cannot bind " + endpoint + ": " + cause.getMessage()
                + "; if another process uses the port, stop it or set another port in annulus.node; otherwise"
                + " set host in annulus.node to an address of this machine, or behind NAT set bind.address in"
                + " annulus.transport to that address");
        failure.initCause(cause);
        return failure;
    }

    static InetAddress resolve(Endpoint endpoint) throws IOException {
        try {
            return InetAddress.getByName(endpoint.host());
        } catch (UnknownHostException e) {
            throw cannotBind(endpoint, e);
        }
    }

    private static void tryToBind(Endpoint endpoint, InetAddress address) throws IOException {
        try (DatagramSocket socket = new DatagramSocket(null)) {
            socket.bind(new InetSocketAddress(address, endpoint.port()));
        } catch (SocketException e) {
            throw cannotBind(endpoint, e);
        }
    }

    /** What a channel to a peer says of this side: a loopback node sends from loopback only. */
    static String channelSuffix(InetAddress address) {
        if (!address.isLoopbackAddress()) {
            return "";
        }
        return address instanceof Inet6Address ? "|interface=[::1]" : "|interface=127.0.0.1";
    }
}
