package io.annulus.regions;

import io.annulus.api.admin.FeatureLevel;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.message.Verb;
import io.annulus.api.ring.RingMember;
import io.annulus.api.runtime.Cancellable;
import io.annulus.spi.region.RegionReply;
import io.annulus.spi.region.RegionRequest;
import io.annulus.support.loop.Steps;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjLongConsumer;

/** Requests to the members of this node's own ring. Owned by the event loop. */
final class Members {
    private static final long PRESENCE_MILLIS = 1_000;

    private final RegionsEnvironment environment;
    private final Calls calls;

    Members(RegionsEnvironment environment) {
        this.environment = environment;
        this.calls = new Calls(environment);
    }

    /**
     * Answers the requests of other members until that is cancelled.
     *
     * @param callers gets the incarnation of each node that calls the roll
     */
    Cancellable serve(LinkNetwork.Session handler, ObjLongConsumer<NodeId> callers) {
        Cancellable listening = environment
                .messenger()
                .listen(EnumSet.of(Verb.REGION_REQUEST, Verb.REGION_REPLY), (from, message) -> {
                    if (message instanceof RegionRequest request) {
                        if (Presence.isAskedBy(request) && request.ticket() != 0) {
                            callers.accept(from.node(), request.ticket());
                        }
                        handler.onRequest(request, reply -> environment
                                .messenger()
                                .send(from.endpoint(), reply.withId(request.requestId())));
                    } else {
                        calls.answer((RegionReply) message);
                    }
                });
        return () -> {
            listening.cancel();
            calls.failAll("the node is stopping");
        };
    }

    /** Asks some members at once. The receiver gets the replies in their order; one that is down refuses. */
    void ask(
            List<RingMember> members,
            Function<RingMember, RegionRequest> request,
            long timeoutMillis,
            Consumer<List<RegionReply>> receiver) {
        List<RegionReply> replies = new ArrayList<>(Collections.nCopies(members.size(), null));
        Steps open = new Steps();
        for (int i = 0; i < members.size(); i++) {
            int index = i;
            Runnable ended = open.add();
            ask(members.get(i), request.apply(members.get(i)), timeoutMillis, reply -> {
                replies.set(index, reply);
                ended.run();
            });
        }
        open.then(() -> receiver.accept(replies));
    }

    /** Calls the roll for one node. Needs feature level 3. */
    void askPresence(RingMember member, Consumer<Optional<Presence>> receiver) {
        ask(
                member,
                RegionRequest.of(RegionRequest.Kind.PRESENCE, "", List.of(), List.of()),
                PRESENCE_MILLIS,
                reply -> receiver.accept(Presence.of(reply)));
    }

    /**
     * Asks a node for its incarnation. Below feature level 3 the request is one for the progress of no link, which the second release refuses.
     *
     * @param own the incarnation of this node, which is the request's ticket
     * @param otherwise stands for the incarnation of a node that runs that release
     */
    void askIncarnation(RingMember member, long own, long otherwise, Consumer<Optional<Long>> receiver) {
        RegionRequest.Kind kind = environment.featureLevel() >= FeatureLevel.THIRD
                ? RegionRequest.Kind.PRESENCE
                : RegionRequest.Kind.PROGRESS;
        ask(
                member,
                RegionRequest.of(kind, "", List.of(), List.of()).withTicket(own),
                PRESENCE_MILLIS,
                reply -> receiver.accept(
                        Presence.of(reply).map(Presence::incarnation).or(() -> Optional.of(otherwise)
                                .filter(any -> reply.note().endsWith(MemberHandler.NO_LINK)))));
    }

    /** Asks one member. If it is down or the message cannot be sent, the receiver gets a refusal at once. */
    void ask(RingMember member, RegionRequest request, long timeoutMillis, Consumer<RegionReply> receiver) {
        if (!environment.isReachable(member)) {
            receiver.accept(RegionReply.refused(member.node() + " is down"));
            return;
        }
        Endpoint endpoint = environment
                .membership()
                .member(member.node())
                .map(view -> view.member().endpoint())
                .orElse(member.endpoint());
        RegionRequest numbered = calls.begin(request, member.node(), timeoutMillis, receiver);
        if (!environment.messenger().send(endpoint, numbered)) {
            calls.answer(RegionReply.refused("the queue to " + member.node() + " is full")
                    .withId(numbered.requestId()));
        }
    }
}
