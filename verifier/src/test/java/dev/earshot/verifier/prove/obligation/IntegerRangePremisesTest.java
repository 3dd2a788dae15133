package dev.earshot.verifier.prove.obligation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.session.SmallestGroups;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class IntegerRangePremisesTest {
    static final class Numbers extends RoundProcess<Integer, Integer> {
        int x;
        long wide;
        short narrow;
        Optional<Integer> maybe = Optional.empty();
        PidMap<Integer> each;

        @Override
        protected void init(Integer input) {
            x = input;
            each = PidMap.of(n(), q -> input);
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new First(), new Second(), new Third());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        static final class First extends Idle {}

        static final class Second extends Idle {}

        static final class Third extends Idle {}

        abstract static class Idle extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    /** Where it sends nothing, the sum may be outside the type. */
    static final class Careful extends RoundProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Next());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Next extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                if (x < Integer.MAX_VALUE) {
                    out.broadcast(x + 1);
                }
            }

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    private static List<ProofObligation> obligations(StateClaim<Numbers> property) {
        return Obligations.of(Reader.create()
                .read(Protocol.of(Numbers::new, spec -> spec.property("claimed", property)))
                .orElseThrow());
    }

    private static boolean isProved(StateClaim<Numbers> property) {
        Prover prover = new Prover(Settings.USUAL);
        return obligations(property).stream()
                .allMatch(each -> prover.glance(each.alternatives().get(0)) instanceof Outcome.Proved);
    }

    @Test
    void an_integer_is_of_its_type_wherever_it_is_kept() {
        assertThat(isProved(g -> g.forAll(p -> Math.min(p.x, Integer.MAX_VALUE) == p.x
                        && Math.max(p.each.get(p.id()), Integer.MIN_VALUE) == p.each.get(p.id())
                        && (p.maybe.isEmpty() || Math.min(p.maybe.get(), Integer.MAX_VALUE) == p.maybe.get()))))
                .isTrue();
        assertThat(isProved(g -> g.forAll(p -> Math.min(p.narrow, Short.MAX_VALUE) == p.narrow)))
                .isTrue();
        assertThat(isProved(g -> g.forAll(p -> Math.min(p.wide, Long.MAX_VALUE) == p.wide)))
                .isTrue();
    }

    @Test
    void it_may_be_at_the_end_of_its_type() {
        assertThat(isProved(g -> g.forAll(p -> p.x < Integer.MAX_VALUE))).isFalse();
        assertThat(isProved(g -> g.forAll(p -> p.x > Integer.MIN_VALUE))).isFalse();
        assertThat(isProved(g -> g.forAll(p -> p.wide <= Integer.MAX_VALUE))).isFalse();
    }

    @Test
    void a_message_that_is_not_sent_has_no_type() {
        Protocol<Careful> protocol = Protocol.of(Careful::new, spec -> {
            spec.assume(ValueFaults.atMostAltered(p -> 1));
            spec.termination("false")
                    .when(ValueFaults.noneAltered())
                    .then("none holds the largest", g -> g.none(p -> p.x == Integer.MAX_VALUE));
        });
        assertThat(Obligations.of(Reader.create().read(protocol).orElseThrow()))
                .filteredOn(each -> each.kind() == ProofObligation.Kind.LINK)
                .singleElement()
                .extracting(each ->
                        new Prover(Settings.USUAL).glance(each.alternatives().get(0)))
                .isNotInstanceOf(Outcome.Proved.class);
    }

    @Test
    void a_premise_that_no_value_of_the_type_meets_is_contradictory() {
        assertThat(possibility(g -> g.forAll(p -> p.narrow - 1 >= Short.MAX_VALUE)))
                .isEqualTo(Session.Possibility.NONE);
        assertThat(possibility(g -> g.forAll(p -> p.narrow == Short.MAX_VALUE))).isEqualTo(Session.Possibility.SEEN);
    }

    private static Session.Possibility possibility(StateClaim<Numbers> start) {
        RoundSystem system = Reader.create()
                .read(Protocol.of(
                        Numbers::new,
                        spec -> spec.termination("from").from("start", start).then("false", g -> g.n() == 7)))
                .orElseThrow();
        Prover prover = new Prover(Settings.USUAL);
        Session session = new Session(system, prover, SmallestGroups.of(prover, system));
        return session.possibility(session.proofObligations().stream()
                .filter(each -> each.kind() == ProofObligation.Kind.LINK)
                .findFirst()
                .orElseThrow());
    }

    @Test
    void neither_n_nor_the_phase_reaches_a_sentinel() {
        assertThat(isProved(g -> g.n() < Integer.MAX_VALUE && g.phase() < Integer.MAX_VALUE))
                .isTrue();
        assertThat(isProved(g -> g.n() < 1 << 24)).isFalse();
    }

    @Test
    void arithmetic_need_be_in_range_only_in_the_rounds_that_engines_begin() {
        assertThat(isProved(g -> 2 * g.round() + 1 > 0)).isTrue();
        assertThat(isProved(g -> 2 * g.round() + 2 > 0)).isFalse();
    }

    @Test
    void a_sequent_with_small_constants_gets_no_large_ones() {
        assertThat(obligations(g -> g.forAll(p -> p.x <= 1000)).stream()
                        .flatMap(each -> each.alternatives().get(0).hypotheses().stream())
                        .map(Labelled::label))
                .isNotEmpty()
                .noneMatch(label -> label.contains(" is within "));
    }
}
