package dev.earshot.specs.sampling;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.MajorityClaim;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Searches a run that refutes {@code decidesByMajority}. Small groups are split into two sides that never hear of each
 * other. The runs are a sample, so finding none proves nothing.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class PartitionedRuns {
    private static final int LARGEST = 13;
    private static final int GROUPS = 4;
    private static final int RUNS = 16;
    private static final int VALUES = 3;

    /** Beyond the limits with which code usually compares an integer input. */
    private static final int FAR = 1 << 20;

    private final SplittableRandom random = new SplittableRandom(0);

    private PartitionedRuns() {}

    /**
     * An executed run in which a minority gets a result, in the smallest group in which one is found.
     *
     * @param among gives the algorithm with each choice of parameters that is allowed for so many processes
     */
    public static <P extends RoundProcess<?, ?>> Optional<Trace> search(
            IntFunction<List<Protocol<P>>> among, BooleanSupplier cancelled) {
        PartitionedRuns runs = new PartitionedRuns();
        for (int n = 2, groups = 0; n <= LARGEST && groups < GROUPS; n++) {
            List<Protocol<P>> allowed = among.apply(n);
            for (int i = 0; i < RUNS && !allowed.isEmpty() && !cancelled.getAsBoolean(); i++) {
                Optional<Trace> found = runs.refuting(i == 0 ? allowed.get(0) : runs.oneOf(allowed), n, i >= RUNS / 2);
                if (found.isPresent()) {
                    return found;
                }
            }
            groups += allowed.isEmpty() ? 0 : 1;
        }
        return Optional.empty();
    }

    /** @param isRough whether messages are lost within a side too, and integers may be far from 0 */
    private Optional<Trace> refuting(Protocol<?> protocol, int n, boolean isRough) {
        try {
            List<Object> inputs = inputs(protocol, n, isRough);
            if (protocol.givenBrokenBy(inputs).isPresent()) {
                return Optional.empty();
            }
            PidSet minority = minority(n);
            // each process coordinates a phase
            List<HeardOfSets> rounds = Stream.generate(() -> round(minority, n, isRough))
                    .limit(protocol.roundOrder().round(n + 1, 0))
                    .toList();
            Schedule schedule = new Schedule(
                    protocol.type().getName(), protocol.parameters(), inputs, List.of(), List.of(), rounds);
            return Optional.of(Trace.execute(protocol, schedule, MajorityClaim.NAME))
                    .filter(run -> run.violation()
                            .filter(it -> it.claim().equals(MajorityClaim.NAME))
                            .isPresent());
        } catch (ProtocolException | IllegalArgumentException e) {
            // code that throws has an obligation of its own, and some types of inputs cannot be generated
            return Optional.empty();
        }
    }

    private List<Object> inputs(Protocol<?> protocol, int n, boolean isRough) {
        List<Object> domain = new ArrayList<>(protocol.inputs().domain(VALUES, n));
        if (isRough && protocol.inputs().type() == Integer.class) {
            domain.addAll(List.of(FAR, -FAR));
        } else if (isRough && protocol.inputs().type() == Long.class) {
            domain.addAll(List.of((long) FAR, (long) -FAR));
        }
        return Stream.generate(() -> oneOf(domain)).limit(n).toList();
    }

    private PidSet minority(int n) {
        PidSet chosen = PidSet.empty();
        while (chosen.size() < n / 2) {
            chosen = chosen.with(Pid.of(random.nextInt(n)));
        }
        return chosen;
    }

    private HeardOfSets round(PidSet minority, int n, boolean isRough) {
        return HeardOfSets.of(IntStream.range(0, n)
                .mapToObj(p -> minority.contains(p) ? minority : PidSet.all(n).minus(minority))
                .map(side -> isRough && random.nextBoolean() ? side.without(Pid.of(random.nextInt(n))) : side)
                .toList());
    }

    private <T> T oneOf(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }
}
