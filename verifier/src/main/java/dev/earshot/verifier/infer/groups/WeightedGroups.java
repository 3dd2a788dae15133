package dev.earshot.verifier.infer.groups;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Chooses the weights with which three processes show what fractions of n allow only in large groups. A lemma that says
 * too much fails where a quorum lacks a process or misses another threshold, or where two quorums have different most
 * frequent values. One that says too little fails where two
 * quorums are disjoint, or where one is outvoted in another. Each {@link Trait} that the usual groups lack gets a group.
 *
 * <p>For example, quorums of more than 3n/4 and n/2 have the weights 1, 2 and 2.
 */
public final class WeightedGroups {
    /** The largest sum of weights. */
    private static final int LARGEST = 100;

    private static final int MOST_GROUPS = 4;

    /** What two quorums may do. */
    private enum Trait {
        LACKS_A_PROCESS,
        MISSES_THE_OTHER_THRESHOLD,
        IS_DISJOINT,
        IS_OUTVOTED,
        HAS_ANOTHER_PLURALITY
    }

    private final List<Term> fractions;

    /** By the number of processes, the least count that reaches each threshold. */
    private final Map<Integer, int[]> leastCounts = new HashMap<>();

    private WeightedGroups(List<Term> fractions) {
        this.fractions = fractions;
    }

    /**
     * The groups with the traits that the usual ones lack, the most telling first. There are none if a threshold depends
     * on more than n.
     */
    public static List<SmallGroup> besides(List<SmallGroup> usual, List<Term> thresholds) {
        List<Term> fractions = thresholds.stream()
                .filter(it -> !it.equals(Thresholds.SOME) && !it.equals(Thresholds.ALL))
                .toList();
        boolean areOfN = fractions.stream().allMatch(it -> Set.of(Function.N).containsAll(Rewriting.functions(it)));
        return fractions.isEmpty() || !areOfN ? List.of() : new WeightedGroups(fractions).besides(usual);
    }

    private List<SmallGroup> besides(List<SmallGroup> usual) {
        Map<SmallGroup, BitSet> offered = new LinkedHashMap<>();
        candidates().forEach(group -> offered.put(group, traits(group)));
        usual.stream().map(this::traits).forEach(shown -> offered.values().forEach(it -> it.andNot(shown)));
        List<SmallGroup> chosen = new ArrayList<>();
        while (chosen.size() < MOST_GROUPS && offered.values().stream().anyMatch(it -> !it.isEmpty())) {
            // of equally good groups, max takes the first, which is the smallest
            SmallGroup best = Collections.max(
                    offered.keySet(),
                    Comparator.comparingInt(
                            it -> offered.getOrDefault(it, new BitSet()).cardinality()));
            BitSet shown = offered.remove(best);
            offered.values().forEach(it -> it.andNot(shown));
            chosen.add(best);
        }
        return chosen;
    }

    /** For each way in which blocks can form quorums and outweigh each other, the lightest group. */
    private List<SmallGroup> candidates() {
        List<SmallGroup> groups = new ArrayList<>();
        Set<Long> seen = new HashSet<>();
        for (int n = SmallGroup.BLOCKS + 1; n <= LARGEST; n++) {
            int[] least = leastCounts(n);
            for (int a = 1; 3 * a <= n; a++) {
                for (int b = a; a + 2 * b <= n; b++) {
                    int c = n - a - b;
                    long shape = 4L * (Integer.signum(c - a - b) + 1) + (a == b ? 2 : 0) + (b == c ? 1 : 0);
                    for (int count : least) {
                        int missed = 0;
                        for (int weight : new int[] {a, b, c, a + b, a + c, b + c}) {
                            missed += weight < count ? 1 : 0;
                        }
                        shape = 7 * shape + missed;
                    }
                    if (seen.add(shape)) {
                        groups.add(new SmallGroup(List.of(a, b, c)));
                    }
                }
            }
        }
        return groups;
    }

    private int[] leastCounts(int n) {
        return leastCounts.computeIfAbsent(n, any -> {
            Structure group = Structure.of(n).build();
            return fractions.stream().mapToInt(it -> leastCount(it, group)).toArray();
        });
    }

    /** By bisection; n + 1 if no count reaches the threshold. */
    private static int leastCount(Term threshold, Structure group) {
        int least = 0;
        for (int most = group.n() + 1; least < most; ) {
            int count = (least + most) / 2;
            if (Evaluator.holds(Thresholds.reachedAt(threshold, Terms.integer(count)), group)) {
                most = count;
            } else {
                least = count + 1;
            }
        }
        return least;
    }

    /** For each trait and pair of thresholds, whether some quorums of the group have it. */
    private BitSet traits(SmallGroup group) {
        int everyone = (1 << group.size()) - 1;
        int[] weight = IntStream.rangeClosed(0, everyone)
                .map(set -> IntStream.range(0, group.size())
                        .map(i -> ((set >> i) & 1) * group.weights().get(i))
                        .sum())
                .toArray();
        int[] least = leastCounts(weight[everyone]);
        BitSet traits = new BitSet();
        for (int pair = 0; pair < least.length * least.length; pair++) {
            int other = least[pair % least.length];
            for (int set = 0; set <= everyone; set++) {
                for (Trait trait : weight[set] < least[pair / least.length] ? new Trait[0] : Trait.values()) {
                    int outside = weight[everyone & ~set];
                    boolean has = switch (trait) {
                        case LACKS_A_PROCESS -> set != everyone;
                        case MISSES_THE_OTHER_THRESHOLD -> weight[set] < other;
                        case IS_DISJOINT -> outside >= other;
                        case IS_OUTVOTED -> isOutvoted(set, other, weight);
                        case HAS_ANOTHER_PLURALITY ->
                            pair / least.length == pair % least.length && hasAnotherPlurality(set, other, weight);
                    };
                    if (has) {
                        traits.set(pair * Trait.values().length + trait.ordinal());
                    }
                }
            }
        }
        return traits;
    }

    /** Whether some processes have more than half of this mailbox, and are outvoted in another that reaches the count. */
    private static boolean hasAnotherPlurality(int heard, int least, int[] weight) {
        return IntStream.range(0, weight.length)
                .anyMatch(set -> weight[heard & set] > weight[heard & ~set] && isOutvoted(set, least, weight));
    }

    /** Whether the set has at most half of some mailbox that reaches a count. */
    private static boolean isOutvoted(int set, int least, int[] weight) {
        for (int heard = 0; heard < weight.length; heard++) {
            if (weight[heard] >= least && weight[heard & ~set] >= weight[heard & set]) {
                return true;
            }
        }
        return false;
    }
}
