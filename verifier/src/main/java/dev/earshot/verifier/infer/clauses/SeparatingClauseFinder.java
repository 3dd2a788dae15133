package dev.earshot.verifier.infer.clauses;

import dev.earshot.verifier.infer.groups.QuorumTable;
import dev.earshot.verifier.verdict.attempts.ConjectureFamily;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds clauses that a state violates and all examples satisfy. Their literals are false of some pair of processes in
 * that state, and one of them is true of each pair in each example: a small hitting set. The search meets only those
 * examples that have objected to an earlier attempt.
 */
public final class SeparatingClauseFinder {
    /** What a clause may count. */
    public enum Counting {
        NOTHING,
        LITERAL,
        TWO_LITERALS
    }

    /** The size of a clause. */
    public record Form(int literals, Counting counting) {}

    /** Ascending by the work of a search. */
    public static final List<Form> FORMS = List.of(
            new Form(1, Counting.NOTHING),
            new Form(2, Counting.NOTHING),
            new Form(0, Counting.LITERAL),
            new Form(1, Counting.LITERAL),
            new Form(3, Counting.NOTHING),
            new Form(2, Counting.LITERAL),
            new Form(1, Counting.TWO_LITERALS),
            new Form(4, Counting.NOTHING),
            new Form(3, Counting.LITERAL),
            new Form(2, Counting.TWO_LITERALS),
            new Form(5, Counting.NOTHING));

    /** The limits for one form and one pair of processes. */
    private static final int MOST_CLAUSES = 10;

    private static final long MOST_TESTS = 2_000_000;
    private static final int MOST_QUORUMS = 60_000;
    /** Of so many objections to a clause, the one that is hardest to meet is remembered. */
    private static final int OBJECTIONS = 12;

    private static final int LOOK_AHEAD = 1_000;

    /** So many tests of a clause in a view cost one unit of effort. */
    private static final long TESTS_PER_UNIT = 7;

    private final ClauseGrammar grammar;
    private final LongConsumer effort;
    private final LiteralValuation[] examples;
    /** By the number of a {@link KeySpace}, the examples that can contradict a clause about it. */
    private final Map<Integer, LiteralValuation[]> bySpace = new HashMap<>();
    /** The literals that may be used, the cheapest first. */
    private final int[] slice;
    /** Equal for literals that no example tells apart. */
    private final long[] signatures;

    private final BitSet varying = new BitSet();
    private final Map<List<Object>, List<Count>> quorums = new HashMap<>();

    /** @param effort is told the units of effort that the search spends, and may end it by throwing */
    public SeparatingClauseFinder(
            ClauseGrammar grammar, List<LiteralValuation> views, BitSet literals, LongConsumer effort) {
        this.grammar = grammar;
        this.effort = effort;
        // a state has a view for each key, and many differ only in other literals than these
        Set<Long> seen = new HashSet<>();
        this.examples = views.stream()
                .filter(view -> grammar.spaces.isEmpty()
                        || seen.add(view.restrictedTo(literals).fingerprint()))
                .toArray(LiteralValuation[]::new);
        Collections.shuffle(Arrays.asList(examples), new Random(0));
        this.slice = literals.stream()
                .boxed()
                .sorted(Comparator.comparing(i -> grammar.literals.get(i).cost()))
                .mapToInt(i -> i)
                .toArray();
        this.signatures = new long[grammar.literals.size()];
        for (int literal : slice) {
            ClauseGrammar.Guarded guarded = grammar.literals.get(literal);
            signatures[literal] = 2L * (guarded.space() + 1) + (guarded.isAnchor() ? 1 : 0);
        }
        for (LiteralValuation view : examples) {
            for (int literal : slice) {
                signatures[literal] = signatures[literal] * 1_000_003 + view.masks[literal];
            }
        }
        literals.stream()
                .filter(i -> grammar.literals.get(i).term().free().contains(ClauseGrammar.Q))
                .filter(i -> views.stream().anyMatch(view -> view.masks[i] != 0 && view.masks[i] != view.everyone()))
                .forEach(varying::set);
        effort.accept((long) examples.length * slice.length / TESTS_PER_UNIT / 4);
    }

