package dev.earshot.benchmarks.log;

import static java.util.concurrent.TimeUnit.SECONDS;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.HdrHistogram.Histogram;

/** The one client thread that loads a cluster. Each run ends when all its commands have completed, and throws if one fails. */
final class LoadDriver {
    private final BenchmarkCluster cluster;
    private long sent;

    LoadDriver(BenchmarkCluster cluster) {
        this.cluster = cluster;
    }

    long sent() {
        return sent;
    }

    /** Keeps so many commands in flight for that long, or until {@code limit} are sent; returns how many it sent. */
    long closedLoop(int bytes, int inFlight, double seconds, long limit) throws Exception {
        byte[] template = template(bytes);
        // Commands complete in order, so waiting for the oldest needs no callback and no shared counter.
        CompletableFuture<?>[] window = new CompletableFuture<?>[inFlight];
        Arrays.fill(window, CompletableFuture.completedFuture(template));
        long end = System.nanoTime() + (long) (seconds * 1e9);
        long count = 0;
        while (count < limit && System.nanoTime() - end < 0) {
            for (int i = 0; i < inFlight && count < limit; i++, count++) {
                await(window[i]);
                window[i] = send(template);
            }
        }
        for (CompletableFuture<?> last : window) {
            await(last);
        }
        return count;
    }

    long closedLoop(int bytes, int inFlight, double seconds) throws Exception {
        return closedLoop(bytes, inFlight, seconds, Long.MAX_VALUE);
    }

    /** Sends at even intervals, whether or not earlier commands have completed. */
    CommandTimes openLoop(int bytes, double rate, double seconds) throws Exception {
        byte[] template = template(bytes);
        CommandTimes times = new CommandTimes(Math.max(1, (int) (rate * seconds)));
        CompletableFuture<?>[] all = new CompletableFuture<?>[times.due.length];
        long start = System.nanoTime();
        for (int i = 0; i < all.length; i++) {
            int command = i;
            times.due[i] = start + (long) (i * 1e9 / rate);
            for (long left; (left = times.due[i] - System.nanoTime()) > 0; ) {
                LockSupport.parkNanos(left);
            }
            times.sent[i] = System.nanoTime();
            all[i] = send(template).thenRun(() -> times.completed[command] = System.nanoTime());
        }
        for (CompletableFuture<?> each : all) {
            await(each);
        }
        return times;
    }

    private CompletableFuture<?> send(byte[] template) {
        byte[] command = template.clone();
        ByteBuffer.wrap(command).putLong(0, ++sent);
        return cluster.append(command);
    }

    private static byte[] template(int bytes) {
        byte[] template = new byte[bytes];
        new Random(1).nextBytes(template);
        return template;
    }

    private static void await(CompletableFuture<?> future) throws Exception {
        future.get(Await.PATIENCE.toSeconds(), SECONDS);
    }

    /** When each command of an open loop was due, was sent and completed, by {@link System#nanoTime}. */
    static final class CommandTimes {
        private final long[] due;
        private final long[] sent;
        private final long[] completed;

        private CommandTimes(int commands) {
            due = new long[commands];
            sent = new long[commands];
            completed = new long[commands];
        }

        /** Nanoseconds from due to completed. */
        Histogram latency() {
            return latency(due[0], due[due.length - 1]);
        }

        /** Nanoseconds from due to completed, for the commands that were due in this interval. */
        Histogram latency(long from, long to) {
            return sinceDue(completed, from, to);
        }

        /** Nanoseconds from due to sent: the driver's own part of the latency. */
        Histogram lateness() {
            return sinceDue(sent, due[0], due[due.length - 1]);
        }

        /** The first completion of a command that was sent after this time. */
        long firstCompletionSentAfter(long time) {
            long wait = Long.MAX_VALUE;
            for (int i = 0; i < due.length; i++) {
                if (sent[i] - time > 0) {
                    wait = Math.min(wait, completed[i] - time);
                }
            }
            if (wait == Long.MAX_VALUE) {
                throw new IllegalStateException("the load ended too early; give more --seconds");
            }
            return time + wait;
        }

        private Histogram sinceDue(long[] times, long from, long to) {
            Histogram histogram = new Histogram(3);
            for (int i = 0; i < due.length; i++) {
                if (due[i] - from >= 0 && to - due[i] >= 0) {
                    histogram.recordValue(times[i] - due[i]);
                }
            }
            return histogram;
        }
    }
}
