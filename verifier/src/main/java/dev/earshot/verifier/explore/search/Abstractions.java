package dev.earshot.verifier.explore.search;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.bytecode.tracing.TracedProtocol;
import dev.earshot.verifier.explore.claims.Findings;
import dev.earshot.verifier.explore.claims.ToldClaims;
import dev.earshot.verifier.explore.independence.CodeFacts;
import dev.earshot.verifier.explore.independence.ConditionFacts;
import dev.earshot.verifier.explore.independence.TimestampAbstraction;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.state.DeadFields;
import dev.earshot.verifier.explore.state.FieldTrace;
import dev.earshot.verifier.explore.state.LocalStates;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.symmetry.DecisionUse;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a large search leaves out of its states. A search begins on the real classes and with all fields. When it
 * has grown large, it starts again on a copy with probes, to learn which fields are dead. It then starts again without
 * these, without who has decided, with pure ranks for timestamps, and up to the names inside fields. What gains nothing is not used, and what fails is given up.
 *
 * @param <P> the process
 */
@NullMarked
final class Abstractions<P extends RoundProcess<?, ?>> {
    /** A search starts again to forget more only when it has grown by this factor, so that little work is repeated. */
    private static final int GROWTH = 4;

    /** A trace that has found no dead field in so many states, and in two phases, is switched off. */
    private static final long FRUITLESS = 10_000;

    /** To copy the classes and to learn pays only if the budget leaves room for so many times the states. */
    private static final int ROOM = 16;

    /** To run all code under every renaming pays only in a search that is so many times larger. */
    private static final int FOR_NAMES = 25;

    /**
     * So much effort is soon repeated. With more, as where each state has thousands of successors, the first rounds may be most
     * of the search. It then starts again only once its end is seen to be far.
     */
    private static final long REPEATABLE = 250_000;

    private enum Stage {
        /** The search is small. */
        SMALL,
        /** It runs on the copy, and forgets nothing yet. */
        LEARNING,
        /** It leaves out what it can. */
        LARGE
    }

    /** What a search has found up to some round, by which the copy is compared with the real classes. */
    private record Sight(int rounds, long transitions, List<Integer> depths) {
        static Sight of(Search<?> search, int claims) {
            List<Integer> depths = new ArrayList<>(List.of(search.findings().undefinedDepth()));
            IntStream.range(0, claims)
                    .forEach(claim -> depths.add(search.findings().depth(claim)));
            return new Sight(search.rounds(), search.transitions(), depths);
        }
    }

    /** The copy of the algorithm, with what is known of it. */
    private final class Copy {
        final TracedProtocol<P> traced;
        final Setup<P> ofCopy;
        final ConditionFacts conditions;
        DeadFields dead;
        LocalStates known = new LocalStates(null);
        /** What the real classes have shown; null once the copy has shown the same. */
        @Nullable
        Sight expected;

        Copy(TracedProtocol<P> traced, Sight expected) {
            this.traced = traced;
            this.ofCopy = Setup.of(traced.protocol(), setup.options()).telling(setup.tells());
            this.conditions = new ConditionFacts(ofCopy.protocol(), ofCopy.domain());
            this.dead = DeadFields.none(traced.protocol());
            this.expected = expected;
        }
    }

    private final Setup<P> setup;
    private final ConditionFacts conditions;
    private final Refiner refiner;
    private Stage stage = Stage.SMALL;
    /** The number of states from which on the next step is considered. */
    private long due;

    private @Nullable Copy copy;
    private @Nullable FieldTrace trace;
    private int decision = -1;
    private @Nullable TimestampAbstraction ranks;
    /** Whether symmetry was lost because states name processes, and renaming them there has not failed. */
    private boolean hasNames;

    private boolean permutesNames;
    /** The number of states from which on names inside fields are permuted. */
    private final long dueForNames;

    private boolean triesNames;
    /** From so many states on, fields are forgotten although updates still lead to new situations. */
    private long patience;

    Abstractions(Setup<P> setup, CodeFacts code, ConditionFacts conditions, Refiner refiner, SearchScale scale) {
        this.refiner = refiner;
        this.setup = setup;
        this.conditions = conditions;
        // code that is in doubt may use reflection, which no probe and no analysis sees
        boolean applies = setup.options().renames()
                && setup.origin().isEmpty()
                && code.doubt().isEmpty();
        this.due = applies ? scale.abstracted() : Long.MAX_VALUE;
        this.dueForNames = applies ? FOR_NAMES * scale.abstracted() : Long.MAX_VALUE;
    }

