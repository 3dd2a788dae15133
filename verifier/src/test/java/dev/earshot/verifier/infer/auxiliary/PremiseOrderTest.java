package dev.earshot.verifier.infer.auxiliary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.Presence;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.OperationOrigin;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.obligation.StateCell;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.validation.PremiseCheck;
import dev.earshot.verifier.variation.InferenceSettings;
import dev.earshot.verifier.variation.Lateness;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No premise assumes the absence of the fault that it is to rule out, and executed steps catch one that does. */
class PremiseOrderTest {
    /** As logic, next is never null. */
    static final class Ticket extends Counters.OneRound {
        record Next(int after) {}

        int x;
        int y;
        Next next;

        @Override
        protected void init(Integer input) {
            x = input;
            y = input + 1;
            if (y > input) {
                next = new Next(input);
            }
        }

        @Override
        void receive(Mailbox<Integer> in) {}
    }

    static final class Tripled extends Counters.OneRound {
        int x;
        int least = Integer.MAX_VALUE;

        @Override
        protected void init(Integer input) {
            x = Math.min(input, -1);
        }

        @Override
        int message() {
            return 3 * x;
        }

        @Override
        void receive(Mailbox<Integer> in) {
            if (!in.isEmpty()) {
                least = in.min();
            }
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Pause(), new Only());
        }

