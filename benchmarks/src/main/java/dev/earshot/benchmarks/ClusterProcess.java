package dev.earshot.benchmarks;

import dev.earshot.benchmarks.floor.RawArtery;
import dev.earshot.runtime.akka.cluster.ClusterCarrier;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.node.Member;
import dev.earshot.runtime.wire.Carrier;
import dev.earshot.runtime.wire.Endpoint;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Scanner;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * One JVM of {@link Clustered}. For each line "instances in-flight" that it reads, it decides so many further
 * instances. Then it prints the frames that it has sent, the bytes of its heap, and the milliseconds of its compiler.
 * Asked for no instance, it collects its garbage.
 */
final class ClusterProcess {
    private interface Proposing {
        void propose(long instance, Runnable decided);
    }

    private final AtomicLong frames = new AtomicLong();
    private final AtomicLong last = new AtomicLong();
    private Proposing proposing;

    /** Takes the file of the group, the index of the process, the algorithm, and whether it is raw Artery. */
    public static void main(String[] args) {
        try {
            new ClusterProcess()
                    .run(
                            GroupConfig.read(Path.of(args[0])),
                            Integer.parseInt(args[1]),
                            Algorithm.valueOf(args[2]),
                            Boolean.parseBoolean(args[3]));
        } catch (Throwable thrown) {
            end(thrown);
        }
        Runtime.getRuntime().halt(0);
    }

    private static void end(Throwable thrown) {
        thrown.printStackTrace();
        Runtime.getRuntime().halt(1);
    }

    private void run(GroupConfig group, int self, Algorithm algorithm, boolean raw) throws Exception {
        proposing = raw
                ? new RawArtery(
                        algorithm.shape,
                        self,
                        group.members().stream().map(Endpoint::port).toList())::propose
                : member(group, self, algorithm);
        Scanner in = new Scanner(System.in, StandardCharsets.US_ASCII);
        while (in.hasNext()) {
            long end = last.get() + in.nextLong();
            int inFlight = in.nextInt();
            if (end == last.get()) {
                System.gc();
            }
            Semaphore idle = new Semaphore(0);
            for (int i = 0; i < inFlight; i++) {
                next(end, idle);
            }
            idle.acquire(inFlight);
            last.set(end);
            System.out.println(frames + " "
                    + (Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory()) + " "
                    + ManagementFactory.getCompilationMXBean().getTotalCompilationTime());
        }
    }

    private void next(long end, Semaphore idle) {
        long instance = last.incrementAndGet();
        if (instance > end) {
            idle.release();
        } else {
            proposing.propose(instance, () -> next(end, idle));
        }
    }

    private Proposing member(GroupConfig group, int self, Algorithm algorithm) throws InterruptedException {
        String name = "p" + self;
        Carrier cluster = new ClusterCarrier(group, name, group.tls(name, false, notice -> {}));
        Member<Object, Object> member = Member.ofAny(algorithm.protocol())
                .carrier(new Carrier() {
                    @Override
                    public void open(Consumer<byte[]> arrived, Consumer<RuntimeException> failed) {
                        cluster.open(arrived, failed);
                    }

                    @Override
                    public void send(int to, byte[] frame) {
                        frames.incrementAndGet();
                        cluster.send(to, frame);
                    }

                    @Override
                    public void close() {
                        cluster.close();
                    }
                })
                .firstStart(true)
                .join(group, name);
        while (!member.status().toCompletableFuture().join().isReady()) {
            Thread.sleep(10);
        }
        return (instance, decided) -> member.propose(
                        (int) (instance % group.groups()), instance / group.groups() + 1, self)
                .whenComplete((value, thrown) -> {
                    if (thrown == null) {
                        decided.run();
                    } else {
                        end(thrown);
                    }
                });
    }
}
