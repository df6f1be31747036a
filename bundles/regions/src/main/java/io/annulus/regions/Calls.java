package io.annulus.regions;

import io.annulus.api.runtime.Cancellable;
import io.annulus.spi.region.RegionReply;
import io.annulus.spi.region.RegionRequest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Requests that wait for their replies. Each receiver is called once, with a refusal if no reply comes. Owned by the event loop. */
final class Calls {
    private record Call(Consumer<RegionReply> receiver, Cancellable timeout) {}

    private final RegionsEnvironment environment;
    private final Map<Long, Call> open = new LinkedHashMap<>();
    private long lastId;

    Calls(RegionsEnvironment environment) {
        this.environment = environment;
    }

    /** Returns the request with its id. Ids begin at random, so that a reply to an earlier incarnation meets nobody. */
    RegionRequest begin(RegionRequest request, Object to, long timeoutMillis, Consumer<RegionReply> receiver) {
        lastId = lastId == 0 ? environment.runtime().random().nextLong() : lastId;
        long id = ++lastId;
        open.put(
                id,
                new Call(
                        receiver,
                        environment.after(
                                timeoutMillis,
                                () -> answer(RegionReply.refused(to + " does not reply")
                                        .withId(id)))));
        return request.withId(id);
    }

    void answer(RegionReply reply) {
        Call call = open.remove(reply.requestId());
        if (call != null) {
            call.timeout().cancel();
            call.receiver().accept(reply);
        }
    }

    void failAll(String why) {
        List.copyOf(open.keySet()).forEach(id -> answer(RegionReply.refused(why).withId(id)));
    }
}
