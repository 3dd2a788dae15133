package dev.earshot.specs.lockstep;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.IntTerm;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ProcessConstantsTest {
    static final class Holder<C> extends DecidingProcess<Integer, Integer> {
        @Parameter("faults")
        final int f;

        final C held;

        Holder(int f) {
            this(f, null);
        }

        Holder(int f, C held) {
            this.f = f;
            this.held = held;
        }

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Round<Integer>() {
                @Override
                public void send(Outbox<Integer> out) {}

                @Override
                public void update(Mailbox<Integer> in) {}
            });
        }
    }

    /** Hides its content from all who ask. */
    record Secretive(int limit) {
        @Override
        public String toString() {
            return "secret";
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Secretive;
        }

        @Override
        public int hashCode() {
            return 0;
        }
    }

    private static Protocol<Holder<Object>> holding(Object value) {
        return Protocol.of(() -> new Holder<>(1, value));
    }

    private static String shown(Object value) {
        return ProcessConstants.of(holding(value))
                .differences()
                .orElseThrow()
                .get(0)
                .text();
    }

    private static IntTerm<Object> constant(int value) {
        return any -> value;
    }

    @Test
    void the_standard_object_keeps_the_hash_of_its_classes_however_it_is_made() {
        assertThat(Stream.of(
                        Protocol.of(Holder.class, Map.of("f", 2)),
                        holding(null),
                        holding(null).fixed()))
                .allSatisfy(it -> assertThat(it.identity()).isEqualTo(CodeIdentity.of(Holder.class)));
    }

    static final class Leasing extends StateFieldsTest.Plain<Integer> {
        final Optional<Duration> lease;

        Leasing(Duration lease) {
            this.lease = Optional.of(lease);
        }
    }

    @Test
    void a_constant_of_a_declared_atom_counts_by_its_value() {
        assertThat(Stream.of(1, 2, 1)
                        .map(it -> Protocol.of(() -> new Leasing(Duration.ofSeconds(it)))
                                .identity())
                        .distinct())
                .hasSize(2);
    }

    @Test
    void each_other_value_gives_another_hash_and_an_equal_one_the_same() {
        IntSupplier one = () -> 1;
        IntSupplier two = () -> 2;
        List<Object> values = List.of(
                true,
                1,
                1L,
                "1",
                '1',
                "null",
                "a\", \"b",
                List.of("a", "b"),
                Set.of("a", "b"),
                Optional.of(1),
                List.of(1),
                List.of(1, 1),
                new Secretive(1),
                new Secretive(2),
                constant(1),
                constant(2),
                one,
                two,
                Pid.of(1),
                PidSet.all(2),
                PidSet.all(3),
                "x".repeat(200) + 1,
                "x".repeat(200) + 2);

        assertThat(Stream.concat(
                        values.stream().map(it -> holding(it).identity()),
                        Stream.of(holding(null).identity())))
                .doesNotHaveDuplicates()
                .allMatch(hash -> hash.matches("[0-9a-f]{64}"));
        assertThat(holding(List.of(new Secretive(1), constant(1))).identity())
                .isEqualTo(holding(List.of(new Secretive(1), constant(1))).identity());
    }

    @Test
    void values_are_shown_by_content_on_one_short_line() {
        assertThat(shown(new Secretive(3))).isEqualTo("held = Secretive[limit=3]");
        assertThat(shown(Map.of("b", 2, "a\n", 1))).isEqualTo("held = {\"a\\u000a\"=1, \"b\"=2}");
        assertThat(shown(constant(4))).matches("held = ProcessConstantsTest::lambda\\S+\\[4]");
        assertThat(shown("x".repeat(200))).matches("held = \"x{67}\\.\\.\\. #[0-9a-f]{12}");
    }

    @Test
    void other_parameters_never_drop_a_constant() {
        Protocol<Holder<Object>> eager = holding(true);

        assertThat(eager.withParameters(Map.of("f", 1)).make().held).isEqualTo(true);
        assertThat(holding(null).withParameters(Map.of("f", 2)).make().f).isEqualTo(2);
        assertThatThrownBy(() -> eager.withParameters(Map.of("f", 2)))
                .hasMessage("this Holder has held = true, which its constructor for the parameters {f=2} does not set;"
                        + " make the process yourself, and give it to Protocol.of");
    }
}