    /**
     * Searches form after form, until one has given a clause that is welcome.
     *
     * @param known clauses that exclude the state; no weaker one is offered
     * @param least so many forms are searched in any case
     * @param most and no more than these
     * @param offer takes a clause, and tells whether it is welcome
     */
    public boolean separate(
            List<LiteralValuation> state,
            List<CandidateClause> known,
            int least,
            int most,
            Predicate<CandidateClause> offer) {
        List<CandidateClause> found = new ArrayList<>(known);
        List<Pair> pairs = new ArrayList<>();
        Set<Long> seen = new HashSet<>();
        state.stream()
                .filter(view -> seen.add(view.fingerprint()))
                .forEach(view -> IntStream.range(0, view.n).forEach(q -> pairs.add(new Pair(view, q, found, offer))));
        for (int form = 0; form < most && (form < least || found.isEmpty()); form++) {
            for (Pair pair : pairs) {
                pair.search(FORMS.get(form));
            }
        }
        return !found.isEmpty();
    }

    private int[] distinct(IntStream literals) {
        Set<Long> seen = new HashSet<>();
        return literals.filter(i -> seen.add(signatures[i])).toArray();
    }

    private List<Count> quorums(Counting counting, int space) {
        IntPredicate isCountable = literal -> varying.get(literal)
                && (grammar.literals.get(literal).space() == space
                        || grammar.literals.get(literal).space() == LiteralValuation.NO_KEY);
        int[] bodies = distinct(Arrays.stream(slice).filter(isCountable));
        List<QuorumTable> groups =
                Arrays.stream(examples).map(view -> view.quorums).distinct().toList();
        Set<List<BitSet>> seen = new HashSet<>();
        // of thresholds that agree in small groups, the code's is kept; "some" is the weakest, and comes last
        int[] thresholds = IntStream.concat(IntStream.range(2, grammar.thresholds.size()), IntStream.range(0, 2))
                .filter(i ->
                        seen.add(groups.stream().map(group -> group.quorums(i)).toList()))
                .sorted()
                .boxed()
                .sorted(Comparator.comparing(i -> grammar.thresholds.get(i).equals(PredicateMiner.SOME)))
                .mapToInt(i -> i)
                .toArray();
        List<Count> all = new ArrayList<>();
        for (int threshold : thresholds) {
            for (int body : bodies) {
                if (counting == Counting.LITERAL) {
                    all.add(new Count.Quorum(threshold, Count.Quorum.NONE, body, body));
                } else if (!grammar.thresholds.get(threshold).equals(PredicateMiner.ALL) && all.size() < MOST_QUORUMS) {
                    grammar.orders.stream()
                            .filter(order -> isCountable.test(order.greater()))
                            .forEach(order ->
                                    all.add(new Count.Quorum(threshold, order.greater(), order.equal(), body)));
                    Arrays.stream(bodies).filter(other -> other < body).forEach(other -> {
                        all.add(new Count.Quorum(threshold, Count.Quorum.NONE, other, body));
                        all.add(new Count.Quorum(threshold, other, body, body));
                    });
                }
            }
        }
        if (counting == Counting.LITERAL) {
            // "some" and "all" are the complements of each other
            IntStream.of(thresholds)
                    .filter(threshold -> threshold >= 2)
                    .forEach(threshold -> Arrays.stream(bodies)
                            .forEach(body -> all.add(new Count.NoQuorum(threshold, body, body, body))));
        }
        return all;
    }

    /** A pair of processes in an example, with the candidate literals that are true of it. */
    private static final class Objection {
        final LiteralValuation view;
        final long[] meeting;
        int size;

        Objection(LiteralValuation view, int[] candidates, IntPredicate meets) {
            this.view = view;
            this.meeting = new long[words(candidates)];
            for (int i = 0; i < candidates.length; i++) {
                int bit = meets.test(candidates[i]) ? 1 : 0;
                meeting[i >> 6] |= (long) bit << i;
                size += bit;
            }
        }

        boolean isMet(int[] chosen, int count) {
            for (int i = 0; i < count; i++) {
                if (((meeting[chosen[i] >> 6] >> chosen[i]) & 1) != 0) {
                    return true;
                }
            }
            return false;
        }
    }

    private static int words(int[] bits) {
        return (bits.length + Long.SIZE - 1) / Long.SIZE;
    }

    /** The search for clauses that are false of one pair of processes. */
    private final class Pair {
        private final LiteralValuation view;
        private final LiteralValuation[] relevant;
        private final int[] candidates;
        private final List<CandidateClause> found;
        private final Predicate<CandidateClause> offer;
        /** The smallest first. */
        private final List<Objection> objections = new ArrayList<>();

        private int clauses;
        private long tests;

