package io.annulus.regions;

import io.annulus.api.cluster.Endpoint;
import io.annulus.spi.region.Links;
import io.annulus.spi.region.RegionReply;
import io.annulus.spi.region.RegionRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The connections between regions. Used on the event loop, where it also calls back, and never before a call has returned. */
public interface LinkNetwork {
    /** A connection to a gateway. Requests arrive in order, until it fails. */
    interface Connection {
        void send(RegionRequest request);

        /** Ends it without a call of {@link Client#onClosed}. */
        void close();
    }

    /** The side that has opened a connection. */
    interface Client {
        void onReply(RegionReply reply);

        /** So many more bytes have left, after compression. */
        void onSent(long bytes);

        void onClosed(String why);
    }

    /** A gateway's side of one connection. */
    interface Session {
        void onRequest(RegionRequest request, Consumer<RegionReply> reply);
    }

    /** What a gateway serves. */
    interface Server {
        /** The region's links. Any thread. */
        Links links();

        /** Begins to serve a peer that has proved to be of that region. */
        Session accept(String region);
    }

    /** Takes connections from now on, if this node is a gateway. */
    void serve(Server server);

    Connection open(String ownName, String region, Endpoint gateway, Client client);

    /** See {@link io.annulus.api.region.Regions#createCredentials}. Any thread but the loop. */
    List<Path> createCredentials(String one, String other, Optional<Path> directory) throws IOException;
}
