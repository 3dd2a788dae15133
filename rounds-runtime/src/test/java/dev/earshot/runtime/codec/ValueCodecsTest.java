package dev.earshot.runtime.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.slots.Slots;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ValueCodecsTest {
    record Stack<T>(T top, Optional<Stack<T>> below) {}

    record Nest<T>(Optional<Nest<Slots.Two<T>>> rest) {}

    record Stacked(Stack<Short> stack) {}

    record Nested(Nest<Integer> nest) {}

    record Owned(Slots.Two<Optional<Thread>> owners) {}

    @Test
    void a_generic_type_that_holds_itself_is_written_and_read() {
        Codec<Stacked> codec = Codec.of(Stacked.class);
        Stacked value = new Stacked(new Stack<>((short) 1, Optional.of(new Stack<>((short) -1, Optional.empty()))));

        assertThat(codec.bytes(value)).containsExactly(2, 1, 1, 0);
        assertThat(codec.read(new ByteReader(codec.bytes(value)))).isEqualTo(value);
    }

    @Test
    void a_type_that_expands_or_is_unknown_is_refused_with_its_path() {
        assertThatThrownBy(() -> Codec.of(Nested.class))
                .isInstanceOf(ProtocolException.class)
                .hasMessageContaining("Nest (at Nested.nest, Nest.rest) cannot be written as bytes");
        assertThatThrownBy(() -> Codec.of(Owned.class))
                .isInstanceOf(ProtocolException.class)
                .hasMessageStartingWith("values of java.lang.Thread (at Owned.owners, Two.first) cannot be written");
    }
}
