package io.annulus.transport.aeron;

import io.aeron.Aeron;
import io.aeron.AvailableImageHandler;
import io.aeron.Subscription;
import io.aeron.UnavailableImageHandler;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.reports.LossReportUtil;
import io.aeron.driver.status.SystemCounterDescriptor;
import io.aeron.driver.status.SystemCounters;
import io.aeron.exceptions.RegistrationException;
import io.aeron.logbuffer.FrameDescriptor;
import io.annulus.api.cluster.Endpoint;
import io.annulus.internal.file.PrivateFiles;
import io.annulus.internal.file.ProcessUser;
import io.annulus.internal.task.ClassLoaders;
import io.annulus.spi.runtime.Sender;
import io.annulus.spi.runtime.TimeSource;
import io.annulus.transport.NodeIdentity;
import io.annulus.transport.TrafficClass;
import io.annulus.transport.TransportConfig;
import io.annulus.transport.TransportConfig.Lengths;
import io.annulus.transport.TransportCounter;
import io.annulus.transport.TransportStats;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.ErrorHandler;
import org.agrona.IoUtil;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.EpochClock;

/**
 * A media driver, its client and the subscription of the node, none with a thread: {@link #work} is their turn. Opened and
 * closed on any one thread, worked on the loop, never two at once.
 */
final class EmbeddedAeron implements AutoCloseable {

    /** Aeron ends a client that was not served for this long; ours lives and dies with its process, paused or not. */
    private static final long LIVENESS_MILLIS = TimeUnit.DAYS.toMillis(30);

    /** How often a stream tells that it is still received, where nothing comes by it: with many peers that is most of what goes. */
    private static final long STATUS_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** With Aeron's 0.1 ms, a slow receiver would send a NAK in every duty cycle, instead of reading the retransmission. */
    private static final long NAK_RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    /** Of the driver, for what it maps of each stream. */
    private static final List<String> FOLDERS = List.of("publications", "images");

    private static final int ERRORS_BYTES = 4 << 20;

    /** A duty cycle sends one datagram per stream. This limit keeps a turn of the loop short. */
    private static final int CYCLES_PER_TURN = 32;

    /** Aeron finds a gap, decides to report it and sends the NAK in three cycles, and counts only the last as work. */
    private static final int GAP_CYCLES = 3;

    /** What is shown of the driver's own counts, by the names that we give them, in this order. */
    private static final Map<String, SystemCounterDescriptor> COUNTERS = new LinkedHashMap<>();

    static {
        COUNTERS.put("transport.datagram.bytes.sent", SystemCounterDescriptor.BYTES_SENT);
        COUNTERS.put("transport.datagram.bytes.received", SystemCounterDescriptor.BYTES_RECEIVED);
        COUNTERS.put("transport.losses.noticed", SystemCounterDescriptor.NAK_MESSAGES_SENT);
        COUNTERS.put("transport.datagrams.sent.again", SystemCounterDescriptor.RETRANSMITS_SENT);
        COUNTERS.put("transport.waits.for.peers", SystemCounterDescriptor.SENDER_FLOW_CONTROL_LIMITS);
    }

    private final Path directory;
    private final Endpoint endpoint;
    private final String channelSuffix;
    private final Lengths lengths;
    private final DatagramSizes sizes;
    private final TransportStats stats;
    private final FaultLog faults;
    private final Optional<SealedChannels> sealed;
    private final Sockets sockets;
    private final RoundTrips roundTrips;
    private final PeerNames names;
    private int socketBufferBytes;
    private MediaDriver driver;
    private Aeron aeron;

    /**
     * Takes the port.
     *
     * @param bind the local address to bind
     * @param sealed empty when the cluster has no key
     * @throws IOException when the port or the directory cannot be had
     */
    EmbeddedAeron(
            TransportConfig config,
            NodeIdentity identity,
            Endpoint bind,
            TimeSource time,
            Optional<SealedChannels> sealed,
            TransportStats stats,
            ErrorHandler errors)
            throws IOException {
        InetAddress address =
                LocalAddress.check(bind, identity.endpoint(), sealed.isPresent() || config.allowUnsealed());
        String name = "annulus-aeron-" + bind.port() + "-" + Long.toHexString(identity.storeId());
        this.directory = config.directory().toAbsolutePath().resolve(name);
        this.endpoint = LocalAddress.listening(bind, address, sealed.isPresent());
        this.lengths = config.lengths();
        this.sealed = sealed;
        this.stats = stats;
        this.faults = new FaultLog(time);
        this.sockets = new Sockets(time);
        this.roundTrips = new RoundTrips(sockets::retrySoon);
        this.names = new PeerNames(InetAddress::getByName, String.valueOf(endpoint.port()));
        this.channelSuffix = LocalAddress.channelSuffix(address);
        this.sizes = DatagramSizes.choose(address, lengths.datagramBytes(), sealed.isPresent());
        names.know(bind.host(), address);
        try {
            start(config.expectedPeers(), time, errors);
        } catch (IOException | RuntimeException e) {
            close();
            throw e;
        }
    }

