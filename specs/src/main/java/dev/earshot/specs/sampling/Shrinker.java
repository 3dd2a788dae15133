package dev.earshot.specs.sampling;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Shrinks failing schedules. The result breaks the same claim, satisfies the same assumptions, and none of the steps
 * tried makes it smaller: leaving out rounds, leaving out one or two processes, letting messages arrive as they were
 * sent, letting them be heard, lowering an input, dropping coordinators and coins. The result is executed, and
 * shrinking is deterministic.
 *
 * @param <P> the processes
 * @hidden
 */
@Internal
public final class Shrinker<P extends RoundProcess<?, ?>> {
    /** The kinds of steps; each decreases its own measure and increases no earlier one, so shrinking ends. */
    private static final List<Function<Smaller, Stream<Schedule>>> KINDS = List.of(
            Smaller::fewerRounds,
            Smaller::fewerProcesses,
            Smaller::fewerAltered,
            Smaller::fewerMissing,
            Smaller::lowerInputs,
            Smaller::fewerChoices);

    /** The same for {@link #byStretches}. */
    private static final List<Function<Smaller, Stream<Schedule>>> KINDS_BY_STRETCHES = List.of(
            steps -> steps.stretches().fewerRounds(),
            Smaller::fewerProcesses,
            steps -> steps.stretches().fewerChanges(),
            Smaller::fewerAltered,
            steps -> steps.stretches().fewerMissing(),
            Smaller::lowerInputs,
            Smaller::fewerChoices);

    private final Protocol<P> protocol;
    private final List<Assumption<P>> assumptions;

    private final long budget;
    private final List<Function<Smaller, Stream<Schedule>>> kinds;

    private Shrinker(
            Protocol<P> protocol,
            List<Assumption<P>> assumptions,
            long budget,
            List<Function<Smaller, Stream<Schedule>>> kinds) {
        this.kinds = kinds;
        this.budget = budget;
        this.protocol = protocol;
        this.assumptions = assumptions;
    }

    /** Shrinks within the assumptions of the algorithm's specification. */
    public static <P extends RoundProcess<?, ?>> Shrinker<P> of(Protocol<P> protocol) {
        return new Shrinker<>(protocol, protocol.spec().assumptions(), Long.MAX_VALUE, KINDS);
    }

    /** Shrinks within this predicate instead. */
    public Shrinker<P> under(RoundPredicate<P> predicate) {
        return new Shrinker<>(protocol, Sampler.assumed(predicate), budget, kinds);
    }

    /**
     * Gives up each kind of step once the runs tried for it have this many rounds in all, counted for each process.
     */
    public Shrinker<P> within(long steps) {
        return new Shrinker<>(protocol, assumptions, steps, kinds);
    }

    /**
     * Changes consecutive rounds with equal heard-of sets together, as suits a run with long outages.
     *
     * @hidden
     */
    @Internal
    public Shrinker<P> byStretches() {
        return new Shrinker<>(protocol, assumptions, budget, KINDS_BY_STRETCHES);
    }

    /**
     * The smallest run found that breaks the claim which this one broke. If executing the run again does not break the
     * claim, the result reports that the code is not a function of its state.
     *
     * @throws IllegalArgumentException if this run breaks none, violates the assumptions, or does not start in the
     *     initial state
     */
    public Trace shrink(Trace failing) {
        Violation violation = failing.violation()
                .orElseThrow(() -> new IllegalArgumentException("nothing to shrink: the run of "
                        + failing.schedule().rounds().size() + " rounds breaks no claim of " + protocol.name()));
        if (violation.isIndeterminate()) {
            return failing;
        }
        Trace again = Trace.execute(protocol, failing.schedule(), violation.claim());
        return breaks(again, violation.claim())
                ? shrunk(again, violation.claim())
                : Trace.unrepeated(protocol, failing.schedule(), violation, again);
    }

    /**
     * The smallest schedule found that breaks this claim, ignoring the others.
     *
     * @throws IllegalArgumentException if this schedule does not break it, violates the assumptions, or does not start
     *     in the initial state
     */
    public Trace shrink(Schedule failing, String claim) {
        requireFromTheStart(failing);
        Trace given = Trace.execute(protocol, failing, claim);
        if (!breaks(given, claim)) {
            throw new IllegalArgumentException("nothing to shrink: the schedule of "
                    + failing.rounds().size() + " rounds does not break \"" + claim + "\" of " + protocol.name());
        }
        return shrunk(given, claim);
    }

    private Trace shrunk(Trace given, String claim) {
        given.schedule().brokenAssumption(protocol, assumptions).ifPresent(broken -> {
            throw new IllegalArgumentException("nothing to shrink: " + broken);
        });
        Trace smallest = given;
        List<AtomicLong> budgets =
                kinds.stream().map(kind -> new AtomicLong(budget)).toList();
        boolean smaller = true;
        while (smaller) {
            smaller = false;
            for (Function<Smaller, Stream<Schedule>> kind : kinds) {
                AtomicLong left = budgets.get(kinds.indexOf(kind));
                Optional<Trace> next = smaller(smallest, claim, kind, left);
                while (next.isPresent()) {
                    smallest = next.get();
                    smaller = true;
                    next = smaller(smallest, claim, kind, left);
                }
            }
        }
        return smallest;
    }

    private Optional<Trace> smaller(
            Trace from, String claim, Function<Smaller, Stream<Schedule>> kind, AtomicLong left) {
        Smaller steps = new Smaller(from.schedule(), protocol.roundOrder(), protocol.inputs());
        return kind.apply(steps)
                .takeWhile(candidate ->
                        left.addAndGet(-candidate.n() * (candidate.rounds().size() + 1L)) >= 0)
                .flatMap(candidate -> failing(candidate, claim).stream())
                .findFirst();
    }

    private Optional<Trace> failing(Schedule candidate, String claim) {
        if (protocol.brokenConstraint(candidate.n()).isPresent()) {
            return Optional.empty();
        }
        try {
            Trace trace = Trace.execute(protocol, candidate, claim);
            return breaks(trace, claim)
                            && trace.schedule()
                                    .brokenAssumption(protocol, assumptions)
                                    .isEmpty()
                    ? Optional.of(trace)
                    : Optional.empty();
        } catch (ProtocolException | StepException | Lockstep.Unalterable e) {
            // this is a different failure: a claim threw, a round newly threw, or an altered message now equals the
            // sent one
            return Optional.empty();
        }
    }

    private static void requireFromTheStart(Schedule failing) {
        if (failing.start().isPresent()) {
            throw new IllegalArgumentException("nothing to shrink: the schedule takes up a run in round "
                    + failing.start().get().round() + "; only runs from the initial state are shrunk");
        }
    }

    private static boolean breaks(Trace trace, String claim) {
        return trace.violation().map(it -> it.claim().equals(claim)).orElse(false);
    }
}
