package dev.earshot.runtime.wire;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.specs.api.Internal;
import java.util.Collections;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The instances of each group in which an earlier incarnation may have voted. Any superset of them is safe, so a set
 * with too many runs closes gaps.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class InstanceBar {
    /** The bound on the runs of one group. It is above the number of gaps that a member keeps free. */
    public static final int MOST_RUNS = 8192;

    /** What was demanded without the pages that name its groups. */
    private final InstanceSet everywhere = new InstanceSet();

    private final SortedMap<Integer, InstanceSet> byGroup = new TreeMap<>();

    /** Bars these numbers in all groups. */
    public void addEverywhere(InstanceSet instances) {
        everywhere.addAll(instances);
    }

    /** Bars these instances of one group. */
    public void add(int group, InstanceSet instances) {
        if (instances.runs() > 0) {
            InstanceSet set = byGroup.computeIfAbsent(group, any -> InstanceSet.exact());
            set.addAll(instances);
            set.coarsen(MOST_RUNS);
        }
    }

    /** Adds those instances of the other bar that have one of these numbers. */
    void addWithin(InstanceBar other, InstanceSet numbers) {
        addEverywhere(other.everywhere.and(numbers));
        other.byGroup.forEach((group, instances) -> add(group, instances.and(numbers)));
    }

    /** The numbers that are barred in all groups. */
    public InstanceSet everywhere() {
        return everywhere.copy();
    }

    /** The groups that have barred instances of their own, ascending. */
    public Set<Integer> groups() {
        return Collections.unmodifiableSet(byGroup.keySet());
    }

    /** An exact set of the barred instances of a group. */
    public InstanceSet of(int group) {
        InstanceSet all = InstanceSet.exact();
        all.addAll(byGroup.getOrDefault(group, everywhere));
        all.addAll(everywhere);
        return all;
    }

    /** An exact set of the numbers that are barred in some group. */
    public InstanceSet numbers() {
        InstanceSet all = of(0);
        byGroup.values().forEach(all::addAll);
        return all;
    }

    /** Whether it says no more than that these numbers are barred in each of so many groups. */
    boolean isUniformly(InstanceSet numbers, int groups) {
        return (groups == 1 || byGroup.isEmpty()) && of(0).equals(numbers);
    }

    void write(ByteWriter out) {
        everywhere.write(out);
        out.writeNumber(byGroup.size());
        byGroup.forEach((group, instances) -> {
            out.writeNumber(group);
            instances.write(out);
        });
    }

    /**
     * Reads the bar of a member with so many groups.
     *
     * @throws MalformedException if it is none
     */
    public static InstanceBar read(ByteReader in, int groups) {
        InstanceBar bar = new InstanceBar();
        bar.addEverywhere(InstanceSet.read(in));
        for (int left = in.readLength(); left > 0; left--) {
            bar.add((int) in.readNumber(0, groups - 1), InstanceSet.read(in, InstanceSet.exact()));
        }
        return bar;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof InstanceBar bar && everywhere.equals(bar.everywhere) && byGroup.equals(bar.byGroup);
    }

    @Override
    public int hashCode() {
        return 31 * everywhere.hashCode() + byGroup.hashCode();
    }
}
