package io.annulus.transport.aeron;

import io.annulus.api.admin.Problem;
import io.annulus.api.cluster.Endpoint;
import io.annulus.api.net.PeerTraffic;
import io.annulus.spi.loop.BlockingPollable;
import io.annulus.spi.message.Message;
import io.annulus.spi.runtime.Cancellable;
import io.annulus.spi.runtime.EventLoop;
import io.annulus.spi.runtime.Stage;
import io.annulus.transport.TrafficClass;
import io.annulus.transport.TransportCounter;
import io.annulus.transport.codec.MessageSize;
import io.annulus.transport.frame.Frame;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs an {@link AeronMessenger} on the network thread, which thereby takes encoding, encryption and sockets off the event loop. {@link #send}
 * decides on the event loop, so false still means that the message is not sent. One that the network thread refuses later is lost.
 */
final class ThreadedMessenger extends AbstractMessenger implements Transport {

    private static final long SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long LAST_MESSAGES_MILLIS = 1_000;

    /** A loop polls after every task. */
    private static final Runnable WAKE_UP = () -> {};

    /** The statistics that only the network thread may collect. */
    private record Sample(List<PeerTraffic> peers, List<Stage> stages, Map<String, Long> figures, long nanos) {}

    private final AeronMessenger aeron;
    private final EventLoop loop;
    private final EventLoop network;
    private final Cancellable polling;

    // By the number of their traffic class.
    private final List<Departures> departures;
    private final List<Arrivals> arrivals;

    /** Written by the network thread, read by the event loop. */
    private volatile Sample sample;

    /** Written by the thread that closes, read by the event loop. */
    private volatile boolean isClosed;

    /** Owned by the event loop. */
    private boolean isFlushDue;

    /** @param aeron one that no loop runs yet */
    ThreadedMessenger(AeronMessenger aeron, EventLoop loop, EventLoop network) {
        super(aeron);
        this.aeron = aeron;
        this.loop = loop;
        this.network = network;
        departures = Stream.of(TrafficClass.values())
                .map(traffic -> new Departures(traffic, config, network::execute, aeron.queues()))
                .toList();
        arrivals = Stream.of(TrafficClass.values())
                .map(traffic -> new Arrivals(traffic.mostTurnMessages(), () -> network.execute(WAKE_UP)))
                .toList();
        sample(time.nanos());
        polling = loop.addPollable(new LoopSide());
        aeron.runOn(network, new NetworkSide());
    }

    @Override
    public boolean send(Endpoint to, Message message) {
        return isAccepted(offer(Objects.requireNonNull(to, "to"), message));
    }

    private Optional<TransportCounter> offer(Endpoint to, Message message) {
        if (aeron.isStopped() || network.fault().isPresent()) {
            return Optional.of(TransportCounter.REFUSED_CLOSED);
        }
        long bytes = MessageSize.estimate(message);
        if (bytes > config.lengths().messageBytes()) {
            return Optional.of(TransportCounter.REFUSED_TOO_LARGE);
        }
        if (to.equals(local())) {
            return sendToSelf(message, loop);
        }
        isFlushDue = true;
        return departures.get(TrafficClass.of(message, bytes).ordinal()).offer(to, message, bytes, time.nanos());
    }

    private void flush() {
        isFlushDue = false;
        departures.forEach(Departures::flush);
    }

    private void deliver(Frame frame) {
        if (!isClosed) {
            handlers.deliver(frame.sender(), frame.message(), TransportCounter.FRAMES_RECEIVED);
        }
    }

    /** The messages that were accepted before still name the former directory. */
    @Override
    public void changeStoreId(long storeId) {
        super.changeStoreId(storeId);
        flush();
        network.execute(() -> aeron.changeStoreId(storeId));
    }

    private void sample(long nowNanos) {
        sample = new Sample(aeron.peers(), aeron.stages(), aeron.reportedFigures(), nowNanos);
    }

    @Override
    public List<PeerTraffic> peers() {
        return sample.peers();
    }

    @Override
    public List<Stage> stages() {
        return sample.stages();
    }

    @Override
    public Map<String, Long> reportedFigures() {
        return sample.figures();
    }

    @Override
    public Map<String, Long> counters() {
        return aeron.counters();
    }

    @Override
    public Map<Endpoint, Integer> pathMtus() {
        return aeron.pathMtus();
    }

    @Override
    public int datagramBytes() {
        return aeron.datagramBytes();
    }

    @Override
    public Map<String, String> sharedSettings() {
        return aeron.sharedSettings();
    }

    @Override
    public List<String> shortagesFor(int members) {
        return aeron.shortagesFor(members);
    }

    @Override
    public List<Problem> problems() {
        return aeron.problems();
    }

    /** Waits briefly until the accepted messages have left, because the last of them tell the peers that this node is stopping. */
    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            CompletableFuture<Boolean> sent = new CompletableFuture<>();
            Runnable last = () -> {
                flush();
                network.execute(() -> {
                    aeron.poll();
                    sent.complete(true);
                });
            };
            if (loop.onLoop()) {
                last.run();
            } else {
                loop.execute(last);
            }
            sent.completeOnTimeout(false, LAST_MESSAGES_MILLIS, TimeUnit.MILLISECONDS)
                    .join();
        }
        polling.cancel();
        aeron.close();
    }

    /** Exchanges the messages at the end of each turn of the event loop, control messages first. */
    private final class LoopSide implements BlockingPollable {

        private final Consumer<Frame> handler = ThreadedMessenger.this::deliver;

        /** The event loop's, once it has polled. Read by the threads that wake it. */
        private volatile Thread thread;

        @Override
        public int poll() {
            if (thread == null) {
                thread = Thread.currentThread();
            }
            int delivered = 0;
            for (Arrivals each : arrivals) {
                delivered += each.deliver(handler);
            }
            flush();
            return delivered;
        }

        @Override
        public void await(long timeoutNanos) {
            if (!isFlushDue && arrivals.stream().allMatch(Arrivals::isEmpty)) {
                LockSupport.parkNanos(this, timeoutNanos);
            }
        }

        @Override
        public void wakeUp() {
            LockSupport.unpark(thread);
        }
    }

    private final class NetworkSide implements Inbox {

        @Override
        public boolean hasRoom(TrafficClass traffic) {
            return arrivals.get(traffic.ordinal()).hasRoom();
        }

        @Override
        public void add(TrafficClass traffic, Frame frame, int bytes) {
            arrivals.get(traffic.ordinal()).add(frame, bytes);
        }

        @Override
        public void turnEnded(long nowNanos) {
            boolean hasArrivals = false;
            for (Arrivals each : arrivals) {
                hasArrivals |= each.flush();
            }
            if (hasArrivals) {
                loop.execute(WAKE_UP);
            }
            departures.forEach(each -> each.settle(nowNanos));
            if (nowNanos - sample.nanos() >= SAMPLE_NANOS) {
                sample(nowNanos);
            }
        }
    }
}
