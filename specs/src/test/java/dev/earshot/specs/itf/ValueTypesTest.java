package dev.earshot.specs.itf;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.types.TypeResolver;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.engine.values.ComparatorRegistry;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Domains;
import dev.earshot.specs.lockstep.Inputs;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.specs.slots.Slots;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Values of unusual types are made up, written and read again. */
class ValueTypesTest {
    sealed interface Vote<T> {}

    sealed interface Cast<T> extends Vote<T> {}

    sealed interface Withheld<T> extends Vote<T> {}

    record None<T>() implements Withheld<T> {}

    record Some<T>(T value) implements Cast<T> {}

    enum Late implements Cast<Void> {
        LATE {}
    }

    enum Lost implements Vote<Void> {
        LOST
    }

    enum Never {}

    record Numbers(short s, byte b, BigInteger big, Optional<Never> never) {}

    record Positive(int value) {
        Positive {
            if (value <= 0) {
                throw new IllegalArgumentException("not positive");
            }
        }
    }

    record Next(int value) {
        Next {
            value++;
        }
    }

    record Nest<T>(T value, Optional<Nest<Slots.Two<T>>> rest) {}

    /** Sends its input, and notes whether it hears another. */
    abstract static class Telling<I> extends RoundProcess<I, I> {
        Optional<I> x = Optional.empty();
        boolean other;

        @Override
        protected void init(I input) {
            x = Optional.of(input);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Tell());
        }

        @Override
        protected Optional<I> output() {
            return x;
        }

        final class Tell extends Round<I> {
            @Override
            public void send(Outbox<I> out) {
                out.broadcast(x.orElseThrow());
            }

            @Override
            public void update(Mailbox<I> in) {
                other = in.exists(each -> !x.equals(Optional.of(each)));
            }
        }
    }

    static final class Votes extends Telling<Vote<Slots<Boolean>>> {}

    static final class Counts extends Telling<Numbers> {}

    static final class Shorts extends Telling<Short> {}

    static final class Positives extends Telling<Positive> {}

    static final class Wide extends Telling<Slots.Four<Slots.Four<Slots.Two<Integer>>>> {}

    static final class Nests extends Telling<Nest<Boolean>> {}

    static final class Maps extends RoundProcess<Boolean, Boolean> {
        boolean misled;

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Show());
        }

        @Override
        protected Optional<Boolean> output() {
            return Optional.empty();
        }

        final class Show extends Round<PidMap<Boolean>> {
            @Override
            public void send(Outbox<PidMap<Boolean>> out) {
                out.broadcast(PidMap.of(n(), q -> false));
            }

            @Override
            public void update(Mailbox<PidMap<Boolean>> in) {
                misled = in.exists(map -> map.values().contains(true));
            }
        }
    }

    private static <P extends RoundProcess<?, ?>> Protocol<P> protocol(Supplier<P> maker) {
        return Protocol.of(maker, spec -> {});
    }

    private static Object reread(Object value, ValueType type) {
        return new Decoding(new Expect("a value"), 2, ComparatorRegistry.STANDARD, Decoding.class.getClassLoader())
                .value(Encoding.of(value), type);
    }

    private static void assertReread(Protocol<?> protocol, int size) {
        assertThat(protocol.inputs().isKnown()).isTrue();
        assertThat(protocol.inputs().domain(2))
                .doesNotHaveDuplicates()
                .hasSize(size)
                .allSatisfy(value -> assertThat(
                                reread(value, TypeResolver.of(protocol.type()).input()))
                        .isEqualTo(value));
    }

    @Test
    void every_alternative_of_nested_generic_sealed_types_is_made_and_read_again() {
        assertReread(protocol(Votes::new), 3 + 4 + 8 + 16);
    }

    @Test
    void all_whole_numbers_are_made_and_an_empty_enum_adds_nothing() {
        assertReread(protocol(Counts::new), 8);
    }

    static final class Tables extends Telling<Map<Boolean, Set<OptionalInt>>> {}

    static final class Lists extends Telling<List<Integer>> {}

    @Test
    void nested_collections_are_made_and_read_again() {
        assertReread(protocol(Tables::new), 1 + 2 * 8 + 8 * 8);
    }

    @Test
    void a_list_that_an_earlier_version_recorded_as_text_is_still_compared() {
        Schedule schedule = new Schedule(
                Lists.class.getName(),
                Map.of(),
                List.of(List.of(1, 2)),
                List.of(),
                List.of(),
                List.of(),
                Optional.empty());
        Trace trace = Trace.execute(protocol(Lists::new), schedule);

        for (String text : List.of("[1, 2]", "[2, 1]")) {
            String x = "{\"tag\":\"Some\",\"value\":{\"#unserializable\":\"" + text + "\"}}";
            Recording old =
                    new Recording(schedule, Optional.empty(), trace.fields(), List.of(List.of(List.of(x, "false"))));
            assertThat(old.firstDifference(trace).isEmpty()).isEqualTo(text.equals("[1, 2]"));
        }
    }

    @Test
    void what_a_constructor_rejects_is_left_out() {
        assertReread(protocol(Positives::new), 1);
    }

    @Test
    void a_short_is_read_from_text_within_its_range() {
        Inputs inputs = protocol(Shorts::new).inputs();

        assertThat(inputs.parse("-7")).isEqualTo((short) -7);
        assertThatThrownBy(() -> inputs.parse("40000")).hasMessage("input \"40000\" is not an integer of type Short");
    }

    @Test
    void a_record_that_its_constructor_would_change_again_is_not_read() {
        assertThatThrownBy(() -> reread(new Next(0), ValueType.of(Next.class)))
                .isInstanceOf(MalformedFileException.class)
                .hasMessageEndingWith("the constructor of Next changes the value that it is given");
    }

    @Test
    void too_many_inputs_are_refused_and_too_many_messages_are_altered_by_their_parts() {
        Protocol<Wide> wide = protocol(Wide::new);

        assertThatThrownBy(() -> Sampler.of(wide, 2).sample())
                .isInstanceOf(ProtocolException.class)
                .hasMessageContaining("has more than 1048576 small values");
        assertThat(Domains.ofMessages(wide, 0, 2, List.of(0)).leaves()).isPresent();
    }

    @Test
    void a_type_that_expands_can_be_in_a_state_and_is_not_made_up() {
        Protocol<Nests> nests = protocol(Nests::new);

        assertThat(nests.inputs().isKnown()).isFalse();
        assertThatThrownBy(() -> Domains.ofMessages(nests, 0, 2, List.of(0)))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("Nest (at Nest.rest), whose values cannot be enumerated");
    }

    @Test
    void a_shrunk_run_keeps_the_processes_that_its_altered_maps_name() {
        Protocol<Maps> maps = Protocol.of(Maps::new, spec -> {
            spec.assume(ValueFaults.atMostAltered(p -> 1));
            spec.property("nobody is misled", g -> g.none(p -> p.misled));
        });

        assertThat(Sampler.of(maps, 3)
                        .sample()
                        .failure()
                        .orElseThrow()
                        .schedule()
                        .n())
                .isEqualTo(3);
    }
}