    private void start(int expectedPeers, TimeSource time, ErrorHandler errors) throws IOException {
        createDirectory(expectedPeers);
        socketBufferBytes = Sockets.grantedBufferBytes();
        EpochClock clock = steadyClock(time);
        driver = MediaDriver.launch(driverContext(errors)
                .counterValuesBufferLength(FileSpace.counterBytes(expectedPeers))
                .epochClock(clock)
                .nanoClock(time::nanos));
        FileSpace.allocate(LossReportUtil.file(driver.aeronDirectoryName()).toPath());
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .driverAgentInvoker(driver.sharedAgentInvoker())
                .useConductorAgentInvoker(true)
                .driverTimeoutMs(LIVENESS_MILLIS)
                .epochClock(clock)
                .nanoClock(time::nanos)
                .errorHandler(errors));
    }

    /**
     * A wall clock that never jumps, for Aeron's liveness checks: wall time at the start plus monotonic time since. With the
     * real one, an operator who sets the clock forward would make the client believe its driver dead. Any thread.
     */
    private static EpochClock steadyClock(TimeSource time) {
        long startMillis = time.wallMillis();
        long startNanos = time.nanos();
        return () -> startMillis + TimeUnit.NANOSECONDS.toMillis(time.nanos() - startNanos);
    }

    /**
     * Receives the messages of a class, and tells of the streams that come and go. Before the loop works.
     *
     * @throws RegistrationException when the port cannot be had
     */
    Subscription subscribe(TrafficClass traffic, AvailableImageHandler come, UnavailableImageHandler gone) {
        return aeron.addSubscription("aeron:udp?endpoint=" + endpoint, traffic.streamId(), come, gone);
    }

    private MediaDriver.Context driverContext(ErrorHandler errors) {
        MediaDriver.Context context = new MediaDriver.Context();
        context.sendChannelEndpointSupplier((channel, status, own) -> sealed.isPresent()
                ? new SealedSendEndpoint(channel, status, own, sockets, sizes, sealed.get())
                : new SendEndpoint(channel, status, own, sockets, sizes, stats));
        context.receiveChannelEndpointSupplier((channel, dispatcher, status, own) -> sealed.isPresent()
                ? new SealedReceiveEndpoint(channel, dispatcher, status, own, sockets, sizes, sealed.get())
                : new ReceiveEndpoint(channel, dispatcher, status, own, sockets, this::takesUnsealedTerms));
        context.congestControlSupplier(roundTrips.windows(socketBufferBytes));
        return context.aeronDirectoryName(directory.resolve("driver").toString())
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .threadingMode(ThreadingMode.INVOKER)
                .nameResolver(names)
                .publicationTermBufferLength(lengths.termBytes())
                .termBufferSparseFile(false)
                .performStorageChecks(true)
                .lowStorageWarningThreshold(0)
                .socketRcvbufLength(Math.max(socketBufferBytes, context.initialWindowLength()))
                .mtuLength(sizes.frameBytes())
                .receiverGroupTag(DatagramSizes.JOINS_SEGMENTS)
                .errorBufferLength(ERRORS_BYTES)
                .driverTimeoutMs(LIVENESS_MILLIS)
                .statusMessageTimeoutNs(STATUS_NANOS)
                .nakUnicastRetryDelayRatio(Math.max(1, NAK_RETRY_NANOS / context.nakUnicastDelayNs()))
                .clientLivenessTimeoutNs(TimeUnit.MILLISECONDS.toNanos(LIVENESS_MILLIS))
                .publicationUnblockTimeoutNs(TimeUnit.MILLISECONDS.toNanos(2 * LIVENESS_MILLIS))
                .asyncExecutorIdleStrategy(sockets.resolver())
                .asyncExecutorThreadFactory(task -> daemon(task, "kv-aeron-names-" + endpoint.port()))
                .errorHandler(errors);
    }

    private boolean takesUnsealedTerms(int termBytes) {
        int most = Math.max(lengths.termBytes(), Peer.WIDE_TERM_BYTES);
        if (termBytes > most) {
            stats.count(TransportCounter.DROPPED_MALFORMED);
            faults.dropped("a sender asks for terms of " + termBytes + " bytes, and this node takes " + most
                    + "; give all nodes the same term.length.bytes, or a cluster key");
        }
        return termBytes <= most;
    }

    /** Aeron gives a thread its own name before the start, hence ours after it. */
    private static Thread daemon(Runnable task, String name) {
        Thread thread = new Thread(() -> {
            Thread.currentThread().setName(name);
            ClassLoaders.releasedAfter(task).run();
        });
        thread.setDaemon(true);
        return thread;
    }

    /** The port is ours and the store is locked, so whatever has our name is what a killed process left. */
    private void createDirectory(int expectedPeers) throws IOException {
        IoUtil.delete(directory.toFile(), false);
        Path parent = directory.getParent();
        Files.createDirectories(parent);
        FileSpace.require(parent, Files.getFileStore(parent).getUsableSpace(), lengths.termBytes(), expectedPeers);
        PrivateFiles.createDirectory(directory);
    }

    /** The size of the socket's receive buffer, as the operating system granted it. */
    int socketBufferBytes() {
        return socketBufferBytes;
    }

    /**
     * Runs driver and client until they have sent everything that was offered and received everything that has arrived.
     *
     * @return whether work may remain, because datagrams arrived or the limit of one turn was reached
     */
    boolean work() {
        sockets.beginTurn();
        int idleCycles = 0;
        for (int i = 0; i < CYCLES_PER_TURN; i++) {
            int work = sockets.flows().isSelective() ? selectiveCycle() : sweep();
            int needed = roundTrips.takeGap() ? GAP_CYCLES : 1;
            if (work == 0 && ++idleCycles >= needed) {
                return sockets.hasRead();
            }
        }
        return true;
    }

    private int selectiveCycle() {
        Flows flows = sockets.flows();
        long now = driver.context().nanoClock().nanoTime();
        int work = flows.runWoken(now);
        if (flows.takeSweep(now) && sweep() > 0) {
            // The driver takes one command per sweep.
            flows.sweepSoon();
            work++;
        }
        return work;
    }

    private int sweep() {
        return driver.sharedAgentInvoker().invoke()
                + aeron.conductorAgentInvoker().invoke();
    }

    Sockets sockets() {
        return sockets;
    }

    /** Whether driver or client have ended by themselves, after an error that they do not survive. */
    boolean hasFailed() {
        AgentInvoker invoker = driver.sharedAgentInvoker();
        return aeron.isClosed() || invoker.isClosed();
    }

    Endpoint bound() {
        return endpoint;
    }

    RoundTrips roundTrips() {
        return roundTrips;
    }

    /** What the driver counts. */
    Map<String, Long> counters() {
        SystemCounters counters = driver.context().systemCounters();
        Map<String, Long> all = new LinkedHashMap<>();
        COUNTERS.forEach((name, counter) -> all.put(name, counters.get(counter).get()));
        return all;
    }

    Aeron client() {
        return aeron;
    }

    /** Makes folders for streams again that somebody has tidied away, as systemd does in /tmp and /dev/shm: without them no new stream is possible. */
    void keepFolders() {
        try {
            if (!Files.isDirectory(directory)) {
                PrivateFiles.createDirectory(directory);
            }
            for (String folder : FOLDERS) {
                Path path = directory.resolve("driver").resolve(folder);
                // Somebody else may have made a directory of our name meanwhile.
                if (!Files.isDirectory(path) && ProcessUser.owns(directory)) {
                    Files.createDirectories(path);
                }
            }
        } catch (IOException e) {
            // The stream that is opened next says what is wrong.
            return;
        }
    }

    /** The channel by which a peer is reached. */
    String channelTo(Endpoint peer, int termBytes) {
        int mtu = Math.min(sizes.frameBytes(), FrameDescriptor.computeMaxMessageLength(termBytes));
        return "aeron:udp?endpoint=" + peer + "|term-length=" + termBytes + "|mtu=" + mtu + channelSuffix;
    }

    /** The length of a class's terms for a nearby peer. */
    int termBytes(TrafficClass traffic) {
        return traffic.termBytes(lengths.termBytes());
    }

    /** The longest message that Aeron takes at a time. */
    int largestOffer(TrafficClass traffic) {
        return FrameDescriptor.computeMaxMessageLength(traffic.termBytes(lengths.termBytes()));
    }

    /** Who has called from an address; empty where nothing is sealed. */
    Optional<Sender> callerAt(String address) {
        return sealed.flatMap(channels -> channels.incoming().senderAt(address));
    }

    /** By a thread that nobody interrupts: Aeron would unmap what a thread that looks a name up still writes to. */
    @Override
    public void close() {
        Uninterrupted.run("kv-aeron-close-" + endpoint.port(), this::closeHere);
    }

    private void closeHere() {
        try {
            // The selector first, because a socket keeps its port while it is registered.
            CloseHelper.closeAll(sockets, aeron, driver);
        } finally {
            names.close();
            IoUtil.delete(directory.toFile(), true);
        }
    }
}