        static final class Pause extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {}
        }
    }

    private static final Protocol<Ticket> TICKET =
            Protocol.of(Ticket::new, spec -> spec.given("small", g -> g.forAll(p -> p.next == null || p.x < 9)));

    private static final Protocol<Tripled> ALTERED = Protocol.of(Tripled::new, spec -> {
        spec.assume(ValueFaults.atMostAltered(p -> 1));
        spec.invariant("typed", g -> g.forAll(p -> p.x < Integer.MAX_VALUE));
    });

    private static boolean isProved(Protocol<?> protocol) {
        Prover prover = new Prover(Settings.USUAL);
        return Obligations.of(InputPreconditions.assumed(
                        protocol, Reader.create().read(protocol).orElseThrow()))
                .stream()
                .allMatch(each -> prover.glance(each.alternatives().get(0)) instanceof Outcome.Proved);
    }

    @Tag("medium")
    @Test
    void a_given_is_not_simplified_by_what_holds_only_without_an_overflow() {
        assertThat(isProved(TICKET)).isFalse();
    }

    @Test
    void a_given_that_may_throw_after_an_overflow_must_follow_one_that_excludes_it() {
        StateClaim<Ticket> exact = g -> g.forAll(p -> p.x < 9);
        StateClaim<Ticket> throwing = g -> g.forAll(p -> p.next.after() != 3);

        assertThat(isProved(givenBoth(exact, throwing))).isTrue();
        assertThat(isProved(givenBoth(throwing, exact))).isFalse();
    }

    @Test
    void a_wrapped_sum_does_not_show_that_a_later_given_is_defined() {
        assertThat(isProved(givenBoth(g -> g.forAll(p -> p.y < 9), g -> g.forAll(p -> isSmall(p.x)))))
                .isFalse();
    }

    @Test
    void a_later_given_counts_if_it_is_defined_on_its_own() {
        assertThat(isProved(givenBoth(g -> g.forAll(p -> p.y != 5), g -> g.forAll(p -> p.x < 50 && isSmall(p.x)))))
                .isTrue();
    }

    private static boolean isSmall(int x) {
        if (x > 100) {
            throw new IllegalArgumentException("large");
        }
        return x < 9;
    }

    private static Protocol<Ticket> givenBoth(StateClaim<Ticket> first, StateClaim<Ticket> second) {
        return Protocol.of(Ticket::new, spec -> {
            spec.given("first", first);
            spec.given("second", second);
        });
    }

    @Tag("medium")
    @Test
    void the_range_of_what_arrives_says_nothing_of_what_is_sent() {
        Protocol<Tripled> protocol = Protocol.of(
                Tripled::new,
                spec -> spec.invariant(
                        "negative", g -> g.forAll(p -> p.x < 0 && (p.least == Integer.MAX_VALUE || p.least < 0))));

        assertThat(new Lateness(ToyBudget.options(), Reader.create(), InferenceSettings.OFF, ProofStore.none())
                        .of(protocol, Progress.none())
                        .rounds())
                .hasSize(2)
                .allSatisfy(round -> assertThat(round.obstacle().orElseThrow())
                        .matches("no proof of \".* stays within int\" in .* \\(PremiseOrderTest.java:75\\)"));
    }

    private static int steps(Protocol<?> protocol, RoundSystem read, RoundSystem proved, List<ProofObligation> all) {
        return new PremiseCheck<>(protocol, read, proved, proved, all).run(Set.of(), 1, 2_000, () -> false);
    }

    /** Checks the premises with a fault planted in the obligations of one origin. */
    private static int steps(
            Protocol<?> protocol, OperationOrigin origin, BiFunction<RoundSystem, Sequent, Sequent> fault) {
        Reading reading = Reader.create().read(protocol);
        RoundSystem system = reading.orElseThrow();
        return steps(
                protocol,
                reading.read().orElseThrow(),
                system,
                Obligations.of(InputPreconditions.assumed(protocol, system)).stream()
                        .map(each -> each.origin() == origin
                                ? Obligations.rewritten(each, it -> fault.apply(system, it))
                                : each)
                        .toList());
    }

    @Tag("medium")
    @Test
    void true_premises_pass() {
        assertThat(steps(TICKET, OperationOrigin.INIT, (system, sequent) -> sequent))
                .isEqualTo(200);
        assertThat(steps(ALTERED, OperationOrigin.SEND, (system, sequent) -> sequent))
                .isEqualTo(200);
    }

    @Test
    void steps_catch_a_given_that_is_simplified_too_far() {
        RoundSystem read = Reader.create().read(TICKET).read().orElseThrow();
        RoundSystem faulty = Presence.use(read, Set.of());

        assertThatThrownBy(() -> steps(TICKET, read, faulty, Obligations.of(faulty)))
                .hasMessageContaining("\"small\" is true, but not so its simplified form");
    }

    @Test
    void steps_catch_a_goal_that_excuses_an_overflow() {
        assertThatThrownBy(
                        () -> steps(TICKET, OperationOrigin.INIT, (system, it) -> it.withGoal("excused", Literal.TRUE)))
                .hasMessageContaining("INIT throws or overflows, and no goal is false");
        assertThatThrownBy(() ->
                        steps(ALTERED, OperationOrigin.SEND, (system, it) -> it.withGoal("excused", Literal.TRUE)))
                .hasMessageContaining("SEND throws or overflows, and no goal is false");
    }

    @Test
    void steps_catch_the_range_of_what_arrives_as_a_premise_of_send() {
        assertThatThrownBy(() -> steps(ALTERED, OperationOrigin.SEND, (system, it) -> {
                    StateCell message =
                            StateCell.ofArrivals(system.rounds().get(1)).get(0);
                    return assuming(it, message.everywhere(Terms.le(Terms.integer(Integer.MIN_VALUE), message.term())));
                }))
                .hasMessageContaining("at ROUND_START this is false: planted");
    }

    @Test
    void steps_catch_a_range_that_is_too_narrow_by_one() {
        assertThatThrownBy(() -> steps(ALTERED, OperationOrigin.STATEMENT, (system, it) -> {
                    StateCell field = StateCell.ofState(system).get(1);
                    return assuming(it, field.everywhere(Terms.lt(field.term(), Terms.integer(Integer.MAX_VALUE))));
                }))
                .hasMessageContaining("at ROUND_END this is false: planted");
    }

    private static Sequent assuming(Sequent sequent, Term premise) {
        return new Sequent(sequent.name(), List.of(new Labelled("planted", premise)), sequent.goal());
    }

    @Test
    void a_premise_about_a_later_stage_is_refused() {
        RoundSystem system = Reader.create().read(ALTERED).orElseThrow();
        GuidedClaim typed = system.claims().get(0);
        GuidedClaim.At later =
                new GuidedClaim.At(1, system.after(1, typed.at().get(0).formula()), List.of());
        GuidedClaim planted = new GuidedClaim(typed.kind(), "planted", typed.where(), List.of(later));

        assertThatThrownBy(() -> Obligations.of(system.withFound(List.of(planted))))
                .hasMessageContaining("is about ROUND_START, and rests on what is known only at ROUND_END");
    }
}
