package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.slots.Slots;
import dev.earshot.verifier.bytecode.Reader;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Types without values, without a largest size, or with values beyond those of the logic's structures. */
class UnusualTypesTest {
    enum Never {}

    record Stack<T>(T top, Optional<Stack<T>> below) {}

    record Nest<T>(Optional<Nest<Slots.Two<T>>> rest) {}

    record Square<T>(Slots.Four<Slots.Four<T>> cells) {}

    abstract static class Keeping<T> extends Listening<Boolean> {
        Optional<T> kept = Optional.empty();

        @Override
        protected void init(Boolean input) {}

        @Override
        void heard(int largest) {}
    }

    static final class Empty extends Keeping<Never> {}

    static final class Stacked extends Keeping<Stack<Integer>> {}

    static final class Nested extends Keeping<Nest<Integer>> {}

    static final class Huge extends Keeping<Square<Square<Square<Integer>>>> {}

    static final class Deep extends Keeping<Slots.Two<Slots.Two<Slots.Two<Slots.Two<Boolean>>>>> {}

    static final class Growing extends Listening<Boolean> {
        BigInteger size = BigInteger.ONE;

        @Override
        protected void init(Boolean input) {}

        @Override
        void heard(int largest) {
            size = size.multiply(BigInteger.valueOf(1L << 40));
        }
    }

    static final class TellsStacks extends RoundProcess<Boolean, Boolean> {
        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Tell());
        }

        @Override
        protected Optional<Boolean> output() {
            return Optional.empty();
        }

        final class Tell extends Round<Stack<Integer>> {
            @Override
            public void send(Outbox<Stack<Integer>> out) {
                out.broadcast(new Stack<>(0, Optional.empty()));
            }

            @Override
            public void update(Mailbox<Stack<Integer>> in) {}
        }
    }

    private static <P extends RoundProcess<?, ?>> String refusals(Supplier<P> maker) {
        return Reader.create().read(Protocol.of(maker, spec -> {})).refusals().toString();
    }

    @Test
    void an_enum_without_constants_is_refused_at_its_field() {
        assertThat(refusals(Empty::new))
                .containsPattern("UnusualTypesTest.java:\\d+: error: field kept: enum Never has no constants");
    }

    @Test
    void a_generic_type_that_holds_itself_is_refused_with_the_path() {
        assertThat(refusals(Stacked::new)).contains("field kept: type Stack is recursive (at Stack.below)");
        assertThat(refusals(Nested::new)).contains("field kept: type Nest is recursive (at Nest.rest)");
    }

    @Test
    void the_type_of_altered_messages_is_refused_at_its_round() {
        Protocol<TellsStacks> protocol =
                Protocol.of(TellsStacks::new, spec -> spec.assume(ValueFaults.atMostLiars(p -> 1)));

        assertThat(Reader.create().read(protocol).refusals().toString())
                .containsPattern("UnusualTypesTest.java:\\d+: error: the messages of round Tell, .*Stack is recursive");
    }

    @Test
    void a_type_may_be_nested_in_its_arguments_up_to_a_number_of_parts() {
        assertThat(refusals(Deep::new)).isEqualTo("[]");
        assertThat(refusals(Huge::new)).contains("field kept: a value has more than 1000 components");
    }

    @Tag("medium")
    @Test
    void a_run_with_an_integer_beyond_long_refutes() {
        Protocol<Growing> protocol = Protocol.of(
                Growing::new,
                spec -> spec.invariant(
                        "small", g -> g.forAll(p -> p.size.compareTo(BigInteger.valueOf(1L << 62)) < 0)));

        Trace run = Verdicts.refutation(protocol, "small").trace();

        assertThat(run.states().get(2).get(0)).contains(BigInteger.TWO.pow(80));
    }
}
