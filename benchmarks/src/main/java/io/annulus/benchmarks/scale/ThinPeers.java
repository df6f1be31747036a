package io.annulus.benchmarks.scale;

import io.annulus.benchmarks.harness.Program;
import io.annulus.benchmarks.harness.Result;
import io.annulus.rig.process.ChildProgram;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.channels.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/**
 * The child process of {@link ManyPeers}, with all peers on one thread. Arguments: the node's port and the number of peers. A request is
 * {@code ports}, or a number of peers and the operations per second that they start together.
 */
public final class ThinPeers {
    /** The timers of the peers run in this many groups, one per millisecond, because real peers do not send in step. */
    private static final int GROUPS = 20;

    private final Selector selector = Selector.open();
    private final ThinPeer.Shared shared = new ThinPeer.Shared();
    private final List<ThinPeer> peers = new ArrayList<>();
    private final BlockingQueue<Runnable> requests = new ArrayBlockingQueue<>(1);

    private ThinPeers(int nodePort, int count) throws IOException {
        for (int i = 1; i <= count; i++) {
            peers.add(new ThinPeer(i, new InetSocketAddress(ManyPeers.HOST, nodePort), selector, shared));
        }
    }

    public static void main(String[] arguments) {
        ChildProgram.run(() -> {
            ThinPeers all = new ThinPeers(Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]));
            Thread loop = new Thread(all::run, "bench-peers");
            loop.setUncaughtExceptionHandler((thread, failure) -> {
                failure.printStackTrace();
                Runtime.getRuntime().halt(1);
            });
            loop.start();
            Program.serve(request -> CompletableFuture.supplyAsync(() -> all.answer(request), all.requests::add)
                    .join());
            return 0;
        });
    }

    private Result answer(String request) {
        if (request.equals("ports")) {
            String ports = peers.stream()
                    .map(peer -> String.valueOf(peer.identity.endpoint().port()))
                    .collect(Collectors.joining(" "));
            return new Result().put("ports", ports);
        }
        String[] numbers = request.split(" ", 2);
        shared.load.set(Integer.parseInt(numbers[0]), Integer.parseInt(numbers[1]));
        return new Result()
                .put("datagrams", shared.datagrams)
                .put("data", shared.dataDatagrams)
                .put("unanswered", shared.load.unanswered);
    }

    private void run() {
        long tickMillis = System.nanoTime() / 1_000_000;
        while (selector.isOpen()) {
            try {
                selector.select(key -> ((ThinPeer) key.attachment()).onReadable((DatagramChannel) key.channel()), 1);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            shared.load.sendDue((message, peer) -> peers.get(peer).send(message));
            for (long now = System.nanoTime() / 1_000_000; tickMillis < now; tickMillis++) {
                for (int i = Math.floorMod(tickMillis, GROUPS); i < peers.size(); i += GROUPS) {
                    peers.get(i).streams.tick();
                }
            }
            if (!requests.isEmpty()) {
                requests.remove().run();
            }
        }
    }
}
