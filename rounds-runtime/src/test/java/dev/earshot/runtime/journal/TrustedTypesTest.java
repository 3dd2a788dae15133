package dev.earshot.runtime.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.engine.types.ValueType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class TrustedTypesTest {
    record Empty() {}

    record Entry(long ballot, String name, List<Empty> marks) {}

    record Open<V>(V value) {}

    record Bumped(int count) {
        Bumped {
            count++;
        }
    }

    record Stamped(long time) {
        Stamped(long time) {
            this.time = System.nanoTime();
        }
    }

    record Swapped(int left, int right) {
        Swapped(int left, int right) {
            this.right = left;
            this.left = right;
        }
    }

    record Crossed(int left, int right) {
        Crossed(int left, int right) {
            this.left = right;
            this.right = left;
        }
    }

    record Holder(Optional<Bumped> held) {}

    @Test
    void a_type_is_trusted_only_if_no_code_and_no_cast_can_come_between_a_value_and_its_bytes() {
        Stream<Class<?>> types = Stream.of(
                Integer.class,
                Empty.class,
                Entry.class,
                Open.class,
                Bumped.class,
                Stamped.class,
                Swapped.class,
                Crossed.class,
                Holder.class);

        assertThat(types.filter(type -> TrustedTypes.includes(ValueType.of(type)))
                        .map(Class::getSimpleName))
                .containsExactly("Integer", "Empty", "Entry");
    }
}
