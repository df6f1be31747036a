package io.annulus.itests.scenario.regions;

import io.annulus.api.cluster.Endpoint;
import io.annulus.regions.LinkNetwork;
import io.annulus.spi.region.Links;
import io.annulus.spi.region.RegionReply;
import io.annulus.spi.region.RegionRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Replies to a greeting as commit 52352a38 does: with a ticket, its clock and its id, and nothing after them. */
record SecondReleaseGateway(LinkNetwork real) implements LinkNetwork {
    @Override
    public void serve(Server server) {
        real.serve(new Server() {
            @Override
            public Links links() {
                return server.links();
            }

            @Override
            public Session accept(String region) {
                Session session = server.accept(region);
                return (request, receiver) -> session.onRequest(
                        request,
                        reply ->
                                receiver.accept(request.kind() == RegionRequest.Kind.HELLO ? shortened(reply) : reply));
            }
        });
    }

    @Override
    public Connection open(String ownName, String region, Endpoint gateway, Client client) {
        return real.open(ownName, region, gateway, client);
    }

    @Override
    public List<Path> createCredentials(String one, String other, Optional<Path> directory) throws IOException {
        return real.createCredentials(one, other, directory);
    }

    private static RegionReply shortened(RegionReply reply) {
        return new RegionReply(
                reply.requestId(),
                reply.status(),
                reply.note(),
                reply.numbers().stream().limit(3).toList(),
                reply.items());
    }
}
