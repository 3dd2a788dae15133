package dev.earshot.specs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;

class HeavySliceTest {
    private interface Parts {
        void first();

        void second();

        void third();
    }

    private static TestDescriptor method(String name, String tag) {
        return new AbstractTestDescriptor(
                UniqueId.forEngine(name), name, MethodSource.from(Parts.class.getName(), name)) {
            @Override
            public Type getType() {
                return Type.TEST;
            }

            @Override
            public Set<TestTag> getTags() {
                return Set.of(TestTag.create(tag));
            }
        };
    }

    private static List<Integer> slicesWith(String name, String tag) {
        return IntStream.range(0, 3)
                .filter(index ->
                        new HeavySlice(index + "/3").apply(method(name, tag)).included())
                .boxed()
                .toList();
    }

    @Test
    void each_part_of_a_heavy_test_is_in_a_slice_of_its_own() {
        assertThat(Stream.of("first", "second", "third").map(name -> slicesWith(name, "heavy")))
                .containsExactlyInAnyOrder(List.of(0), List.of(1), List.of(2));
    }

    @Test
    void any_other_test_is_in_all_slices() {
        assertThat(slicesWith("first", "catalogue")).containsExactly(0, 1, 2);
    }

    @Test
    void a_slice_that_would_hold_no_test_is_refused() {
        assertThatThrownBy(() -> new HeavySlice("7/7")).hasMessage("heavy.slice is '7/7'; write i/k with 0 <= i < k");
    }
}
