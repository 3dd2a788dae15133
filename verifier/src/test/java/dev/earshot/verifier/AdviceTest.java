package dev.earshot.verifier;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.obligation.Obligation;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.smt.Settings;
import dev.earshot.verifier.transition.TransitionSystem;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What is advised is true of the claims, and whoever follows it gets a proof. */
class AdviceTest {
    /** Counts in one round, and shows in the next how many were counted. */
    static final class Counting extends RoundProcess<Integer, Integer> {
        int counted;
        int shown;

        @Override
        protected void init(Integer input) {
            shown = 0;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Count(), new Show());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Count extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(1);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                counted = in.size();
            }
        }

        final class Show extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                shown = counted;
            }
        }
    }

    private static TransitionSystem system(Specification<Counting> claims) {
        return Reader.create().read(Protocol.of(Counting::new, claims)).system().orElseThrow();
    }

    private static Obligation obligation(TransitionSystem system, String name) {
        return Obligations.of(system).stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static Outcome.Unknown unknown(String... premises) {
        return new Outcome.Unknown("", "", Optional.empty(), List.of(premises), 0);
    }

    @Test
    void a_field_of_which_no_invariant_speaks_is_named_and_one_that_does_gives_the_proof() {
        TransitionSystem silent = system(spec -> spec.invariant("few are shown", g -> g.forAll(p -> p.shown <= g.n())));
        TransitionSystem told = system(spec -> {
            spec.invariant("few are shown", g -> g.forAll(p -> p.shown <= g.n()));
            spec.invariant("few are counted", g -> g.forAll(p -> p.counted <= g.n()));
        });
        Prover prover = new Prover(Settings.USUAL);
        Obligation open = obligation(silent, "Show keeps: few are shown");
        Obligation shut = obligation(told, "Show keeps: few are shown");

        assertThat(new Advice(silent).missing(open))
                .isEqualTo("it depends on counted, of which no invariant says anything (earshot infer looks for one)");
        assertThat(prover.prove(open.alternatives().get(0))).isInstanceOf(Outcome.Refuted.class);
        assertThat(new Advice(told).missing(shut)).isEmpty();
        assertThat(prover.prove(shut.alternatives().get(0))).isInstanceOf(Outcome.Proved.class);
    }

    @Test
    void the_round_that_fails_the_parts_of_the_claim_and_the_invariants_that_are_needed_are_told() {
        TransitionSystem system = system(spec -> {
            spec.invariant("few are shown", g -> g.forAll(p -> 0 <= p.shown && p.shown <= g.n()));
            spec.invariant("few are counted", g -> g.forAll(p -> p.counted <= g.n()));
        });
        Obligation open = obligation(system, "Show keeps: few are shown");

        assertThat(new Advice(system).toTry(open, unknown("there are processes", "few are counted")))
                .isEqualTo(
                        "it is Show that is not proved to keep it: say more of the states in which that round starts,"
                                + " by an invariant .after(Count.class); it says 2 things at once: as claims of their own they tell"
                                + " which of them fails; small groups need no other invariants for it than \"few are counted\"");
        assertThat(new Advice(system).toTry(open, unknown())).endsWith("small groups need no other invariant for it");
    }
}
