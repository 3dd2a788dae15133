package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.toy.ToyOneThirdRule;
import dev.earshot.specs.toy.ToyUniformVoting;
import dev.earshot.verifier.explore.answer.Induction;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class InductionTest {
    private static final String[] WITHOUT_VALIDITY = {
        "a decision has two thirds behind it", "agreement", "irrevocability"
    };

    @Test
    void one_round_keeps_an_inductive_invariant_from_every_state() {
        Induction induction = Explorer.induct(
                Protocol.of(() -> new ToyOneThirdRule<Integer>()),
                ExplorationOptions.of(3).withClaims(WITHOUT_VALIDITY));

        assertThat(induction).isInstanceOf(Induction.Kept.class);
        assertThat(induction.summary().strength()).isEqualTo("INDUCTIVE n=3 values=2");
        assertThat(induction.summary().domains())
                .containsExactly("x (2 values)", "decided (2 values)", "decision (3 values)");
        assertThat(induction.summary().candidates()).isEqualTo(12 * 12 * 12);
        assertThat(induction.summary().states()).isPositive().isLessThan(12 * 12 * 12);
    }

    @Test
    void a_broken_variant_has_a_state_from_which_one_round_breaks_the_invariant() {
        Induction induction = Explorer.induct(
                Protocol.of(() -> new ToyOneThirdRule<Integer>(4, 3)),
                ExplorationOptions.of(3).withClaims(WITHOUT_VALIDITY));

        assertThat(induction).isInstanceOfSatisfying(Induction.Broken.class, broken -> {
            assertThat(broken.claim()).isEqualTo("a decision has two thirds behind it");
            assertThat(broken.heard()).isPresent();
            assertThat(broken.after()).isNotEqualTo(broken.state());
        });
    }

    @Test
    void a_property_that_the_invariants_do_not_imply_is_found_in_a_state() {
        Induction induction = Explorer.induct(
                Protocol.of(() -> new ToyOneThirdRule<Integer>(), spec -> {
                    spec.invariant("true", g -> true);
                    spec.property(
                            "agreement",
                            g -> g.forAll(
                                    p -> g.forAll(q -> !p.decided || !q.decided || p.decision.equals(q.decision))));
                }),
                ExplorationOptions.of(2));

        assertThat(induction).isInstanceOf(Induction.Broken.class);
    }

    @Test
    void invariants_between_rounds_are_checked_where_they_are_stated() {
        Induction induction = Explorer.induct(
                Protocol.of(() -> new ToyUniformVoting<Integer>()),
                ExplorationOptions.of(2)
                        .withClaims(
                                "once one has decided, all hold its decision",
                                "no votes at the start",
                                "votes are equal, and held by their voters",
                                "irrevocability"));

        assertThat(induction).isInstanceOf(Induction.Kept.class);
    }

    static final class Late extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = round() >= 10 ? 1 : 0;
        }
    }

    @Test
    void nothing_is_kept_where_later_rounds_could_do_another_thing() {
        Induction induction = Explorer.induct(
                Protocol.of(Late::new, spec -> spec.invariant("early", g -> g.none(p -> p.got == 1))),
                ExplorationOptions.of(2));

        assertThat(induction)
                .isInstanceOfSatisfying(
                        Induction.Exhausted.class,
                        it -> assertThat(it.why())
                                .isEqualTo(
                                        "nothing broken was found in rounds 1 to 3, but later rounds were not checked: the code"
                                                + " uses round() or phase()"));
    }

    @Test
    void what_later_rounds_do_does_not_matter_within_a_bound() {
        Protocol<Late> protocol = Protocol.of(Late::new, spec -> spec.invariant("early", g -> g.none(p -> p.got == 1)));

        Induction early = Explorer.induct(protocol, ExplorationOptions.of(1).withRounds(10));
        Induction late = Explorer.induct(protocol, ExplorationOptions.of(1).withRounds(11));

        assertThat(early).isInstanceOf(Induction.Kept.class);
        assertThat(early.summary().strength()).isEqualTo("INDUCTIVE n=1 values=2 rounds=10");
        assertThat(late)
                .isInstanceOfSatisfying(
                        Induction.Broken.class,
                        broken -> assertThat(broken.round()).isEqualTo(10));
    }

    /** Keeps the phase after the last one in which it heard of anybody, and the one before. */
    static final class Stamps extends Adversaries.OfNumbers {
        int stamp;
        int older;

        @Override
        void hear(Mailbox<Integer> in) {
            if (!in.isEmpty()) {
                older = stamp;
                stamp = phase() + 1;
            }
        }
    }

    @Tag("medium")
    @Test
    void a_later_phase_stands_for_all_where_phases_are_clocks() {
        Induction kept = Explorer.induct(
                Protocol.of(
                        Stamps::new,
                        spec -> spec.invariant(
                                "stamps are in order and of earlier phases",
                                g -> g.forAll(p ->
                                        p.stamp <= g.phase() && (p.stamp == 0 ? p.older == 0 : p.older < p.stamp)))),
                ExplorationOptions.of(2));
        Induction broken = Explorer.induct(
                Protocol.of(
                        Stamps::new,
                        spec -> spec.invariant(
                                "all have the same", g -> g.forAll(p -> g.forAll(q -> p.older == q.older)))),
                ExplorationOptions.of(2));

        assertThat(kept).isInstanceOf(Induction.Kept.class);
        assertThat(kept.summary().domains()).contains("stamp (6 values)", "older (6 values)");
        assertThat(broken).isInstanceOf(Induction.Broken.class);
    }

    static final class PutsOutBadly extends Adversaries.OfNumbers {
        @Override
        void hear(Mailbox<Integer> in) {
            got = 0;
        }

        @Override
        protected Optional<Integer> output() {
            return got < 0 ? Optional.empty() : Optional.of(1 / got);
        }
    }

    @Test
    void an_output_that_throws_is_found_in_a_state() {
        Induction induction = Explorer.induct(
                Protocol.of(PutsOutBadly::new, spec -> spec.invariant("true", g -> true)), ExplorationOptions.of(1));

        assertThat(induction)
                .isInstanceOfSatisfying(
                        Induction.Broken.class,
                        broken -> assertThat(broken.claim()).isEqualTo("definedness"));
    }

    @Test
    void nothing_is_kept_by_code_that_may_do_another_thing_the_next_time() {
        Induction induction = Explorer.induct(
                Protocol.of(Impurities.CountsCalls::new, spec -> spec.invariant("true", g -> true)),
                ExplorationOptions.of(1));

        assertThat(induction)
                .isInstanceOfSatisfying(
                        Induction.Exhausted.class,
                        it -> assertThat(it.why())
                                .startsWith("nothing broken was found, but the code may be nondeterministic: "));
    }
}
