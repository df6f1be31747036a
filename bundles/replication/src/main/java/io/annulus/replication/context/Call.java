package io.annulus.replication.context;

import io.annulus.api.cluster.Endpoint;
import io.annulus.api.cluster.NodeId;
import io.annulus.api.message.Message;
import io.annulus.api.runtime.Cancellable;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** One request to another node that has a timeout and is not repeated. Event loop only. */
public final class Call {
    private Call() {}

    /**
     * Sends a request.
     *
     * @param request makes the message with the given id
     * @param receiver takes the reply, or nothing at the timeout; it is called once, and never before this method returns
     */
    public static <R extends Message> void send(
            NodeContext node,
            NodeId to,
            Endpoint endpoint,
            long timeoutMillis,
            LongFunction<Message> request,
            Class<R> replyType,
            Consumer<Optional<R>> receiver) {
        Cancellable[] timeout = new Cancellable[1];
        long id = node.requests().register(to, reply -> {
            timeout[0].cancel();
            receiver.accept(Optional.of(reply).filter(replyType::isInstance).map(replyType::cast));
        });
        timeout[0] = node.after(timeoutMillis, () -> {
            node.requests().forget(id);
            receiver.accept(Optional.empty());
        });
        node.send(endpoint, request.apply(id));
    }
}
