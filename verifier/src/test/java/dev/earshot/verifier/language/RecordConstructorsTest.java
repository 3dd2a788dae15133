package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.PidMap;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.slots.Slots;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Records whose constructors change or reject their arguments. */
class RecordConstructorsTest {
    sealed interface Reading {}

    enum Missing implements Reading {
        NEVER {},
        LOST
    }

    record Window(int from, int to) implements Reading {
        Window {
            to = Math.max(from, to);
        }
    }

    record Positive(short value) {
        Positive {
            if (value <= 0) {
                throw new IllegalArgumentException("not positive");
            }
        }
    }

    record Negated(boolean value) {
        Negated {
            value = !value;
        }
    }

    record Name(String text) {
        Name {
            text = text.toUpperCase(Locale.ROOT);
        }
    }

    static final class Nested extends Listening<Integer> {
        Window plain = new Window(0, 0);
        Optional<Slots.Two<Positive>> slots = Optional.empty();
        PidMap<Reading> readings;

        @Override
        protected void init(Integer input) {
            x = input;
            readings = PidMap.of(n(), q -> Missing.NEVER);
        }

        @Override
        void heard(int largest) {
            plain = new Window(largest, plain.from());
            slots = Optional.of(new Slots.Two<>(new Positive((short) 1), new Positive((short) 2)));
            readings = readings.with(id(), new Window(largest, x));
        }
    }

    static final class Negating extends Listening<Integer> {
        Negated flag;

        @Override
        protected void init(Integer input) {
            flag = new Negated(true);
            x = input;
        }

        @Override
        void heard(int largest) {
            flag = new Negated(flag.value());
        }
    }

    static final class Given extends Listening<Window> {
        Window window;

        @Override
        protected void init(Window input) {
            window = input;
        }

        @Override
        void heard(int largest) {}
    }

    static final class Named extends Listening<Name> {
        String name;

        @Override
        protected void init(Name input) {
            name = input.text();
        }

        @Override
        void heard(int largest) {}
    }

    private static Report verified(Protocol<?> protocol) {
        return ToyBudget.verifier(200).verify(protocol);
    }

    @Tag("medium")
    @Test
    void what_a_constructor_ensures_is_proved_wherever_the_record_is_kept() {
        Report report = verified(Protocol.of(Nested::new, spec -> {
            spec.property("ordered", g -> g.forAll(p -> p.plain.from() <= p.plain.to()));
            spec.property(
                    "positive",
                    g -> g.forAll(
                            p -> p.slots.isEmpty() || p.slots.get().second().value() > 0));
            spec.property(
                    "all ordered",
                    g -> g.forAll(p ->
                            g.forAll(q -> !(p.readings.get(q.id()) instanceof Window it) || it.from() <= it.to())));
        }));

        assertThat(report.claims())
                .allSatisfy(
                        claim -> assertThat(claim.verdict()).as(claim.name()).isInstanceOf(Verdict.Proved.class))
                .extracting(claim -> claim.name())
                .contains("plain is as the constructor of Window makes it", "ordered", "positive", "all ordered");
    }

    @Tag("medium")
    @Test
    void what_a_constructor_does_not_ensure_is_refuted() {
        Verdicts.refutation(
                Protocol.of(
                        Nested::new,
                        spec -> spec.property("narrow", g -> g.forAll(p -> p.plain.to() <= p.plain.from()))),
                "narrow");
    }

    @Tag("medium")
    @Test
    void nothing_rests_on_a_constructor_that_changes_its_own_results() {
        Protocol<?> negating =
                Protocol.of(Negating::new, spec -> spec.property("never set", g -> g.none(p -> p.flag.value())));

        Verdicts.refutation(negating, "never set");
        // no journal could restore such a record
        assertThat(verified(negating).claims()).noneMatch(claim -> claim.verdict() instanceof Verdict.Proved);
    }

    @Tag("medium")
    @Test
    void an_input_that_no_constructor_makes_refutes_nothing() {
        Report report = verified(Protocol.of(
                Given::new, spec -> spec.invariant("ordered", g -> g.forAll(p -> p.window.from() <= p.window.to()))));

        assertThat(report.claims())
                .singleElement()
                .satisfies(claim -> assertThat(claim.verdict())
                        .isInstanceOf(Verdict.Unknown.class)
                        .asString()
                        .contains("the constructor of Window changes the to that it is given"));
    }

    @Test
    void validation_takes_the_values_that_a_constructor_makes_up() {
        Report report = verified(Protocol.of(Named::new, spec -> spec.invariant("zero", g -> g.forAll(p -> p.x == 0))));

        assertThat(report.claims())
                .singleElement()
                .extracting(claim -> claim.verdict())
                .isInstanceOf(Verdict.Proved.class);
        assertThat(report.notes()).noneMatch(note -> note.contains("were not compared"));
    }
}
