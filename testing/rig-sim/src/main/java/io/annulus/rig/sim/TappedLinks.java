package io.annulus.rig.sim;

import io.annulus.api.Client;
import io.annulus.api.cluster.Endpoint;
import io.annulus.regions.LinkNetwork;
import io.annulus.simulator.SimulatedNode;
import io.annulus.spi.message.RegionRequest;
import io.annulus.spi.metadata.Links;
import io.annulus.testkit.wiring.Seams;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Lets a run see, or meddle with, the requests that nodes send to other regions. */
public final class TappedLinks implements Seams {
    /** Called on the sender's loop before a request leaves. */
    public interface Tap {
        void onRequest(SimulatedNode node, String ownRegion, RegionRequest request, LinkNetwork.Client client);
    }

    private final Tap tap;

    public TappedLinks(Tap tap) {
        this.tap = tap;
    }

    @Override
    public LinkNetwork links(SimulatedNode node, LinkNetwork real) {
        return new Forwarding(real) {

            @Override
            public Connection open(String ownName, String region, Endpoint gateway, Client client) {
                Connection connection = real.open(ownName, region, gateway, client);
                return new Connection() {
                    @Override
                    public void send(RegionRequest request) {
                        tap.onRequest(node, ownName, request, client);
                        connection.send(request);
                    }

                    @Override
                    public void close() {
                        connection.close();
                    }
                };
            }
        };
    }

    /** Taps the other end: each session that a gateway accepts is wrapped on its loop. */
    public static LinkNetwork serving(LinkNetwork real, UnaryOperator<LinkNetwork.Session> wrapper) {
        return new Forwarding(real) {
            @Override
            public void serve(Server server) {
                real.serve(new Server() {
                    @Override
                    public Links links() {
                        return server.links();
                    }

                    @Override
                    public Session accept(String region) {
                        return wrapper.apply(server.accept(region));
                    }
                });
            }
        };
    }

    private static class Forwarding implements LinkNetwork {
        private final LinkNetwork network;

        Forwarding(LinkNetwork network) {
            this.network = network;
        }

        @Override
        public void serve(Server server) {
            network.serve(server);
        }

        @Override
        public Connection open(String ownName, String region, Endpoint gateway, Client client) {
            return network.open(ownName, region, gateway, client);
        }

        @Override
        public List<Path> createCredentials(String one, String other, Optional<Path> directory) throws IOException {
            return network.createCredentials(one, other, directory);
        }
    }
}