    /** The plan for the next search, from one on the real classes that keeps all fields. */
    SearchSpace<P> applied(SearchSpace<P> exact) {
        boolean shares = stage == Stage.LARGE && !exact.kept().why().containsKey(Refinement.What.DECISIONS);
        SearchSpace<P> plan = (stage == Stage.SMALL ? exact : exact.large()).withDecision(shares ? decision : -1);
        if (stage == Stage.LARGE && ranks != null && plan.clocks() != null) {
            plan = plan.withClocks(ranks);
        }
        permutesNames = triesNames && hasNames && plan.couldPermuteNames();
        plan = permutesNames ? plan.withNamesPermuted() : plan;
        trace = null;
        if (copy == null) {
            return plan;
        }
        LocalStates locals = new LocalStates(copy.known);
        trace = new FieldTrace(copy.traced, copy.dead, locals);
        return plan.traced(copy.ofCopy, locals, copy.conditions, trace);
    }

    /** Notes what the last search has asked for; returns whether that only ends the renaming inside fields. */
    boolean givesUpNames(Refinement need) {
        // the trials of both kinds of permutations are the same, and fail alike
        boolean fails = permutesNames
                && (need.what() == Refinement.What.NO_VALUE_SYMMETRY || need.what() == Refinement.What.NO_SYMMETRY);
        hasNames = !fails && (hasNames || need instanceof Refinement.Named);
        return fails;
    }

    /** Keeps the local states of a search on the copy for the next one. */
    void remember(LocalStates locals) {
        Objects.requireNonNull(copy).known = locals;
    }

    /** Whether a search that has finished a round should start again with another plan. */
    boolean isOutgrown(Search<P> search) {
        if (stage == Stage.LEARNING) {
            return hasLearnt(search);
        }
        if (stage == Stage.LARGE
                && hasNames
                && !triesNames
                && search.size() >= dueForNames
                && search.plan().couldPermuteNames()) {
            triesNames = true;
            return true;
        }
        if (search.size() < due || !search.mayGrowBy(stage == Stage.SMALL ? ROOM : GROWTH)) {
            return false;
        }
        if (stage != Stage.SMALL) {
            return forgetsMore(search);
        }
        return (search.effort() <= REPEATABLE || search.stillDoubles()) && begins(search);
    }

    private boolean begins(Search<P> search) {
        due = GROWTH * search.size();
        patience = GROWTH * due;
        decision = DecisionUse.field(setup, conditions);
        ranks = search.plan().clocks() == null ? null : refiner.ranked().orElse(null);
        Sight seen = Sight.of(search, setup.claims().size());
        copy = TracedProtocol.of(setup.protocol())
                .filter(any -> new ToldClaims<>(setup, conditions).areTraceable())
                .map(traced -> new Copy(traced, seen))
                .orElse(null);
        stage = copy == null ? Stage.LARGE : Stage.LEARNING;
        return copy != null || leavesOutOtherThings();
    }

    private boolean leavesOutOtherThings() {
        return decision >= 0 || ranks != null;
    }

    private boolean hasLearnt(Search<P> search) {
        Copy learning = Objects.requireNonNull(copy);

        if (learning.expected != null) {
            if (search.rounds() < learning.expected.rounds()) {
                return false;
            }
            if (!learning.expected.equals(Sight.of(search, setup.claims().size()))) {
                giveUpCopy();
                return true;
            }
            learning.expected = null;
        }

        stage = Stage.LARGE;
        return forgetsMore(search) || leavesOutOtherThings();
    }

    private boolean forgetsMore(Search<P> search) {
        if (copy == null || trace == null) {
            return false;
        }
        if (!trace.isClosed() && search.size() < patience) {
            due = 0;
            return false;
        }
        Optional<DeadFields> more = trace.improved();
        copy.dead = more.orElse(copy.dead);
        due = (more.isPresent() ? GROWTH : 2) * search.size();
        if (copy.dead.anywhere() == 0 && search.size() > FRUITLESS && search.rounds() > 2 * setup.roundsPerPhase()) {
            // to go on with the copy is cheaper than to start again
            trace.stop();
            due = Long.MAX_VALUE;
        }
        return more.isPresent();
    }

    private void giveUpCopy() {
        copy = null;
        stage = Stage.LARGE;
    }

    /** Whether the last search has read a field that it forgot. The next one then keeps that field. */
    boolean correctsStale() {
        if (copy == null || trace == null || !trace.isStale()) {
            return false;
        }
        copy.dead = trace.corrected();
        return true;
    }

    /**
     * Whether the last search, in which code has failed, ran on the copy. The next one then runs on the real classes, so
     * that no failure is reported which only the copy has.
     */
    boolean retractsFailure() {
        if (copy == null) {
            return false;
        }
        giveUpCopy();
        return true;
    }

    /** Whether the result of the last search does not count, so that it must be repeated. */
    boolean retracts(Searches.Done<P> done) {
        boolean isUncompared =
                copy != null && copy.expected != null && done.stopped().isEmpty();
        return correctsStale()
                || ((isUncompared || done.findings().undefinedDepth() != Findings.NEVER) && retractsFailure());
    }
}
