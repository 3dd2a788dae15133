package dev.earshot.verifier.bytecode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyFloodMin;
import dev.earshot.specs.toy.ToyOneThirdRule;
import dev.earshot.verifier.Golden;
import dev.earshot.verifier.bytecode.classes.Refusal;
import dev.earshot.verifier.bytecode.classes.UnreadableProtocolException;
import dev.earshot.verifier.bytecode.odd.Bad;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class RefusalsTest {
    @Test
    void every_refusal_says_what_where_why_and_what_to_write_instead() {
        Reading reading = Reader.create().read(Protocol.of(() -> new Bad<Integer>()));

        assertThat(reading.system()).isEmpty();
        assertThat(reading.read()).isEmpty();
        Golden.assertSame(
                "refusals/Bad.txt",
                reading.refusals().stream().map(Refusal::toString).collect(Collectors.joining("\n")));
    }

    @Test
    void an_unreadable_algorithm_throws_all_of_its_refusals() {
        Reading reading = Reader.create().read(Protocol.of(() -> new Bad<Integer>()));

        assertThatThrownBy(reading::orElseThrow)
                .isInstanceOf(UnreadableProtocolException.class)
                .hasMessageContaining("floating-point")
                .hasMessageContaining("the name of a process");
    }

    @Test
    void a_condition_that_asks_what_was_altered_is_refused_where_nothing_is_said_to_be() {
        Reading reading = Reader.create()
                .read(Protocol.of(
                        () -> new ToyOneThirdRule<Integer>(),
                        spec -> spec.assume(
                                "nothing is altered", g -> g.forAll(p -> g.safelyHeardCount(p) == g.heardCount(p)))));

        assertThat(reading.refusals())
                .singleElement()
                .satisfies(refusal -> assertThat(refusal.message()).contains("safelyHeardCount"));
    }

    static final class Numbered extends DecidingProcess<Integer, Integer> {
        int ballot;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Prepare());
        }

        final class Prepare extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                ballot = phase() * n() + position();
            }
        }
    }

    @Test
    void a_ballot_that_multiplies_by_n_is_refused_with_the_ballot_to_write_instead() {
        assertThat(Reader.create().read(Protocol.of(Numbered::new)).refusals())
                .map(Refusal::message)
                .containsExactly("the product of phase and n is not linear, which proofs require;"
                        + " multiply by a constant, or for a ballot keep the counter and position() in a record"
                        + " and compare them in that order");
    }

    /** As JaCoCo leaves the class files that it instruments. */
    static final class Counted extends RoundProcess<Integer, Integer> {
        private static final boolean[] SEEN = new boolean[1];

        int x;

        private static boolean[] $jacocoInit() {
            return SEEN;
        }

        @Override
        protected void init(Integer input) {
            $jacocoInit()[0] = true;
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Silence());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        static final class Silence extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    @Test
    void code_that_a_measurement_of_coverage_has_changed_is_refused_as_such() {
        Reading reading = Reader.create().read(Protocol.of(Counted::new));

        assertThat(reading.refusals())
                .singleElement()
                .extracting(Refusal::message)
                .isEqualTo("JaCoCo has instrumented this class file; verify the original classes, or use JaCoCo's"
                        + " agent, which does not change files");
    }

    @Test
    void a_constant_that_the_parameters_do_not_give_is_refused() {
        Reading reading = Reader.create().read(Protocol.of(() -> new ToyFloodMin(2, 1)));

        assertThat(reading.refusals()).singleElement().hasToString("""
                ToyFloodMin: error: field last of the process made here is 1, which is not what the constructor computes from \
                the parameters; make it a parameter too
                    in ToyFloodMin
                """);
    }

    @Test
    void a_constant_of_a_round_may_depend_on_parameters_and_is_refused() {
        Reading reading = Reader.create().read(Protocol.of(() -> new Late(2)));

        assertThat(reading.refusals())
                .singleElement()
                .extracting(Refusal::message)
                .isEqualTo("field last of round Only, which may depend on the parameters; read it from the process");
    }

    @Test
    void rounds_that_depend_on_a_parameter_are_refused() {
        Reading reading = Reader.create().read(Protocol.of(() -> new Chosen(1)));

        assertThat(reading.system()).isEmpty();
        assertThat(reading.refusals())
                .singleElement()
                .satisfies(
                        refusal -> assertThat(refusal.message())
                                .isEqualTo(
                                        "a choice is not supported in rounds(), which must return the same rounds for every n,"
                                                + " process and parameter; return List.of(new …(), new …()), and branch in send and update"));
    }

    abstract static class Placing extends DecidingProcess<Boolean, Boolean> {
        @Parameter("the place of a round")
        final int f;

        Placing(int f) {
            this.f = f;
        }

        @Override
        protected void init(Boolean input) {}

        final class Idle extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {}
        }
    }

    static final class Inserting extends Placing {
        Inserting(int f) {
            super(f);
        }

        @Override
        protected List<Round<?>> rounds() {
            List<Round<?>> all = new ArrayList<>(List.of(new Idle()));
            all.add(f / 5000, new Idle());
            return all;
        }
    }

    static final class Storing extends Placing {
        Storing(int f) {
            super(f);
        }

        @Override
        protected List<Round<?>> rounds() {
            Round<?>[] all = {new Idle(), new Idle()};
            all[f / 5000] = new Idle();
            return List.of(all);
        }
    }

    @Test
    void an_order_of_rounds_that_depends_on_a_parameter_is_refused() {
        assertThat(List.of(
                        Reader.create().read(Protocol.of(() -> new Inserting(1))),
                        Reader.create().read(Protocol.of(() -> new Storing(1)))))
                .allSatisfy(reading -> assertThat(reading.refusals())
                        .singleElement()
                        .extracting(Refusal::message)
                        .asString()
                        .startsWith("an index that may depend on a parameter is not supported in rounds()"));
    }

    @Test
    void a_field_that_holds_something_else_than_its_type_is_refused() {
        String why = " through an unchecked cast; remove the cast";

        assertThat(Reader.create().read(Protocol.of(Disguised<Integer>::new)).refusals())
                .extracting(Refusal::message)
                .containsExactly("field kept is left with an Integer that is not of its type, V," + why);
        assertThat(Reader.create().read(Protocol.of(Wide::new)).refusals())
                .extracting(Refusal::message)
                .containsExactly(
                        "field kept is left with an Optional that is not of its type, java.util.Optional<java.lang.Integer>,"
                                + why);
    }

    /** Keeps a number as a value of any type. */
    static final class Disguised<V extends Comparable<V>> extends Idle<V> {
        V kept;

        @Override
        @SuppressWarnings("unchecked")
        protected void init(V input) {
            kept = (V) (Object) 5;
        }
    }

    /** Keeps an optional long as if it were an int. */
    static final class Wide extends Idle<Integer> {
        Optional<Integer> kept = Optional.empty();

        @Override
        @SuppressWarnings({"unchecked", "rawtypes"})
        protected void init(Integer input) {
            Optional any = Optional.of(5L);
            kept = any;
        }
    }

    /** Does nothing in its one round. */
    abstract static class Idle<V> extends RoundProcess<V, V> {
        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only());
        }

        @Override
        protected Optional<V> output() {
            return Optional.empty();
        }

        final class Only extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {}
        }
    }

    /** Runs other rounds where its parameter is large, larger than in any process that is made here. */
    static final class Chosen extends RoundProcess<Boolean, Boolean> {
        @Parameter("from where on it does something else")
        final int f;

        boolean done;

        Chosen(int f) {
            this.f = f;
        }

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(f > 1_000 ? new Other() : new Usual());
        }

        @Override
        protected Optional<Boolean> output() {
            return Optional.empty();
        }

        final class Usual extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {
                done = false;
            }
        }

        final class Other extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {
                done = true;
            }
        }
    }

    /** Passes its parameter on to its round. */
    static final class Late extends RoundProcess<Boolean, Boolean> {
        @Parameter("when")
        final int f;

        boolean done;

        Late(int f) {
            this.f = f;
        }

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Only(f + 1));
        }

        @Override
        protected Optional<Boolean> output() {
            return Optional.empty();
        }

        final class Only extends Round<Boolean> {
            private final int last;

            Only(int last) {
                this.last = last;
            }

            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {
                done = round() >= last;
            }
        }
    }
}
