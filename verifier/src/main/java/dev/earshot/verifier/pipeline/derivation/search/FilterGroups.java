package dev.earshot.verifier.pipeline.derivation.search;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.explore.search.GoodRoundGroup;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * The small groups in which candidates for good rounds are tried.
 *
 * @param <P> the process
 */
final class FilterGroups<P extends RoundProcess<?, ?>> {
    /** Every size from 2 up to this one has a group. */
    private static final int USUAL = 4;

    /** The largest group that is searched to tell two thresholds apart. */
    static final int LARGEST = 7;

    /** Up to this size a search tries two input values. Three are needed to split a larger group three ways. */
    private static final int LARGEST_WITH_TWO_VALUES = 3;

    /** A group, and its size. */
    record Member<P extends RoundProcess<?, ?>>(GroupSize size, GoodRoundGroup<P> group) {}

    private final BiFunction<GroupSize, Integer, GoodRoundGroup<P>> maker;
    private final List<Member<P>> members = new ArrayList<>();

    /**
     * For each usual size the parameters with the lowest thresholds, and the smallest groups that tell thresholds apart.
     *
     * @param maker makes a group with so many input values
     */
    FilterGroups(List<GroupSize> sizes, ConditionOrder order, BiFunction<GroupSize, Integer, GoodRoundGroup<P>> maker) {
        this.maker = maker;
        List<GroupSize> ascending = sizes.stream()
                .filter(size -> size.n() >= 2 && size.n() <= LARGEST)
                .sorted(Comparator.comparingInt(GroupSize::n)
                        .thenComparingInt(size -> order.thresholds().stream()
                                .mapToInt(it -> it.least(size))
                                .sum()))
                .toList();
        Set<GroupSize> chosen = new HashSet<>();
        for (GroupSize size : ascending) {
            if ((size.n() <= USUAL || chosen.isEmpty()) && chosen.stream().noneMatch(it -> it.n() == size.n())) {
                chosen.add(size);
            }
        }
        for (Threshold larger : order.thresholds()) {
            for (Threshold smaller : order.thresholds()) {
                Predicate<GroupSize> areApart = size -> larger.least(size) > smaller.least(size);
                // where the larger one asks for all, it cannot be told from that
                Predicate<GroupSize> leaveChoice =
                        areApart.and(size -> larger.equals(CountThreshold.ALL) || larger.least(size) < size.n());
                for (Predicate<GroupSize> wanted : List.of(leaveChoice, areApart)) {
                    if (chosen.stream().noneMatch(wanted)) {
                        ascending.stream().filter(wanted).findFirst().ifPresent(chosen::add);
                    }
                }
            }
        }
        ascending.stream()
                .filter(chosen::contains)
                .forEach(size -> add(size, size.n() <= LARGEST_WITH_TWO_VALUES ? 2 : 3));
    }

    private Member<P> add(GroupSize size, int values) {
        Member<P> member = new Member<>(size, maker.apply(size, values));
        members.add(member);
        return member;
    }

    /** In the order in which they are tried. */
    List<Member<P>> all() {
        return members;
    }

    /** Adds a group that also starts where the heard-of sets of this run lead, unless it is too large. */
    void addFor(Schedule run) {
        if (run.n() <= LARGEST) {
            add(new GroupSize(run.n(), run.parameters()), 3).group().follow(run);
        }
    }
}
