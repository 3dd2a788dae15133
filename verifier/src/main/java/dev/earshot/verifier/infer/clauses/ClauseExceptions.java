package dev.earshot.verifier.infer.clauses;

import dev.earshot.verifier.logic.formula.Term;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/**
 * Mends a conjecture that the samples contradict, by one exception. The exception is a literal about one process that
 * accounts for every sample against the conjecture. So a variant that treats some processes apart keeps the usual lemmas.
 *
 * <p>For example, let a process drop its vote when it decides, and answer with its decision from then on. The lock of
 * Paxos is then false, since no majority need have a later vote. With an exception it is true: a majority has a later
 * vote, or has decided.
 */
public final class ClauseExceptions {
    /** Where a clause gets its exception. */
    private enum Place {
        /** The clause is not about such a process. */
        PREMISE,
        /** Such a process counts too. */
        COUNT,
        /** The clause is void if there is such a process. */
        WITNESS
    }

    private record Excuse(Place place, int literal) {}

    /** So many exceptions are offered for one conjecture and state. */
    private static final int MOST = 2;

    /** So many tests of a clause in a view cost one unit of effort. */
    private static final long TESTS_PER_UNIT = 7;

    /** So many samples tell how narrow an exception is. */
    private static final int LOOKED_AT = 200;

    private final ClauseGrammar grammar;
    private final LongConsumer effort;
    private final List<LiteralValuation> examples;

    /** The cheap and narrow ones first. */
    private final List<Excuse> excuses = new ArrayList<>();

    private final Map<CandidateClause, Mending> mendings = new HashMap<>();

    /**
     * @param views the samples; those that are appended later count too
     * @param literals those that may be exceptions
     * @param effort is told the units of effort that the search spends, and may end it by throwing
     */
    public ClauseExceptions(ClauseGrammar grammar, List<LiteralValuation> views, BitSet literals, LongConsumer effort) {
        this.grammar = grammar;
        this.effort = effort;
        this.examples = views;
        Map<Integer, Double> shares = new HashMap<>();
        for (Place place : Place.values()) {
            literals.stream()
                    .filter(literal -> fits(place, literal))
                    .forEach(literal -> excuses.add(new Excuse(place, literal)));
        }
        excuses.sort(Comparator.comparingDouble(
                it -> grammar.literals.get(it.literal()).cost() + shares.computeIfAbsent(it.literal(), this::share)));
    }

    /** Of how many processes the literal holds, from 0 to 1. A narrow exception leaves more of the conjecture. */
    private double share(int literal) {
        return examples.stream()
                .filter(view -> view.space == grammar.literals.get(literal).space())
                .limit(LOOKED_AT)
                .mapToDouble(view -> (double) Integer.bitCount(view.masks[literal]) / view.n)
                .average()
                .orElse(1);
    }

    private boolean fits(Place place, int literal) {
        Term term = grammar.literals.get(literal).term();
        boolean isOfP = term.free().contains(ClauseGrammar.P);
        boolean isOfQ = term.free().contains(ClauseGrammar.Q);
        return isOfP != isOfQ && (isOfQ || place == Place.PREMISE);
    }

    /** The conjecture with each of a few exceptions, such that it still excludes the state; none if it needs no exception. */
    public List<CandidateClause> against(List<LiteralValuation> state, CandidateClause conjecture) {
        Mending mending = mendings.computeIfAbsent(conjecture, Mending::new);
        mending.catchUp();
        if (!mending.isContradicted) {
            return List.of();
        }
        return mending.left.stream()
                .map(it -> with(it, conjecture))
                .filter(it -> it.excludes(state) && it.isAnchored(grammar))
                .limit(MOST)
                .toList();
    }

    /** The exceptions that account for all samples so far against one conjecture. */
    private final class Mending {
        private final CandidateClause conjecture;
        private List<Excuse> left = excuses;
        private boolean isContradicted;
        private int seen;

        Mending(CandidateClause conjecture) {
            this.conjecture = conjecture;
        }

        /** Looks at the new samples, the latest first: they come from the runs that were hardest to find. */
        void catchUp() {
            long tests = 0;
            for (int i = examples.size() - 1; i >= seen && !left.isEmpty(); i--, tests++) {
                LiteralValuation view = examples.get(i);
                int violators = conjecture.violators(view);
                if (violators != 0) {
                    isContradicted = true;
                    tests += left.size();
                    left = left.stream()
                            .filter(it -> accounts(it, conjecture, view, violators))
                            .toList();
                }
            }
            seen = examples.size();
            effort.accept((tests + (isContradicted ? left.size() : 0)) / TESTS_PER_UNIT);
        }
    }

    private static boolean accounts(Excuse excuse, CandidateClause clause, LiteralValuation view, int violators) {
        int excused = view.masks[excuse.literal()];
        return switch (excuse.place()) {
            case PREMISE -> (violators & ~excused) == 0;
            case COUNT ->
                clause.soleQuorum()
                        .filter(it -> it.or(excuse.literal()).holders(view) != 0)
                        .isPresent();
            case WITNESS -> excused != 0;
        };
    }

    private CandidateClause with(Excuse excuse, CandidateClause clause) {
        int literal = excuse.literal();
        return switch (excuse.place()) {
            case PREMISE -> clause.or(literal);
            case COUNT -> clause.counting(clause.soleQuorum().orElseThrow().or(literal));
            case WITNESS ->
                clause.or(new Count.Quorum(
                        grammar.thresholds.indexOf(PredicateMiner.SOME), Count.Quorum.NONE, literal, literal));
        };
    }
}
