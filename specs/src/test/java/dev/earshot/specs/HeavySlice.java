package dev.earshot.specs;

import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.PostDiscoveryFilter;

/** With {@code -Dheavy.slice=i/k}, keeps one of k parts of the heavy test methods, counted from 0, and all other tests. */
public final class HeavySlice implements PostDiscoveryFilter {
    private final int index;
    private final int count;

    /** For JUnit, which finds the filter as a service. */
    public HeavySlice() {
        this(System.getProperty("heavy.slice", "0/1"));
    }

    HeavySlice(String slice) {
        String[] parts = slice.matches("\\d{1,9}/\\d{1,9}") ? slice.split("/") : new String[] {"0", "0"};
        index = Integer.parseInt(parts[0]);
        count = Integer.parseInt(parts[1]);
        if (index >= count) {
            throw new IllegalArgumentException("heavy.slice is '" + slice + "'; write i/k with 0 <= i < k");
        }
    }

    @Override
    public FilterResult apply(TestDescriptor test) {
        return FilterResult.includedIf(!test.getTags().contains(TestTag.create("heavy"))
                || !(test.getSource().orElse(null) instanceof MethodSource method)
                || sliceOf(method) == index);
    }

    /** The methods of a class are dealt out in the order of their names, so the parts of a long test fall apart. */
    private int sliceOf(MethodSource method) {
        long before = Stream.of(method.getJavaMethod().getDeclaringClass().getDeclaredMethods())
                .filter(other -> !other.isSynthetic() && other.getName().compareTo(method.getMethodName()) < 0)
                .count();
        return Math.floorMod(method.getClassName().hashCode() + before, count);
    }
}
