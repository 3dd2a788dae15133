package dev.earshot.specs.lockstep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.values.Mutability;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ContentTest {
    /** Says that all of them are equal. */
    record Vague(int order, Object value) {
        @Override
        public boolean equals(Object other) {
            return other instanceof Vague;
        }

        @Override
        public int hashCode() {
            return 1;
        }
    }

    /** Is equal to itself only. */
    static final class Itself {
        final int value = 1;
    }

    static final class Changing {
        int value;

        @Override
        public boolean equals(Object other) {
            return other instanceof Changing;
        }

        @Override
        public int hashCode() {
            return 1;
        }
    }

    @Test
    void different_values_have_different_keys_and_the_same_have_the_same() {
        List<Object> different = Arrays.asList(
                null,
                1,
                1L,
                (short) 1,
                (byte) 1,
                'a',
                "a",
                true,
                0.0,
                -0.0,
                0.0f,
                Double.NaN,
                Double.longBitsToDouble(0x7ff8000000000001L),
                new BigDecimal("1.0"),
                new BigDecimal("1.00"),
                Pid.of(1),
                PidSet.of(Pid.of(1)),
                Optional.empty(),
                Optional.of(1),
                Optional.of(Optional.empty()),
                new Vague(0, 1),
                new Vague(0, 2),
                new Vague(0, 1L),
                new Vague(0, null),
                new Vague(0, new Vague(0, 1)),
                List.of(1, 2),
                List.of(2, 1));

        for (int i = 0; i < different.size(); i++) {
            for (int j = 0; j < different.size(); j++) {
                assertThat(Content.same(different.get(i), different.get(j)))
                        .as("%s and %s", different.get(i), different.get(j))
                        .isEqualTo(i == j);
            }
        }
        assertThat(Content.same(new Vague(3, Optional.of(-0.0)), new Vague(3, Optional.of(-0.0))))
                .isTrue();
        assertThat(Content.keys(new Object[] {1, "a"})).isEqualTo(Content.keys(new Object[] {1, "a"}));
    }

    /** Holds more than its own fields. */
    static final class Numbers extends HashSet<Integer> {
        private static final long serialVersionUID = 1L;

        Numbers(int... numbers) {
            Arrays.stream(numbers).forEach(this::add);
        }
    }

    /** Never changes, and has no equals of its own. */
    static final class Token {
        final int value;

        Token(int value) {
            this.value = value;
        }
    }

    @Test
    void values_differ_as_far_as_that_can_be_told_and_never_by_who_they_are() {
        assertThat(Content.differ(new Vague(0, 1), new Vague(0, 2))).isTrue();
        assertThat(Content.differ(Optional.of(new Vague(0, 1)), Optional.of(new Vague(0, 2))))
                .isTrue();
        assertThat(Content.differ(List.of(1, 0.0), List.of(1, -0.0))).isTrue();
        assertThat(Content.differ(List.of(1), List.of(1, 2))).isTrue();
        assertThat(Content.differ(null, 1)).isTrue();
        assertThat(Content.differ(1, 1L)).isTrue();
        assertThat(Content.differ(new int[] {1}, new int[] {2})).isTrue();
        assertThat(Content.differ(Set.of(1), Set.of(2))).isTrue();
        assertThat(Content.differ(new Numbers(1), new Numbers(2))).isTrue();

        assertThat(Content.differ(new Token(1), new Token(2))).isTrue();

        assertThat(Content.differ(null, null)).isFalse();
        assertThat(Content.differ(new Token(1), new Token(1))).isFalse();
        assertThat(Content.differ(new Vague(0, 1), new Vague(0, 1))).isFalse();
        assertThat(Content.differ(List.of(1, 2), new ArrayList<>(List.of(1, 2))))
                .isFalse();
        assertThat(Content.differ(List.of(new int[] {1}), List.of(new int[] {1})))
                .isFalse();
        assertThat(Content.differ(new Object[] {"a"}, new Object[] {"a"})).isFalse();
        assertThat(Content.differ(Set.of(1, 2), Set.of(2, 1))).isFalse();
        assertThat(Content.differ(new Itself(), new Itself()))
                .as("it is not known")
                .isFalse();
    }

    @Test
    void what_may_change_is_found_wherever_it_is() {
        int[] array = {1};
        for (Object fixed : Arrays.asList(
                null,
                1,
                "a",
                new Token(1),
                new Vague(1, List.of(1)),
                Optional.of(0.5),
                Set.of(1, 2),
                Map.of(1, Set.of("a")),
                new UUID(1, 2),
                Instant.EPOCH,
                Duration.ZERO,
                LocalDate.EPOCH,
                URI.create("a:b"))) {
            assertThat(Mutability.changeablePart(fixed)).as("%s", fixed).isNull();
        }
        for (Object open : List.of(
                array,
                List.of(1, array),
                Optional.of(array),
                new Vague(1, Optional.of(array)),
                Set.of(array),
                Map.of(1, List.of(array)),
                Map.of(array, 1, 2, 3))) {
            assertThat(Mutability.changeablePart(open)).as("%s", open).isSameAs(array);
        }
        assertThat(Mutability.changeablePart(new Ring())).as("leads to itself").isNull();
    }

    @Test
    void what_is_not_known_to_be_immutable_is_refused() {
        assertThatThrownBy(() -> Content.key(new Numbers(1)))
                .hasMessageContaining("Numbers in a state or a message is not known to be immutable");

        assertThatThrownBy(() -> Content.key(new Itself())).hasMessageContaining("does not override equals");

        assertThatThrownBy(() -> Content.key(Optional.of(List.of(new StringBuilder()))))
                .hasMessageContaining("a value of java.lang.StringBuilder");
        assertThatThrownBy(() -> Content.key(Counter.ONLY))
                .isInstanceOf(ProtocolException.class)
                .hasMessage("a value of " + Counter.class.getName()
                        + " in a state or a message has a field that is not final, so states cannot be"
                        + " compared by value; use primitives, boxed numbers, enums, strings, Pid, PidSet,"
                        + " Optional, and records, arrays and collections of these");
    }

    @Test
    void the_key_of_a_mutable_value_is_of_its_content_at_that_time() {
        Changing[] value = {new Changing()};
        Object before = Content.key(value);

        value[0].value++;

        assertThat(before)
                .isEqualTo(Content.key(new Changing[] {new Changing()}))
                .isNotEqualTo(Content.key(value));
    }

    enum Counter {
        ONLY;

        int count;
    }

    /** Leads to itself. */
    static final class Ring {
        final Ring next = this;

        @Override
        public boolean equals(Object other) {
            return other instanceof Ring;
        }

        @Override
        public int hashCode() {
            return 1;
        }
    }

    @Test
    void an_object_that_leads_to_itself_has_no_end() {
        assertThatThrownBy(() -> Content.key(new Ring()))
                .isInstanceOf(ProtocolException.class)
                .hasMessageContaining("is nested deeper than 256, perhaps in itself");
        assertThat(Content.differ(new Ring(), new Ring())).isFalse();
    }

    record Pair(Object left, Object right) {}

    private static Object doubled(int times) {
        Object value = 1;
        for (int i = 0; i < times; i++) {
            value = new Pair(value, value);
        }
        return value;
    }

    @Test
    void a_value_whose_parts_share_parts_again_and_again_is_refused_and_not_gone_through() {
        assertThat(Content.key(doubled(10))).isEqualTo(Content.key(doubled(10)));
        assertThatThrownBy(() -> Content.key(doubled(60)))
                .isInstanceOf(ProtocolException.class)
                .hasMessageContaining("is one of more than 100000 in one value, perhaps the same again and again");
        assertThat(Content.differ(doubled(60), doubled(60))).isFalse();
        assertThat(Content.differ(doubled(60), doubled(59))).isTrue();
        assertThat(Content.differ(doubled(10), doubled(9))).isTrue();
    }

    @Test
    void lists_that_cannot_change_are_told_apart_by_what_they_hold_and_what_they_may_be_asked() {
        List<List<Integer>> lists = List.of(
                List.of(), List.of(1), List.of(1, 2, 3), List.of(1, 2, 3, 4).subList(0, 3), Collections.nCopies(2, 1));

        for (List<Integer> list : lists) {
            assertThat(Content.same(list, List.copyOf(list))).isEqualTo(!list.equals(List.of(1, 1)));
            assertThat(Content.key(list)).isEqualTo(Content.key(list));
        }
        assertThat(Content.same(List.of(1, 2, 3), Stream.of(1, 2, 3).toList()))
                .as("only one of them can be asked whether it contains null")
                .isFalse();
    }
}