        Pair(LiteralValuation view, int q, List<CandidateClause> found, Predicate<CandidateClause> offer) {
            this.view = view;
            this.found = found;
            this.offer = offer;
            this.relevant = bySpace.computeIfAbsent(
                    view.space,
                    space -> Arrays.stream(examples)
                            .filter(it -> it.space == space)
                            .toArray(LiteralValuation[]::new));
            this.candidates = distinct(Arrays.stream(slice).filter(i -> ((view.masks[i] >> q) & 1) == 0));
            if (view.space != LiteralValuation.NO_KEY) {
                // the view without a key gives the other clauses
                objections.add(new Objection(
                        view, candidates, i -> grammar.literals.get(i).isAnchor()));
            }
        }

        void search(Form form) {
            clauses = 0;
            tests = 0;
            int[] chosen = new int[form.literals()];
            long[] allowed = new long[words(candidates)];
            Arrays.fill(allowed, -1);
            if (form.counting() == Counting.NOTHING) {
                extend(null, chosen, 0, allowed);
            } else {
                for (Count quorum : quorums.computeIfAbsent(
                        List.of(form.counting(), view.space), any -> quorums(form.counting(), view.space))) {
                    if (goesOn() && quorum.holders(view) == 0) {
                        extend(quorum, chosen, 0, allowed);
                    }
                }
            }
            effort.accept(tests / TESTS_PER_UNIT);
        }

        private boolean goesOn() {
            return clauses < MOST_CLAUSES && tests++ < MOST_TESTS;
        }

        private void extend(@Nullable Count quorum, int[] chosen, int count, long[] allowed) {
            long[] next = null;
            for (int i = 0; i < objections.size(); i++, tests++) {
                Objection objection = objections.get(i);
                if (objection.isMet(chosen, count) || (quorum != null && quorum.holders(objection.view) != 0)) {
                    continue;
                }
                next = next == null ? Arrays.copyOf(allowed, allowed.length) : next;
                if (count == chosen.length || !intersect(next, objection.meeting)) {
                    return;
                }
                // only the last literal has to meet all that are left
                if (count < chosen.length - 1) {
                    break;
                }
            }
            if (next == null) {
                int[] literals = new int[count];
                Arrays.setAll(literals, i -> candidates[chosen[i]]);
                if (meetsObjection(new CandidateClause(
                        ConjectureFamily.SEPARATION, literals, quorum == null ? List.of() : List.of(quorum)))) {
                    extend(quorum, chosen, count, allowed);
                }
                return;
            }
            long[] untried = Arrays.copyOf(allowed, allowed.length);
            for (int word = 0; word < next.length; word++) {
                for (long bits = next[word]; bits != 0 && goesOn(); bits &= bits - 1) {
                    chosen[count] = word * Long.SIZE + Long.numberOfTrailingZeros(bits);
                    untried[word] &= ~Long.lowestOneBit(bits);
                    extend(quorum, chosen, count + 1, untried);
                }
            }
        }

        /** Tests a clause on all examples, and offers it if it passes. */
        private boolean meetsObjection(CandidateClause clause) {
            for (int i = 0; i < found.size(); i++, tests++) {
                if (found.get(i).subsumes(clause)) {
                    return false;
                }
            }
            Objection hardest = null;
            for (int i = 0, end = relevant.length, met = 0; i < end && met < OBJECTIONS; i++, tests++) {
                LiteralValuation example = relevant[i];
                int violators = clause.violators(example);
                if (violators == 0) {
                    continue;
                }
                if (met++ == 0) {
                    // a state that breaks one clause breaks many like it
                    end = Math.min(end, i + LOOK_AHEAD);
                    relevant[i] = relevant[i / 8];
                    relevant[i / 8] = example;
                }
                int q = Integer.lowestOneBit(violators);
                Objection objection = new Objection(example, candidates, it -> (example.masks[it] & q) != 0);
                tests += candidates.length / 4;
                hardest = hardest == null || objection.size < hardest.size ? objection : hardest;
            }
            if (hardest != null) {
                int at = 0;
                while (at < objections.size() && objections.get(at).size <= hardest.size) {
                    at++;
                }
                objections.add(at, hardest);
            } else if (offer.test(clause)) {
                found.add(clause);
                clauses++;
            }
            return hardest != null;
        }
    }

    /** Whether anything is left. */
    private static boolean intersect(long[] bits, long[] with) {
        long any = 0;
        for (int word = 0; word < bits.length; word++) {
            bits[word] &= with[word];
            any |= bits[word];
        }
        return any != 0;
    }
}
