package dev.earshot.specs.engine.values;

import dev.earshot.specs.engine.types.ValueKind;
import dev.earshot.specs.engine.types.ValueType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The small values of a collection, map or array type. */
public final class SmallContainerEnumerator {
    /** Of so few elements, all subsets are taken. Any other container has at most two elements. */
    public static final int FEW = 6;

    private SmallContainerEnumerator() {}

    /** An upper bound of their number, given the domains of the elements, or of the keys and of the values. */
    public static double count(List<List<Object>> domains) {
        double entries = domains.stream().mapToDouble(List::size).reduce(1, (a, b) -> a * b);
        return Math.max(1 << FEW, 1 + entries + entries * entries);
    }

    /** The values, each once: first those with one element, and the empty one last. */
    public static List<Object> of(ValueType type, List<List<Object>> domains) {
        List<List<Object>> entries = domains.get(0).stream()
                .flatMap(key -> domains.size() == 1
                        ? Stream.of(List.of(key))
                        : domains.get(1).stream().map(value -> List.of(key, value)))
                .toList();
        int most = type.kind() == ValueKind.SET && entries.size() <= FEW && type.raw() != LinkedHashSet.class ? FEW : 2;
        Set<Object> met = new TreeSet<>(ContentOrder::compare);
        List<Object> values = new ArrayList<>();
        Object empty = CompositeValues.make(type, new Object[0]);
        List<Object> smaller = List.of(empty);
        for (int size = 1; size <= most; size++) {
            List<Object> larger = new ArrayList<>();
            for (Object start : smaller) {
                for (List<Object> entry : entries) {
                    Object value = CompositeValues.make(
                            type,
                            Stream.concat(Arrays.stream(CompositeValues.of(start)), entry.stream())
                                    .map(ValueCopier::copyOf)
                                    .toArray());
                    if (met.add(value)) {
                        larger.add(value);
                    }
                }
            }
            values.addAll(larger);
            smaller = larger;
        }
        values.add(empty);
        return values;
    }
}
