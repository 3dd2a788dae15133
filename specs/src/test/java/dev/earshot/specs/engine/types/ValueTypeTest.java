package dev.earshot.specs.engine.types;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.PidMap;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.slots.Slots;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ValueTypeTest {
    record Pair<A, B>(A first, B second) {}

    record Log<T>(T head, Log<T> tail) {}

    record Nest<T>(Optional<Nest<Pair<T, T>>> left, Optional<Nest<Optional<T>>> right, T leaf, Thread owner) {}

    @SuppressWarnings("UnusedTypeParameter")
    record Tagged<T>(int number) {}

    record Node(Tagged<Node> id) {}

    record Inner(Pair<Integer, Integer> pair) {}

    sealed interface Reply<T> {}

    sealed interface Early<T> extends Reply<T> {}

    sealed interface Late<T> extends Reply<T> {}

    record Both<U>(U value) implements Early<U>, Late<U> {}

    record Wrapped<U>(U value) implements Late<Optional<U>> {}

    enum Sign implements Early<Void> {
        PLUS {},
        MINUS
    }

    record Span(int low, int high) {
        Span {
            if (low < 0) {
                throw new IllegalArgumentException("negative");
            }
            high = Math.max(low, high);
        }

        @Override
        public int low() {
            return -1;
        }
    }

    @SuppressWarnings("rawtypes")
    record Samples(
            Log<Integer> log,
            Nest<Integer> nest,
            Node phantom,
            Pair<Inner, Pair<Pair<Inner, Inner>, Inner>> pairs,
            Reply<Optional<Long>> reply,
            Slots<Boolean> slots,
            Optional<? extends Sign> wildcard,
            Pair raw,
            PidMap<Pair<Integer, Optional<Thread[]>>> array) {}

    abstract static class Base<T, U> extends RoundProcess<Optional<T>, U> {
        abstract class Says<M> extends Round<Pair<M, T>> {}

        abstract class SaysOutput extends Says<List<U>> {}
    }

    abstract static class Derived<V> extends Base<Pair<V, V>, Long> {}

    private static ValueType sample(String name) {
        return ValueType.of(Samples.class).components().stream()
                .filter(component -> component.name().equals(name))
                .findFirst()
                .orElseThrow()
                .type();
    }

    private static String brief(Object types) {
        return types.toString().replaceAll("[\\w.]+[.$]", "");
    }

    @Test
    void arguments_are_resolved_through_superclasses_of_processes_and_rounds() {
        TypeResolver open = TypeResolver.of(Derived.class);

        assertThat(brief(open.input())).isEqualTo("Optional<Pair<V, V>>");
        assertThat(open.output().kind()).isEqualTo(ValueKind.LONG);
        assertThat(brief(TypeResolver.of(Derived.class, String.class).message(Base.SaysOutput.class)))
                .isEqualTo("Pair<List<Long>, Pair<String, String>>");
    }

    @Test
    void alternatives_get_their_arguments_through_nested_sealed_types_and_count_once() {
        assertThat(brief(sample("reply").alternatives())).isEqualTo("[Both<Optional<Long>>, Sign, Wrapped<Long>]");
        assertThat(brief(sample("slots").alternatives())).isEqualTo("[Two<Boolean>, Three<Boolean>, Four<Boolean>]");
    }

    @Test
    void a_wildcard_is_its_bound_and_a_raw_type_has_open_variables() {
        assertThat(sample("wildcard").content().constants()).containsExactly(Sign.PLUS, Sign.MINUS);
        assertThat(sample("raw").isRaw()).isTrue();
        assertThat(sample("raw").components().get(0).type().kind()).isEqualTo(ValueKind.VARIABLE);
        assertThat(sample("pairs").isRaw()).isFalse();
    }

    @Test
    void the_class_of_a_constant_with_a_body_is_an_enum() {
        Object value = Sign.PLUS;

        assertThat(ValueType.of(value.getClass()).constants()).containsExactly(Sign.PLUS, Sign.MINUS);
    }

    @Test
    void recursion_is_found_with_its_path() {
        assertThat(TypePath.of(sample("log")).recursion().map(TypePath::path)).contains("Log.tail");
        assertThat(TypePath.of(sample("nest")).recursion().map(TypePath::path)).contains("Nest.left");
    }

    @Test
    void a_class_that_occurs_in_its_own_arguments_is_not_recursive() {
        assertThat(TypePath.of(sample("pairs")).recursion()).isEmpty();
        assertThat(TypePath.of(sample("phantom")).recursion()).isEmpty();
    }

    @Test
    void an_unknown_type_is_found_with_its_path() {
        TypePath found = TypePath.of(sample("array"))
                .first(type -> type.kind() == ValueKind.OTHER)
                .orElseThrow();

        assertThat(found.type() + found.where()).isEqualTo("java.lang.Thread (at Pair.second)");
    }

    @Test
    void searches_end_on_recursive_and_expanding_types() {
        assertThat(TypePath.of(sample("log")).first(type -> false)).isEmpty();
        assertThat(TypePath.of(sample("nest")).first(type -> false).map(TypePath::expands))
                .contains(true);
        assertThat(TypePath.of(sample("nest")).firstNamed(type -> false)).isEmpty();
        assertThat(TypePath.of(sample("nest"))
                        .firstNamed(type -> type.kind() == ValueKind.OTHER)
                        .map(TypePath::path))
                .contains("Nest.owner");
    }

    @Test
    void records_are_read_by_their_fields_and_made_by_their_constructors() throws RecordReflection.Rejected {
        RecordReflection spans = RecordReflection.of(Span.class);

        assertThat(spans.parts(spans.make(new Object[] {2, 1}))).containsExactly(2, 2);
        assertThatThrownBy(() -> spans.makeExactly(new Object[] {2, 1}, (held, given) -> !Objects.equals(held, given)))
                .hasMessage("the constructor of Span changes the high that it is given");
        assertThatThrownBy(() -> spans.make(new Object[] {-1, 1})).hasRootCauseMessage("negative");
    }
}
