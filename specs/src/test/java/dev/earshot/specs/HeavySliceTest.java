package dev.earshot.specs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.MethodSource;

class HeavySliceTest {
    private static TestDescriptor method(String name, String tag) {
        return new AbstractTestDescriptor(UniqueId.forEngine(name), name, MethodSource.from("SomeTest", name)) {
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

    private static long slicesWith(TestDescriptor test) {
        return IntStream.range(0, 7)
                .filter(index -> new HeavySlice(index + "/7").apply(test).included())
                .count();
    }

    @Test
    void a_heavy_test_is_in_one_slice_and_any_other_test_in_all() {
        for (int number = 0; number < 50; number++) {
            assertThat(slicesWith(method("test_" + number, "heavy"))).isEqualTo(1);
            assertThat(slicesWith(method("test_" + number, "catalogue"))).isEqualTo(7);
        }
    }

    @Test
    void a_slice_that_would_hold_no_test_is_refused() {
        assertThatThrownBy(() -> new HeavySlice("7/7")).hasMessage("heavy.slice is '7/7'; write i/k with 0 <= i < k");
    }
}
