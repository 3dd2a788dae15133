package dev.earshot.verifier.infer.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.infer.search.InvariantSuggestionsTest.Stages;
import dev.earshot.verifier.junit.Verification;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.refute.Instances;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.variation.Inference;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class InvariantSearchTest {
    /** Hands its input on through fields of several kinds. */
    static final class Relay extends DecidingProcess<Integer, Integer> {
        static final class Box {
            int held;
        }

        final Box box = new Box();
        int own;
        OptionalInt next = OptionalInt.empty();

        @Override
        protected void init(Integer input) {
            own = input;
            box.held = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Pass());
        }

        final class Pass extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(box.held);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (next.isPresent()) {
                    decide(next.getAsInt());
                }
                if (!in.isEmpty()) {
                    next = OptionalInt.of(in.any());
                }
            }
        }

        static final class Claims implements Specification<Relay> {
            @Override
            public void specify(Spec<Relay> spec) {
                spec.property("validity", Consensus.validity(p -> p.own));
                spec.termination("all decide").when(PerRound.majority()).then().then("decided", Consensus.allDecided());
            }
        }
    }

    private static InvariantSearch.InferenceResult search(Specification<Stages> claims, long effort) {
        Protocol<Stages> protocol = Protocol.of(Stages::new, claims);
        Prover prover = new Prover(Settings.USUAL);
        Session session = new Session(Reader.create().read(protocol).orElseThrow(), prover);
        return InvariantSearch.run(
                protocol, Instances.of(protocol)::among, session, prover, Set.of(), effort, (done, total, task) -> {});
    }

    private static Report verified(Specification<Stages> claims) {
        return new Verifier(Options.usual().validating(5), Progress.none(), Reader.create())
                .inferring(true)
                .verify(Protocol.of(Stages::new, claims));
    }

    private static void safety(Spec<Stages> spec) {
        spec.property("safe", g -> g.forAll(p -> !p.done || p.heard));
    }

    @Tag("medium")
    @Test
    void a_property_becomes_an_invariant_with_the_same_effort_each_time() {
        InvariantSearch.InferenceResult found = search(InvariantSearchTest::safety, InvariantSearch.EFFORT);

        assertThat(found.ending()).isEqualTo(InvariantSearch.StopReason.PROVED);
        assertThat(found.invariants())
                .extracting(it -> it.claim().name())
                .containsExactly("safe is kept", "if ready, heard");
        assertThat(search(InvariantSearchTest::safety, InvariantSearch.EFFORT).effort())
                .isEqualTo(found.effort());
    }

    @Test
    void an_open_property_gets_a_step_from_a_state_that_satisfies_it() {
        InvariantSearch.InferenceResult found = search(InvariantSearchTest::safety, InferenceBudget.QUESTION);

        InvariantSearch.FirstOpenGoal open = found.open().orElseThrow();
        assertThat(found.ending()).isEqualTo(InvariantSearch.StopReason.EXHAUSTED);
        assertThat(open.obligation().name()).isEqualTo("Only keeps: safe");
        assertThat(Evaluator.holds(
                        open.system().claims().get(0).at().get(0).formula(),
                        open.step().orElseThrow()))
                .isTrue();
    }

    @Test
    void a_run_against_a_claim_ends_the_search() {
        assertThat(search(spec -> spec.property("idle", g -> g.none(p -> p.done)), InvariantSearch.EFFORT)
                        .ending())
                .isEqualTo(InvariantSearch.StopReason.REFUTED);
    }

    @Tag("medium")
    @Test
    void good_rounds_need_no_claims_between_them() {
        Verification.of(verified(spec -> spec.termination("ends")
                        .when(PerRound.majority())
                        .then()
                        .then()
                        .then("done", g -> g.forAll(p -> p.done))))
                .assertProved();
    }

    @Tag("medium")
    @Test
    void a_good_round_that_comes_too_late_is_refuted() {
        Report report = verified(spec ->
                spec.termination("ends").then().when(PerRound.majority()).then("done", g -> g.forAll(p -> p.done)));

        assertThat(report.claims()).anyMatch(it -> it.verdict() instanceof Verdict.Refuted);
    }

    @Tag("medium")
    @Test
    void conditions_in_a_row_are_of_one_round_and_a_refutation_says_so() {
        Report report = verified(spec -> spec.termination("ends")
                .when(PerRound.majority())
                .when(PerRound.complete())
                .then("done", g -> g.forAll(p -> p.done)));

        assertThat(report.notes())
                .contains(
                        "\"ends\" has one good round, since each then is one round; if its conditions are for successive rounds, put then() between them");
    }

    private static GoodPhases<Stages> bare(Spec<Stages> spec) {
        return spec.termination("ends")
                .when(PerRound.majority())
                .then()
                .then()
                .then("done", g -> g.forAll(p -> p.done));
    }

    @Tag("medium")
    @Test
    void a_pasted_claim_of_a_good_round_is_checked() {
        Report report = verified(spec -> {
            bare(spec);
            spec.afterGoodRound("ends", 1, "done early", g -> g.forAll(p -> p.done));
        });

        assertThat(report.claims()).anyMatch(it -> it.verdict() instanceof Verdict.Refuted);
    }

    @Test
    void a_pasted_claim_replaces_neither_the_goal_nor_later_rounds() {
        assertThatThrownBy(() -> search(
                        spec -> {
                            bare(spec);
                            spec.afterGoodRound("ends", 3, "anything", g -> true);
                        },
                        0))
                .hasMessageContaining("no termination \"ends\" so far ends its round 3 with a bare then()");
        assertThatThrownBy(() -> search(
                        spec -> {
                            GoodPhases<Stages> chain = bare(spec);
                            spec.afterGoodRound("ends", 1, "anything", g -> true);
                            chain.then("more", g -> false);
                        },
                        0))
                .hasMessageContaining("after afterGoodRound; state all its rounds first");
    }

    @Test
    void the_last_good_round_needs_a_goal() {
        assertThatThrownBy(() -> search(spec -> spec.termination("ends").then(), 0))
                .hasMessageContaining("does not end in a goal: give the last then() a name and a claim");
    }

    @Tag("medium")
    @Test
    void the_java_of_objects_and_optional_numbers_compiles_and_is_proved() {
        Inference.Result found = new Inference(
                        Options.usual().validating(5), Progress.none(), Reader.create(), ProofStore.none())
                .infer(Relay.class, Map.of(), Set.of());

        Verification.of(found.report()).assertProved();
        assertThat(String.join("\n", found.statements()))
                .contains("p.box.held", "p.next.getAsInt()")
                .doesNotContain("spec.afterGoodRound");
    }
}
