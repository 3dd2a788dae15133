package dev.earshot.verifier.prove.obligation.results;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.ToldRunWatch;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.sampling.CannotSample;
import dev.earshot.specs.sampling.Sampler;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Looks for a random run of the real code in which a told result breaks a claim that holds of the computed ones.
 *
 * @param <P> the processes
 */
public final class ToldRunSearch<P extends RoundProcess<?, ?>> {
    /** The first of these that the constraints allow are tried. With four, a quorum of two thirds can leave one out. */
    private static final int[] SIZES = {4, 3, 5, 2, 6, 7, 8, 9, 10, 11};

    private static final int GROUPS = 2;
    private static final int RUNS = 12;

    private final IntFunction<Optional<Protocol<P>>> instances;
    private final long seed;
    private final BooleanSupplier cancelled;
    private final List<String> gaps = new ArrayList<>();

    /** @param instances by size of the group, the protocol with parameters that it allows, if there are any */
    public ToldRunSearch(IntFunction<Optional<Protocol<P>>> instances, long seed, BooleanSupplier cancelled) {
        this.instances = instances;
        this.seed = seed;
        this.cancelled = cancelled;
    }

    /** A run against one of the claims and terminations of these names, if one is found. */
    public Optional<Trace> against(Set<String> claims) {
        int tried = 0;
        for (int i = 0; i < SIZES.length && tried < GROUPS; i++) {
            int n = SIZES[i];
            Optional<Protocol<P>> instance = instances.apply(n);
            Optional<Trace> found = instance.flatMap(it -> against(claims, it, n));
            if (found.isPresent()) {
                return found;
            }
            tried += instance.isPresent() ? 1 : 0;
        }
        if (tried == 0) {
            gaps.add("no small group was found in which to try forwarded decisions");
        }
        return Optional.empty();
    }

    private Optional<Trace> against(Set<String> claims, Protocol<P> instance, int n) {
        // few values lead to early decisions, and many to processes that differ
        Optional<Trace> found = IntStream.of(2, 2 * n)
                .boxed()
                .flatMap(values -> schedules(instance, n, values).stream())
                .flatMap(schedule -> ToldRunWatch.refuting(instance, schedule, claims).stream())
                .findFirst();
        instance.telling().results().gap().ifPresent(gaps::add);
        return found;
    }

    private List<Schedule> schedules(Protocol<P> instance, int n, int values) {
        List<Schedule> schedules = new ArrayList<>();
        if (!instance.inputs().isKnown()) {
            gaps.add("forwarded decisions were not tried on runs, since no input values are known");
            return schedules;
        }
        try {
            Sampler.of(instance, n)
                    .withoutTelling()
                    .values(values)
                    .runs(RUNS)
                    .seed(seed + values)
                    .sampleSchedules(done -> !cancelled.getAsBoolean(), schedules::add);
        } catch (ProtocolException e) {
            if (!(e.getCause() instanceof CannotSample)) {
                throw e;
            }
            gaps.add("forwarded decisions were not tried on runs of " + n + " processes with " + values + " values: "
                    + e.getMessage());
        }
        return schedules;
    }

    /** What the searches so far have had to leave out. */
    public List<String> gaps() {
        return gaps.stream().distinct().toList();
    }
}
