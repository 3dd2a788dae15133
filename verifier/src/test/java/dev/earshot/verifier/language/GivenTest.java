package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.ClaimResult;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.answer.Induction;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.util.HashSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is given of the initial states is assumed by proofs, and so by whatever begins runs. */
class GivenTest {
    /** Decides whatever it hears, which is right only where all begin with the same. */
    static final class Trusting extends DecidingProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Hear());
        }

        final class Hear extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (!in.isEmpty()) {
                    x = in.any();
                    decide(x);
                }
            }
        }
    }

    private static Protocol<Trusting> given(Specification<Trusting> given) {
        return Protocol.of(Trusting::new, (Spec<Trusting> spec) -> {
            given.specify(spec);
            spec.invariant("values stay", (init, now) -> now.forAll(p -> init.exists(q -> q.x == p.x)));
            spec.invariant("decided is a value", g -> g.forAll(p -> !p.decided() || p.decided(p.x)));
            spec.property("all decide the same", Consensus.atMost(1));
        });
    }

    private static final Protocol<Trusting> NOTHING = given(spec -> {});
    private static final Protocol<Trusting> SAME =
            given(spec -> spec.given("all begin with the same", g -> g.forAll(p -> g.forAll(q -> p.x == q.x))));
    private static final Protocol<Trusting> IMPOSSIBLE =
            given(spec -> spec.given("all and none are positive", g -> g.forAll(p -> p.x > 0) && g.none(p -> p.x > 0)));

    private static Report report(Protocol<?> protocol) {
        return ToyBudget.verifier(100).verify(protocol);
    }

    private static List<String> verdicts(Protocol<?> protocol) {
        return report(protocol).claims().stream()
                .map(claim -> claim.verdict().strength() + " " + claim.name())
                .toList();
    }

    @Tag("medium")
    @Test
    void proofs_are_about_runs_that_begin_as_given() {
        assertThat(verdicts(NOTHING)).contains("REFUTED n=2 all decide the same");
        assertThat(verdicts(SAME))
                .containsExactly(
                        "PROVED for all n with: all begin with the same values stay",
                        "PROVED for all n with: all begin with the same decided is a value",
                        "PROVED for all n with: all begin with the same all decide the same");
    }

    @Tag("medium")
    @Test
    void where_no_initial_state_is_as_given_nothing_is_proved() {
        assertThat(verdicts(IMPOSSIBLE))
                .contains("VACUOUS all and none are positive")
                .noneMatch(it -> it.startsWith("PROVED"));
    }

    @Tag("medium")
    @Test
    void what_is_given_may_throw_of_some_inputs_and_then_definedness_is_left_open() {
        Protocol<Trusting> throwing = given(spec -> spec.given(
                "some begin with more than five",
                g -> g.exists(p -> {
                    if (p.x == 0) {
                        throw new IllegalStateException("nothing");
                    }
                    return p.x > 5;
                })));

        assertThat(report(throwing).claims())
                .filteredOn(claim -> claim.name().equals("every operation is defined"))
                .singleElement()
                .satisfies(claim -> assertThat(claim.verdict().toString())
                        .startsWith("Unknown")
                        .contains("it is false in an initial state, of 1 process"))
                .satisfies(claim ->
                        assertThat(claim.diagnosis().orElseThrow().lines()).anyMatch(line -> line.contains("x=0")));
    }

    @Tag("medium")
    @Test
    void where_no_inputs_that_are_tried_are_as_given_a_note_says_so_of_each_group() {
        Protocol<Trusting> years = given(spec -> spec.given("inputs are years", g -> g.forAll(p -> p.x >= 1900)));

        assertThat(report(years).notes())
                .contains("the proofs were not cross-checked by exploration: n=2 (nothing: no inputs that were"
                        + " tried with n=2 satisfy the preconditions: \"inputs are years\"), n=3 (nothing: no"
                        + " inputs that were tried with n=3 satisfy the preconditions: \"inputs are years\")");
    }

    @Test
    void what_is_given_can_ask_for_what_states_do_not_keep() {
        Protocol<Trusting> asking = given(spec -> spec.given(
                "it is early, and all begin with the same",
                g -> g.round() == 0 && g.forAll(p -> g.alive(p) && g.forAll(q -> p.x == q.x))));

        assertThat(explored(asking, true)).isEqualTo(ClaimResult.Outcome.HOLDS);
    }

    private static ClaimResult.Outcome explored(Protocol<?> protocol, boolean reduced) {
        ExplorationOptions options = ExplorationOptions.of(2).withValues(2);
        return Explorer.explore(protocol, reduced ? options : options.withoutReductions()).summary().claims().stream()
                .filter(result -> result.claim().equals("all decide the same"))
                .findFirst()
                .orElseThrow()
                .outcome();
    }

    @Test
    void runs_that_begin_otherwise_are_not_explored() {
        for (boolean reduced : List.of(true, false)) {
            assertThat(explored(NOTHING, reduced)).isEqualTo(ClaimResult.Outcome.REFUTED);
            assertThat(explored(SAME, reduced))
                    .isEqualTo(reduced ? ClaimResult.Outcome.HOLDS : ClaimResult.Outcome.NOT_REFUTED);
            assertThat(explored(IMPOSSIBLE, reduced)).isEqualTo(ClaimResult.Outcome.UNDECIDED);
        }
    }

    /** Where nothing but what is claimed is near, so that initial states are put into classes. */
    static final class Alike implements Specification<Trusting> {
        @Override
        public void specify(Spec<Trusting> spec) {
            spec.given("all begin with the same", g -> g.distinct(p -> p.x) == 1);
            spec.invariant("values stay", (init, now) -> now.forAll(p -> init.exists(q -> q.x == p.x)));
            spec.property("all have the same", g -> g.distinct(p -> p.x) == 1);
        }
    }

    /** The same of processes that are told apart. */
    static final class Falling implements Specification<Trusting> {
        @Override
        public void specify(Spec<Trusting> spec) {
            spec.given("the first has most", g -> g.forAll(p -> p.x == g.n() - 1 - p.id().index()));
            spec.invariant("values stay", (init, now) -> now.forAll(p -> init.exists(q -> q.x == p.x)));
            spec.property("all decide the same", Consensus.atMost(1));
        }
    }

    @Test
    void claims_on_initial_and_later_states_are_about_runs_that_begin_as_given() {
        Protocol<Trusting> alike = Protocol.of(Trusting::new, new Alike());
        Protocol<Trusting> falling = Protocol.of(Trusting::new, new Falling());

        assertThat(Explorer.explore(alike, ExplorationOptions.of(2))).isInstanceOf(Exploration.Holds.class);
        assertThat(Explorer.induct(alike, ExplorationOptions.of(2))).isInstanceOf(Induction.Kept.class);
        assertThat(Explorer.explore(falling, ExplorationOptions.of(2)))
                .isInstanceOfSatisfying(
                        Exploration.Refuted.class,
                        refuted -> assertThat(refuted.counterexamples())
                                .extracting(found -> found.trace().schedule().inputs())
                                .containsExactly(List.of(1, 0)));
    }

    @Test
    void inputs_are_made_up_as_given_and_others_refused() {
        assertThat(Sampler.of(NOTHING, 3).runs(50).sample().failure()).isPresent();
        assertThat(Sampler.of(SAME, 3).runs(50).sample().failure()).isEmpty();
        assertThat(new HashSet<>(SAME.someInputs(3))).hasSize(1);
        assertThatThrownBy(() -> IMPOSSIBLE.someInputs(2))
                .hasMessage("no inputs of Trusting among 2 were found in 1000 tries that satisfy the preconditions"
                        + " \"all and none are positive\"; generated inputs are a few small values, so let init()"
                        + " derive such a state from them, or give the inputs yourself");
        assertThatThrownBy(() -> SAME.requireGiven(List.of(1, 2)))
                .hasMessage("the inputs 1,2 of Trusting violate the precondition \"all begin with the same\", so the"
                        + " claims do not cover such a run");
    }
}
