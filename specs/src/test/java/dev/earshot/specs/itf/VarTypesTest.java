package dev.earshot.specs.itf;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.types.ValueType;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.toy.ToyUniformVoting;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VarTypesTest {
    sealed interface Vote permits Blank, For, Abstained {}

    enum Blank implements Vote {
        BLANK
    }

    record For(int value) implements Vote {}

    record Abstained() implements Vote {}

    record Stamped<T>(T value, long time) {}

    record All(Optional<Boolean> flag, PidMap<Stamped<Pid>> stamps, PidSet heard, char letter, double part) {}

    record Chain(int head, Optional<Chain> tail) {}

    /** Its fields have no type in Apalache without tags. */
    public static final class Late extends RoundProcess<Integer, Integer> {
        Integer first;
        Vote vote = Blank.BLANK;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Round<Integer>() {
                @Override
                public void send(Outbox<Integer> out) {}

                @Override
                public void update(Mailbox<Integer> in) {
                    first = 7;
                    vote = new For(7);
                }
            });
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }
    }

    private static String type(Class<?> declared, Object... values) {
        return new ApalacheTypes(ValueType.of(int.class), List.of(1), true)
                .field(ValueType.of(declared), Arrays.asList(values))
                .type();
    }

    private static Trace run(Protocol<?> protocol, Object input) {
        Schedule schedule = new Schedule(
                protocol.type().getName(),
                Map.of(),
                List.of(input),
                List.of(Pid.of(0)),
                List.of(),
                List.of(HeardOfSets.of(PidSet.empty())));
        return Trace.execute(protocol, schedule);
    }

    @Test
    void what_no_state_shows_has_its_declared_type() {
        assertThat(type(All.class))
                .isEqualTo("{ flag: None(UNIT) | Some(Bool), stamps: Str -> { value: Str, time: Int }, heard: Set(Str),"
                        + " letter: Str, part: Real }");
        assertThat(type(Vote.class, new For(1))).isEqualTo("For({ value: Int }) | Abstained({ }) | enum_constant(Str)");
    }

    @Test
    void a_recursive_type_is_unrolled_as_far_as_its_values_go() {
        assertThat(type(Chain.class, new Chain(1, Optional.of(new Chain(2, Optional.empty())))))
                .isEqualTo("{ head: Int, tail: None(UNIT) | Some({ head: Int, tail: None(UNIT) | Some(UNIT) }) }");
    }

    @Test
    void a_type_variable_is_what_the_inputs_are() {
        Protocol<?> voting = Protocol.of(() -> new ToyUniformVoting<String>());

        assertThat(ItfWriter.write(voting, run(voting, "a")))
                .contains("\"x\": \"Str -> Str\"", "\"vote\": \"Str -> None(UNIT) | Some(Str)\"");
    }

    @Test
    void a_null_inside_a_value_tags_the_other_values_of_that_place() {
        List<Object> values = List.of(new Stamped<>("a", 0), new Stamped<>(null, 0));
        ApalacheTypes.Field type =
                new ApalacheTypes(ValueType.of(int.class), List.of(1), true).field(ValueType.of(Stamped.class), values);
        Json tagged = type.tagging().apply(Encoding.of(values.get(0)));

        assertThat(type.type()).isEqualTo("{ value: None(UNIT) | non_null(Str), time: Int }");
        assertThat(tagged.compact()).startsWith("{\"value\":{\"tag\":\"non_null\",\"value\":\"a\"},");
        assertThat(ApalacheTypes.withoutTags(tagged)).isEqualTo(Encoding.of(values.get(0)));
    }

    @Test
    void a_trace_with_tags_replays_like_one_without() throws IOException {
        Protocol<Late> late = Protocol.of(Late::new);
        String tagged = FrozenTraces.inLatestVersion(fixture("version-3.itf.json"));

        assertThat(ItfWriter.writeTagged(late, run(late, 1))).isEqualTo(tagged);
        for (String text : List.of(fixture("version-1.itf.json"), fixture("version-3.itf.json"), tagged)) {
            Recording recording = ItfFile.parse("a trace", text).decode(late);

            assertThat(recording.states()).hasSize(2);
            assertThat(recording.firstDifference(Trace.execute(late, recording.schedule())))
                    .isEmpty();
        }
    }

    @Test
    void without_tags_the_values_stay_as_they_are_and_the_variables_that_need_tags_are_named() throws IOException {
        Protocol<Late> late = Protocol.of(Late::new);
        String frozen = FrozenTraces.inLatestVersion(fixture("version-1.itf.json"));

        assertThat(ItfWriter.write(late, run(late, 1)))
                .contains("\"version\": 7", "\"first\": \"Str -> Int\"", "\"untagged\": [\"first\",\"vote\"]")
                .endsWith(frozen.substring(frozen.indexOf("\"vars\"")));
    }

    private static String fixture(String name) throws IOException {
        try (InputStream in = VarTypesTest.class.getResourceAsStream(name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
