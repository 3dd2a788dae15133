package dev.earshot.benchmarks;

import dev.earshot.protocols.consensus.LastVoting;
import dev.earshot.protocols.consensus.OneThirdRule;
import dev.earshot.runtime.akka.Group;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.member.Instance;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.sim.Simulation;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The work that {@link ReleaseCpuBenchmark} gives to each release. Only the rows of Akka and of a member need more than the API of the first simulation. */
@NullMarked
public final class ReleaseBenchmarkLoad {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private ReleaseBenchmarkLoad() {}

    /** A function from a number of instances to the CPU nanoseconds of the thread that decides them. */
    public static LongUnaryOperator of(String engine, String algorithm, int n, int inFlight) throws IOException {
        if (engine.startsWith("akka-")) {
            return onAllThreads(EmbeddedModeBenchmark.engine(engine.substring("akka-".length()), inFlight));
        }
        if (engine.equals("lock-step") || engine.equals("member")) {
            LongConsumer steps = engine.equals("member") ? StepLoad.onMember() : StepLoad.inLockstep(algorithm, n);
            return instances -> {
                long before = cpuOfThreads();
                steps.accept(instances);
                return cpuOfThreads() - before;
            };
        }
        Protocol<?> protocol = algorithm.equals("LastVoting")
                ? Protocol.of(LastVoting<Integer>::new)
                : Protocol.of(OneThirdRule<Integer>::new);
        List<Object> inputs = IntStream.range(0, n).<Object>mapToObj(p -> p).toList();
        return switch (engine) {
            case "group" -> new InGroup(protocol, inputs, inFlight);
            case "constant" -> new Simulated<>(protocol, inputs, inFlight, Delay.of(Duration.ofMillis(5)));
            default -> new Simulated<>(protocol, inputs, inFlight, Delay.uniform(Duration.ZERO, Duration.ofMillis(10)));
        };
    }

    /** Scales a slice of 0.2 s. The JIT compiler and the collector, which both releases share, are not counted. */
    private static LongUnaryOperator onAllThreads(Engine engine) {
        return instances -> {
            long before = cpuOfThreads();
            long decided = engine.run(200_000_000);
            return (cpuOfThreads() - before) * instances / decided;
        };
    }

    private static long cpuOfThreads() {
        return Arrays.stream(THREADS.getAllThreadIds())
                .map(THREADS::getThreadCpuTime)
                .sum();
    }

    private static final class InGroup implements LongUnaryOperator {
        private final Group<Object, Object> group;
        private final List<Object> inputs;
        private final int inFlight;
        private final AtomicLong left = new AtomicLong();
        private final Semaphore idle = new Semaphore(0);
        private volatile long thread;

        InGroup(Protocol<?> protocol, List<Object> inputs, int inFlight) {
            this.group = Group.ofAny(inputs.size(), protocol)
                    .timeout(Duration.ofSeconds(10))
                    .start();
            this.inputs = inputs;
            this.inFlight = inFlight;
        }

        @SuppressWarnings("deprecation") // Java 17 has no threadId
        private void propose() {
            group.propose(inputs).whenComplete((decisions, failure) -> {
                if (left.decrementAndGet() > 0) {
                    propose();
                } else {
                    thread = Thread.currentThread().getId();
                    idle.release();
                }
            });
        }

        @Override
        public long applyAsLong(long instances) {
            long before = thread == 0 ? 0 : THREADS.getThreadCpuTime(thread);
            left.set(instances);
            for (int i = 0; i < inFlight; i++) {
                propose();
            }
            idle.acquireUninterruptibly(inFlight);
            return THREADS.getThreadCpuTime(thread) - before;
        }
    }

    private static final class Simulated<P extends RoundProcess<?, ?>> implements LongUnaryOperator {
        private final Simulation<P> simulation;
        private final List<Object> inputs;
        private final int inFlight;
        private long started;
        private long decided;

        Simulated(Protocol<P> protocol, List<Object> inputs, int inFlight, Delay delay) {
            this.simulation = new Simulation<>(
                    protocol,
                    inputs.size(),
                    RoundPolicy.timeout(Duration.ofSeconds(1)),
                    Faults.seeded(1).delay(delay),
                    0);
            this.inputs = inputs;
            this.inFlight = inFlight;
        }

        @Override
        public long applyAsLong(long instances) {
            long before = THREADS.getCurrentThreadCpuTime();
            for (long end = decided + instances; decided < end; ) {
                while (started - decided < inFlight) {
                    started++;
                    simulation.start(started, inputs, new Counted(started));
                }
                simulation.advance(Long.MAX_VALUE - 1);
            }
            return THREADS.getCurrentThreadCpuTime() - before;
        }

        private final class Counted implements Instance<P> {
            private final long number;
            private int missing = inputs.size();

            Counted(long number) {
                this.number = number;
            }

            @Override
            public void output(int process, int round, Object value) {
                if (--missing == 0) {
                    decided++;
                    simulation.over(number);
                }
            }

            @Override
            public void learned(int process, int from, Object value) {
                output(process, 0, value);
            }

            @Override
            public void failed(int process, ProcessFailure failure) {
                throw failure;
            }

            @Override
            public void failedLater(int process, ProcessFailure failure) {
                throw failure;
            }

            @Override
            public void absent(int process) {
                throw new IllegalStateException("p" + process + " is absent, and nobody crashes");
            }

            @Override
            public @Nullable RunObserver<? super P> observer() {
                return null;
            }
        }
    }
}
