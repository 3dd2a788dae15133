package dev.earshot.verifier.pipeline.derivation.search;

import dev.earshot.verifier.explore.search.HearingDemand;
import dev.earshot.verifier.explore.state.MaskSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The conditions that a good round can have, and which of them imply which. An implication is judged in small groups, so it
 * only guides the search: what is proved is the text of the conditions.
 *
 * <p>A condition is <em>closed</em> if it has every conjunct that it implies. "All hear the same set, and the coordinator
 * hears a majority" then also says that each hears a majority, and that a majority is heard by all.
 */
final class ConditionOrder {
    /** Code with more thresholds gets the first ones. */
    private static final int MOST_THRESHOLDS = 8;

    /** The counts, the largest first, and then the quorums. The search gives them up in this order. */
    private final List<Threshold> thresholds;

    private final List<GroupSize> sizes;
    private final boolean hasCoordinator;
    private final Map<RoundCondition, RoundCondition> closed = new HashMap<>();

    /** The order for all, a majority, some, the counts of the code that differ from these and can be met, and its quorums. */
    ConditionOrder(
            List<CountThreshold> guards, List<QuorumThreshold> quorums, List<GroupSize> sizes, boolean hasCoordinator) {
        this.sizes = sizes;
        this.hasCoordinator = hasCoordinator;
        Set<List<Integer>> known = new HashSet<>();
        Stream<CountThreshold> counts = Stream.concat(
                        Stream.of(CountThreshold.ALL, CountThreshold.MAJORITY, CountThreshold.SOME), guards.stream())
                .filter(it -> sum(it) > 0 && sizes.stream().allMatch(size -> it.least(size) <= size.n()))
                .filter(it -> known.add(values(it)))
                .limit(MOST_THRESHOLDS)
                .sorted(Comparator.comparingInt(it -> -sum(it)));
        this.thresholds = Stream.<Threshold>concat(counts, quorums.stream().limit(MOST_THRESHOLDS))
                .toList();
    }

    List<Threshold> thresholds() {
        return thresholds;
    }

    private List<Integer> values(CountThreshold threshold) {
        return sizes.stream().map(threshold::least).toList();
    }

    private int sum(CountThreshold threshold) {
        return sizes.stream().mapToInt(threshold::least).sum();
    }

    /** All thresholds, as bits. The lowest bit is that of "all". */
    int every() {
        return (1 << thresholds.size()) - 1;
    }

    /** What the processes get on a stable network, if the live ones meet these thresholds and include the coordinator. */
    RoundCondition stable(int met) {
        return closed(new RoundCondition(met, 0, 0, true, hasCoordinator));
    }

    /** What the text of a closed condition asks in one group. */
    HearingDemand demand(RoundCondition condition, GroupSize size) {
        RoundCondition stated = shortest(condition);
        return new HearingDemand(
                sets(stated.each(), size),
                sets(stated.coordinator(), size),
                sets(stated.kernel(), size),
                stated.isUniform(),
                stated.hearsCoordinator());
    }

    /** The thresholds that the bits stand for. */
    List<Threshold> among(int met) {
        return IntStream.range(0, thresholds.size())
                .filter(i -> (met >> i & 1) != 0)
                .mapToObj(thresholds::get)
                .toList();
    }

    private MaskSet sets(int met, GroupSize size) {
        return among(met).stream().map(it -> it.sets(size)).reduce(MaskSet.of(size.n(), any -> true), MaskSet::and);
    }

    /** A size that each set has which meets these thresholds. */
    private int least(int met, GroupSize size) {
        return among(met).stream().mapToInt(it -> it.least(size)).max().orElse(0);
    }

    /** A size from which on every set meets these thresholds. */
    int sufficient(int met, GroupSize size) {
        return among(met).stream().mapToInt(it -> it.sufficient(size)).max().orElse(0);
    }

    /** The thresholds that any so many processes meet. */
    private int metBy(int count, GroupSize size) {
        int met = 0;
        for (int i = 0; i < thresholds.size(); i++) {
            met |= count >= thresholds.get(i).sufficient(size) ? 1 << i : 0;
        }
        return met;
    }

    /** The condition with all that it implies. */
    RoundCondition closed(RoundCondition condition) {
        return closed.computeIfAbsent(condition, any -> {
            RoundCondition all =
                    new RoundCondition(every(), hasCoordinator ? every() : 0, every(), true, hasCoordinator);
            RoundCondition implied = all;
            for (GroupSize size : sizes) {
                implied = implied.without(all.without(impliedIn(size, condition)));
            }
            return implied;
        });
    }

    private RoundCondition impliedIn(GroupSize size, RoundCondition condition) {
        int kernel = Math.max(least(condition.kernel(), size), condition.hearsCoordinator() ? 1 : 0);
        int each = Math.max(least(condition.each(), size), kernel);
        int coordinator = Math.max(least(condition.coordinator(), size), each);
        // no size says that a set is a quorum, so the thresholds themselves are passed on too
        int ofEach = condition.each() | condition.kernel();
        int ofCoordinator = condition.coordinator() | ofEach;
        if (condition.isUniform() || each == size.n()) {
            int met = metBy(coordinator, size) | ofCoordinator;
            return new RoundCondition(met, met, met, true, condition.hearsCoordinator() || coordinator == size.n());
        }
        return new RoundCondition(
                metBy(each, size) | ofEach,
                metBy(coordinator, size) | ofCoordinator,
                metBy(kernel, size) | condition.kernel(),
                false,
                condition.hearsCoordinator());
    }

    /** What a condition can give up, in the order in which that is tried. What costs crashes comes first. */
    List<RoundCondition> concessions() {
        return Stream.of(
                        bits().map(bit -> new RoundCondition(bit, bit, bit, false, false)),
                        Stream.of(RoundCondition.UNIFORM),
                        bits().map(bit -> new RoundCondition(0, 0, bit, false, false)),
                        bits().map(bit -> new RoundCondition(bit, 0, bit, true, false)),
                        Stream.of(RoundCondition.HEARS_COORDINATOR))
                .flatMap(some -> some)
                .toList();
    }

    private Stream<Integer> bits() {
        return IntStream.range(0, thresholds.size()).mapToObj(i -> 1 << i);
    }

    /** The next weaker conditions below a closed one. Every weaker one is within one of them. */
    List<RoundCondition> below(RoundCondition condition) {
        List<RoundCondition> weaker = concessions().stream()
                .map(it -> closed(condition.without(it)))
                .filter(it -> !it.equals(condition))
                .distinct()
                .toList();
        return weaker.stream()
                .filter(one -> weaker.stream().noneMatch(other -> !one.equals(other) && one.isWithin(other)))
                .toList();
    }

    /** A closed condition without the conjuncts that the others imply. */
    RoundCondition shortest(RoundCondition condition) {
        List<Integer> ascending = bits().sorted(Comparator.reverseOrder()).toList();
        List<RoundCondition> conjuncts = new ArrayList<>();
        ascending.forEach(bit -> conjuncts.add(new RoundCondition(0, bit, 0, false, false)));
        ascending.forEach(bit -> conjuncts.add(new RoundCondition(0, 0, bit, false, false)));
        conjuncts.addAll(List.of(RoundCondition.UNIFORM, RoundCondition.HEARS_COORDINATOR));
        ascending.forEach(bit -> conjuncts.add(new RoundCondition(bit, 0, 0, false, false)));
        RoundCondition shortest = condition;
        for (RoundCondition conjunct : conjuncts) {
            if (closed(shortest.without(conjunct)).equals(condition)) {
                shortest = shortest.without(conjunct);
            }
        }
        return shortest;
    }
}
