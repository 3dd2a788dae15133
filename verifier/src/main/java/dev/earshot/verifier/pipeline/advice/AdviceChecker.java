package dev.earshot.verifier.pipeline.advice;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.prove.smt.Effort;
import dev.earshot.verifier.prove.smt.ModelQuery;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.ProofSearch;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.SearchResult;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.verdict.attempts.Attempt;
import dev.earshot.verifier.verdict.attempts.AttemptTrace;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/** Tries out advice with the solver. All trials of one report share a budget of effort. For one thread. */
final class AdviceChecker {
    /** About two seconds, less than most verifications take. */
    private static final long BUDGET = 6_000_000;

    private static final long PER_CHECK = 800_000;
    /** Each attempt at a proof takes a part of this. */
    private static final long PER_PROOF = 3_000_000;

    private static final int LARGEST = 4;
    /** Larger groups are not searched, even if the constraints allow no smaller one. */
    private static final int SEARCHED = 9;
    /** The size at which a state says most and is still short. */
    static final int SHOWN = 3;

    private final Prover prover;
    private final List<Integer> sizes;
    private final BooleanSupplier cancelled;
    private long left;

    /** The effort that is left for {@link #holdsAmongSmallIntegers}, which must not take that of the other trials. */
    private long leftForSmallIntegers;

    /** @param allowed the smallest groups that the constraints allow */
    AdviceChecker(Settings settings, List<Integer> allowed, BooleanSupplier cancelled, AttemptTrace trace) {
        List<Settings.Attempt> attempts = settings.attempts().stream()
                .map(each -> new Settings.Attempt(each.tier(), limited(each.effort(), PER_PROOF), each.seed()))
                .toList();
        this.prover = new Prover(
                new Settings(
                        attempts,
                        limited(settings.finite(), PER_CHECK),
                        settings.nMin(),
                        settings.nCheck(),
                        settings.nMax()),
                units -> {},
                trace.at(Attempt.Stage.ADVICE));
        this.sizes = allowed.stream()
                .filter(n -> n <= LARGEST || (n.equals(allowed.get(0)) && n <= SEARCHED))
                .toList();
        this.cancelled = cancelled;
        // settings with small efforts get advice in proportion
        this.left = Math.min(BUDGET, 2 * settings.finite().perCheck());
        this.leftForSmallIntegers = settings.finite().perCheck();
    }

    private static Effort limited(Effort effort, long units) {
        return new Effort(Math.min(units, effort.perCheck()), Math.min(units, effort.perSequent()));
    }

    /** Whether another trial may start. */
    boolean hasBudget() {
        return left > 0 && !cancelled.getAsBoolean();
    }

    /**
     * Whether the short strategies prove it for all n. The next verification tries the same ones, and so keeps what the advice
     * promises. A long strategy would not: it may be denied, and it first drops the premises that small groups do not need.
     */
    boolean proves(Sequent sequent) {
        if (!hasBudget() || sizes.isEmpty()) {
            return false;
        }
        Outcome outcome = new ProofSearch.Goal(prover, sequent)
                .prove(prover.searched(List.of(sequent), sizes.get(0)).get(0), Prover.Patience.LITTLE, () -> false);
        left -= outcome.effort();
        return outcome instanceof Outcome.Proved;
    }

    /** Whether the first strategies prove it. They are cheap, and are tried whatever the budget. */
    boolean glance(Sequent sequent) {
        Outcome outcome = prover.glance(sequent);
        left -= outcome.effort();
        return outcome instanceof Outcome.Proved;
    }

    /** Whether small groups have no counterexample, as far as their search finishes. */
    boolean holds(Sequent sequent) {
        return holdsUpTo(sequent) >= Math.min(SHOWN, sizes.isEmpty() ? 1 : sizes.get(sizes.size() - 1));
    }

    /** The largest n, of at most three, up to which small integers give no counterexample; 0 if there is none. */
    int holdsAmongSmallIntegers(Sequent sequent) {
        int largest = 0;
        for (int n : sizes) {
            if (n > SHOWN || leftForSmallIntegers <= 0 || cancelled.getAsBoolean()) {
                break;
            }
            ModelQuery query = prover.query("small-integers")
                    .among(n)
                    .units(leftForSmallIntegers)
                    .integers(ModelQuery.Integers.WITHOUT_BOUNDS);
            SearchResult search = prover.search(sequent, query).last();
            leftForSmallIntegers -= search.effort();
            if (!(search instanceof SearchResult.None)) {
                break;
            }
            largest = n;
        }
        return largest;
    }

    /** The largest n up to which there is no counterexample; 0 if one is found. */
    int holdsUpTo(Sequent sequent) {
        int largest = 0;
        for (int n : sizes) {
            if (!hasBudget()) {
                break;
            }
            SearchResult search = spent(prover.refute(sequent, n));
            if (!(search instanceof SearchResult.None)) {
                return search instanceof SearchResult.Found ? 0 : largest;
            }
            largest = n;
        }
        return largest;
    }

    /** The smallest group that satisfies conditions on n and the parameters, among those of up to 16. */
    OptionalInt smallestGroup(List<Labelled> conditions) {
        return IntStream.rangeClosed(1, 4 * LARGEST)
                .filter(n -> !cancelled.getAsBoolean()
                        && spent(prover.satisfiable("group", conditions, n)) instanceof SearchResult.Found)
                .findFirst();
    }

    /** A smallest counterexample. It is searched even if the budget is used up, since every verdict shows a state. */
    Optional<Structure> counterexample(Sequent sequent) {
        for (int n : sizes) {
            if (!cancelled.getAsBoolean() && spent(prover.refute(sequent, n)) instanceof SearchResult.Found found) {
                return Optional.of(found.structure());
            }
        }
        return Optional.empty();
    }

    /** A structure that satisfies the premises, of three processes if there is one; searched whatever the budget. */
    Optional<Structure> state(List<Labelled> premises) {
        for (int n : sizes.stream()
                .sorted(Comparator.comparingInt(size -> Math.abs(size - SHOWN)))
                .toList()) {
            if (!cancelled.getAsBoolean()
                    && spent(prover.satisfiable("example", premises, n)) instanceof SearchResult.Found found) {
                return Optional.of(found.structure());
            }
        }
        return Optional.empty();
    }

    private SearchResult spent(SearchResult search) {
        left -= search.effort();
        return search;
    }
}
