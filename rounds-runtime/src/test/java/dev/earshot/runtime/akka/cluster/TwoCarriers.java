package dev.earshot.runtime.akka.cluster;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import dev.earshot.runtime.wire.Daemons;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Two carriers on 127.0.0.1 that send each other a numbered frame at each beat. */
final class TwoCarriers implements AutoCloseable {
    private static final int BEAT_MILLIS = 100;

    final GroupConfig group;
    final List<String> notices = new CopyOnWriteArrayList<>();
    final ActorSystem<?>[] systems = new ActorSystem<?>[2];
    private final AtomicReferenceArray<ClusterCarrier> carriers = new AtomicReferenceArray<>(2);
    private final AtomicLong beat = new AtomicLong();
    private final AtomicLongArray heard = new AtomicLongArray(2);
    private final ScheduledExecutorService beating = Executors.newSingleThreadScheduledExecutor(Daemons.named("beat"));

    volatile int frameBytes = Long.BYTES;

    /** Both have this host, behind which the caller puts proxies. */
    TwoCarriers(Path folder, String host, boolean tls) throws IOException {
        Path file = Loopback.write(folder, 2, tls ? "tls {}" : "");
        Files.writeString(file, Files.readString(file).replace("host =", "host = \"" + host + "\", bind ="));
        group = GroupConfig.read(file);
        if (tls) {
            group.makeTestCertificates();
        }
        var unused = beating.scheduleWithFixedDelay(this::beat, 0, BEAT_MILLIS, TimeUnit.MILLISECONDS);
    }

    SilentProxy proxy(String address, int process) throws IOException {
        return new SilentProxy(address, group.members().get(process).port(), "127.0.0.1");
    }

    void start(int p, String settings) {
        ClusterCarrier carrier =
                new ClusterCarrier(group, "p" + p, group.tls("p" + p, true, notice -> {}), notices::add);
        systems[p] = carrier.system(
                Behaviors.empty(),
                ConfigFactory.parseString(settings + "\nakka.loglevel = ERROR")
                        .withFallback(ConfigFactory.parseResources("earshot-akka.conf")));
        carrier.open(frame -> heard.accumulateAndGet(p, ByteBuffer.wrap(frame).getLong(), Math::max), failure -> {});
        carriers.set(p, carrier);
    }

    ClusterCarrier carrier(int p) {
        return carriers.get(p);
    }

    void stop(int p) {
        ClusterCarrier carrier = carriers.getAndSet(p, null);
        if (carrier != null) {
            carrier.close();
            systems[p].terminate();
            systems[p].getWhenTerminated().toCompletableFuture().join();
        }
    }

    private void beat() {
        byte[] frame =
                ByteBuffer.allocate(frameBytes).putLong(beat.incrementAndGet()).array();
        for (int p = 0; p < 2; p++) {
            ClusterCarrier carrier = carriers.get(p);
            if (carrier != null) {
                carrier.send(1 - p, frame);
            }
        }
    }

    /** Waits until each has received a frame that was sent after this call. */
    void awaitHeard() {
        long before = beat.get();
        await("both hear each other", () -> heard.get(0) > before && heard.get(1) > before);
    }

    /** Waits for a stretch without a new connection that is longer than a carrier waits for an answer. */
    void awaitSteady(SilentProxy proxy) {
        long[] stretch = {proxy.accepted(), beat.get()};
        await("the connections stay", () -> {
            if (proxy.accepted() != stretch[0]) {
                stretch[0] = proxy.accepted();
                stretch[1] = beat.get();
            }
            return (beat.get() - stretch[1]) * BEAT_MILLIS > 3000;
        });
    }

    /** The limit only ends a test that would wait for ever. */
    static void await(String what, BooleanSupplier condition) {
        for (int polls = 0; !condition.getAsBoolean(); polls++) {
            if (polls == 15_000) {
                throw new AssertionError("it never happens that " + what);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
        }
    }

    @Override
    public void close() {
        beating.shutdownNow();
        stop(0);
        stop(1);
    }
}
