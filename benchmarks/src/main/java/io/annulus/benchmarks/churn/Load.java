package io.annulus.benchmarks.churn;

import io.annulus.api.Keyspace;
import io.annulus.benchmarks.harness.Threads;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Lets several clients write and read until they are told to stop, and then read all back. */
final class Load {

    private static final int PROGRESS_SECONDS = 10;

    private final List<Client> clients = new ArrayList<>();
    private final Tally tally;
    private final long pauseNanos;

    /** @param run begins all keys of this run, so that no other run knows them */
    Load(Keyspace keyspace, Tally tally, Transcript transcript, ChurnOptions options, String run) {
        this.tally = tally;
        this.pauseNanos = TimeUnit.SECONDS.toNanos(options.clients()) / options.perSecond();
        for (int i = 0; i < options.clients(); i++) {
            clients.add(new Client(keyspace, tally, transcript, run + "-" + i, i));
        }
    }

    /** Returns how many keys could not be read back. */
    int run(CountDownLatch stop, int seconds) throws IOException, InterruptedException {
        List<Callable<Long>> tasks = new ArrayList<>(List.of(() -> printProgress(stop, seconds)));
        clients.forEach(client -> tasks.add(() -> write(client, stop)));
        Threads.runAll(tasks);
        System.out.println("Reading all keys back.");
        List<Callable<Long>> reads = clients.stream()
                .<Callable<Long>>map(client -> () -> (long) client.readBack())
                .toList();
        return Threads.runAll(reads).stream().mapToInt(Long::intValue).sum();
    }

    private long printProgress(CountDownLatch stop, int seconds) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (System.nanoTime() < end && !stop.await(Math.min(PROGRESS_SECONDS, seconds), TimeUnit.SECONDS)) {
            System.out.println(tally.progress());
        }
        stop.countDown();
        return 0;
    }

    /** A client that was held up does not make up for it. */
    private long write(Client client, CountDownLatch stop) throws InterruptedException {
        long next = System.nanoTime();
        while (!stop.await(next - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            client.step();
            next = Math.max(System.nanoTime(), next + pauseNanos);
        }
        return 0;
    }
}
