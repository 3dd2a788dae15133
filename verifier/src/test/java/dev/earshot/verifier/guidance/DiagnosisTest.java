package dev.earshot.verifier.guidance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.prove.reduction.Tier;
import dev.earshot.verifier.prove.smt.Effort;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.verdict.Diagnosis;
import dev.earshot.verifier.verdict.Diagnosis.Cause;
import dev.earshot.verifier.verdict.Example;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An open verdict shows a state, the likelier cause and one step, and whoever takes that step gets further. */
@Tag("slow")
class DiagnosisTest {
    /** Adopts the latest vote and counts the votes; in the next round it shows the count. */
    static final class Adopt extends RoundProcess<Boolean, Integer> {
        record Vote(int x, int ts) {}

        int x;
        int ts;
        int counted;
        int shown;
        boolean alone;

        @Override
        protected void init(Boolean input) {
            x = input ? 1 : 0;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Show(), new Take());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Take extends Round<Vote> {
            @Override
            public void send(Outbox<Vote> out) {
                out.broadcast(new Vote(x, ts));
            }

            @Override
            public void update(Mailbox<Vote> in) {
                counted = in.size();
                if (!in.isEmpty()) {
                    x = in.maxBy(Vote::ts).x();
                }
            }
        }

        final class Show extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(alone);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                shown = counted;
                alone = in.isEmpty();
            }
        }
    }

    private static Report adopt(Specification<Adopt> claims) {
        return ToyBudget.verifier().verify(Protocol.of(Adopt::new, claims));
    }

    private static Report withoutInference(Specification<Adopt> claims) {
        return new Verifier(ToyBudget.options().quickly(), Progress.none(), Reader.create())
                .verify(Protocol.of(Adopt::new, claims));
    }

    private static Report poll(Specification<Poll> claims) {
        return ToyBudget.verifier().verify(Protocol.of(Poll::new, claims));
    }

    private static ClaimReport claim(Report report, String claim) {
        return report.claims().stream()
                .filter(each -> each.name().equals(claim))
                .findFirst()
                .orElseThrow();
    }

    private static Diagnosis diagnosis(ClaimReport claim) {
        return claim.diagnosis().orElseThrow();
    }

    private static String next(ClaimReport claim) {
        return claim.verdict() instanceof Verdict.Unknown unknown
                ? unknown.hint()
                : ((Verdict.NotInductive) claim.verdict()).hint();
    }

    private static void fewShown(Spec<Adopt> spec) {
        spec.invariant("few shown", g -> g.forAll(p -> p.shown <= g.n()));
    }

    @Test
    void a_claim_that_throws_is_told_to_guard_the_operation() {
        Report report = withoutInference(spec ->
                spec.property("shown", g -> g.forAll(p -> List.of(1).get(p.shown - 1) > 0)));

        assertThat(next(claim(report, "every operation is defined"))).startsWith("guard the operation in the claim");
    }

    @Test
    void only_the_fields_on_which_the_violation_depends_are_named() {
        ClaimReport claim = claim(withoutInference(DiagnosisTest::fewShown), "few shown");

        assertThat(claim.verdict()).isInstanceOf(Verdict.NotInductive.class);
        assertThat(diagnosis(claim).cause()).isEqualTo(Cause.CLAIM);
        assertThat(next(claim))
                .isEqualTo("state an invariant .after(Adopt.Take.class) that excludes the first state: the violation"
                        + " depends on counted, and no premise about that state mentions counted");
    }

    @Test
    void good_rounds_that_miss_their_claim_are_told_of_a_then_first() {
        Report report = withoutInference(spec ->
                spec.termination("ends").then("few shown", g -> g.forAll(p -> p.shown <= g.n())));

        assertThat(next(claim(report, "ends")))
                .startsWith("add good rounds in front, whose then(name, claim) excludes the first state; or, if no run"
                        + " reaches it, state an invariant .after(Adopt.Take.class)");
    }

    @Test
    void who_is_alive_is_named_like_a_field() {
        ClaimReport claim = claim(
                withoutInference(spec ->
                        spec.invariant("few shown", g -> g.forAll(p -> !g.alive(p) || p.shown <= g.n()))),
                "few shown");

        assertThat(next(claim)).contains("depends on counted and who is alive");
    }

    @Test
    void a_property_that_should_be_an_invariant_is_named() {
        ClaimReport claim = claim(
                adopt(spec -> {
                    fewShown(spec);
                    spec.property("few counted", g -> g.forAll(p -> p.counted <= g.n()));
                }),
                "few shown");

        assertThat(next(claim))
                .isEqualTo("state \"few counted\" with spec.invariant instead of spec.property; then it and this"
                        + " obligation are proved");
    }

    @Test
    void an_invariant_that_is_stated_after_too_few_rounds_is_named() {
        ClaimReport claim = claim(
                adopt(spec -> {
                    fewShown(spec);
                    spec.invariant("few counted", g -> g.forAll(p -> p.counted <= g.n()))
                            .after(Adopt.Show.class);
                }),
                "few shown");

        assertThat(next(claim))
                .isEqualTo("add Adopt.Take.class to the after(…) of \"few counted\"; with that, it and this obligation"
                        + " are proved");
    }

    @Test
    void a_claim_of_an_earlier_good_round_need_not_be_repeated() {
        ClaimReport claim = claim(
                adopt(spec -> spec.termination("shown")
                        .then()
                        .when(PerRound.complete())
                        .then("all counted", g -> g.forAll(p -> p.counted == g.n()))
                        .then("all shown", g -> g.forAll(p -> p.shown == g.n()))
                        .when(PerRound.complete())
                        .then("still counted", g -> g.forAll(p -> p.counted > 0))
                        .then("still shown", g -> g.forAll(p -> p.shown == g.n()))),
                "shown");

        assertThat(claim.verdict()).isInstanceOf(Verdict.Proved.class);
    }

    @Test
    void too_few_premises_are_no_counterexample_to_induction_and_the_missing_one_is_named() {
        ClaimReport claim = claim(
                adopt(spec -> {
                    fewShown(spec);
                    spec.invariant("no timestamps", g -> g.forAll(p -> p.ts == 0));
                    spec.invariant("binary", g -> g.forAll(p -> p.x <= 1));
                    spec.invariant("few counted", g -> g.forAll(p -> p.counted <= g.n()));
                    spec.proof("few shown").using("no timestamps");
                }),
                "few shown");

        assertThat(claim.verdict()).isInstanceOf(Verdict.Unknown.class);
        assertThat(next(claim))
                .isEqualTo("add \"few counted\" to spec.proof(\"few shown\").using(…); then this obligation is proved");
    }

    @Test
    void a_tie_that_decides_is_shown_with_both_messages() {
        ClaimReport claim = claim(
                adopt(spec -> {
                    spec.assume(PerRound.complete());
                    spec.invariant("binary", g -> g.forAll(p -> p.ts == 0 && (p.x == 0 || p.x == 1)));
                    spec.invariant("agreed", g -> g.phase() == 0 || g.forAll(p -> g.forAll(q -> p.x == q.x)))
                            .after(Adopt.Take.class);
                }),
                "agreed");

        assertThat(diagnosis(claim).details())
                .singleElement()
                .asString()
                .startsWith("a tie decides: in Take, maxBy(…) of p0 may give ")
                .contains("Vote[x=0, ts=0] from p", "Vote[x=1, ts=0] from p");
        assertThat(next(claim)).startsWith("break the tie with maxBy(key, second)");
        Example example = diagnosis(claim).example().orElseThrow();
        assertThat(example.source()).isEqualTo(Example.Source.MODEL);
        assertThat(example.processes()).allSatisfy(it -> assertThat(it).containsKeys("x", "ts", "heard"));
    }

    @Test
    void a_missing_witness_is_the_provers_fault_and_is_printed_to_paste() {
        Report report = poll(Poll::seats);
        ClaimReport claim = claim(report, "no gaps");

        assertThat(diagnosis(claim).lines())
                .element(0)
                .asString()
                .startsWith(
                        "no counterexample, but a state in which the premises hold and the open case applies (n=3,");
        assertThat(diagnosis(claim).lines()).contains("  p2: seat=2");
        assertThat(diagnosis(claim).cause()).isEqualTo(Cause.PROVER);
        // GuidanceTest proves the claims with these statements
        assertThat(diagnosis(claim).paste())
                .containsExactly("spec.proof(\"no gaps\").witness((g, p, q) -> q.id().equals(p.left()));");
        assertThat(diagnosis(claim(report, "seat 0 is taken")).paste())
                .containsExactly("spec.proof(\"seat 0 is taken\").witness((g, q) -> q.id().equals(q.inTurn(0)));");
    }

    @Test
    void a_wrong_witness_is_the_claims_fault() {
        ClaimReport claim = claim(
                poll(spec -> {
                    Poll.seats(spec);
                    spec.proof("no gaps").witness((g, p, q) -> q.id().equals(p.id()));
                }),
                "no gaps");

        assertThat(diagnosis(claim).cause()).isEqualTo(Cause.CLAIM);
        assertThat(diagnosis(claim).evidence())
                .matches("the witness at DiagnosisTest.java:\\d+ is wrong in this state");
    }

    @Test
    void an_assumption_that_is_not_shown_possible_gets_heard_of_sets_to_generalise() {
        ClaimReport claim = claim(poll(Poll::silence), "just one is silent");

        assertThat(diagnosis(claim).example().orElseThrow().processes())
                .hasSize(3)
                .allSatisfy(it -> assertThat(it).containsKey("heard"));
        assertThat(next(claim)).contains("spec.proof(\"just one is silent\").heardOf((g, p, q) -> …)");
    }

    @Tag("heavy")
    @Test
    void a_true_claim_without_a_proof_is_the_provers_fault_and_asks_for_no_invariant() {
        ClaimReport claim = claim(
                adopt(spec -> spec.property(
                        "positions",
                        g -> g.forAll(p -> g.count(q -> q.right().index() < p.position()) == p.position()))),
                "positions");

        assertThat(diagnosis(claim).cause()).isEqualTo(Cause.PROVER);
        assertThat(diagnosis(claim).evidence()).endsWith("so no invariant is missing at these sizes");
        assertThat(diagnosis(claim).example().orElseThrow().source()).isEqualTo(Example.Source.OPEN_CASE);
        assertThat(next(claim))
                .isEqualTo(
                        "\"positions\" reads no field, so no invariant helps; split it into its conjuncts, or state the"
                                + " part after \"to show\" without a count or an existential");
    }

    @Tag("heavy")
    @Test
    void a_lemma_is_advised_about_the_field_whose_change_the_prover_cannot_follow() {
        ClaimReport claim = claim(
                adopt(spec -> spec.step(
                        "positions",
                        (g, after) -> g.forAll(p -> after.at(p).shown == p.shown
                                || after.at(p).alone
                                || g.count(q -> q.right().index() < p.position()) == p.position()))),
                "positions");

        assertThat(next(claim))
                .isEqualTo(
                        "Show is proved for \"positions\" where it leaves shown unchanged, so state as a lemma what a"
                                + " process's new shown after Show implies about the state before it:"
                                + " spec.lemma(\"…\", (before, after) -> …).in(Adopt.Show.class)");
    }

    @Tag("heavy")
    @Test
    void no_lemma_is_advised_for_a_round_that_changes_no_field_of_the_claim() {
        ClaimReport claim = claim(
                adopt(spec -> spec.step(
                        "positions",
                        (g, after) -> g.forAll(p -> after.at(p).ts == 1
                                || g.count(q -> q.right().index() < p.position()) == p.position()))),
                "positions");

        assertThat(next(claim)).startsWith("Show changes no field of \"positions\", so no lemma about it helps");
    }

    @Test
    void a_step_that_only_larger_groups_break_is_not_blamed_on_the_prover_beside_a_failing_invariant() {
        Report report = adopt(spec -> {
            fewShown(spec);
            spec.invariant("small or alone", g -> g.n() < 5 || g.forAll(p -> p.shown >= 0));
        });

        assertThat(claim(report, "small or alone").verdict()).isInstanceOf(Verdict.NotInductive.class);
    }

    @Test
    void runs_are_searched_no_further_only_if_inference_closes_every_obligation() {
        Report mendable = adopt(DiagnosisTest::fewShown);
        Report broken = adopt(spec -> {
            fewShown(spec);
            spec.property("never four", g -> g.forAll(p -> p.counted != 4));
        });

        assertThat(mendable.notes()).anyMatch(note -> note.startsWith("the claims are true"));
        assertThat(broken.notes()).noneMatch(note -> note.startsWith("the claims are true"));
        assertThat(claim(broken, "never four").verdict()).isInstanceOf(Verdict.Refuted.class);
    }

    @Test
    void the_letter_in_the_name_of_an_assumption_is_explained_if_the_parameter_has_another() {
        Report report = ToyBudget.verifier().verify(Protocol.of(() -> new Backed(0), spec -> {
            spec.constrain("n > f", p -> 0 <= p.f && p.f < p.n());
            spec.assume(PerRound.allButAtMost(p -> p.f));
            spec.assume(ValueFaults.atMostAltered(p -> p.f));
        }));

        assertThat(report.notes())
                .filteredOn(note -> note.contains("is given in terms of"))
                .singleElement()
                .asString()
                .startsWith("the alpha of at-most-altered(alpha) is given in terms of f: forall p.");
    }

    @Tag("heavy")
    @Test
    void a_lemma_without_a_proof_asks_for_no_further_lemma() {
        ClaimReport claim = claim(
                adopt(spec -> spec.lemma(
                                "positions",
                                (g, after) ->
                                        g.forAll(p -> g.count(q -> q.right().index() < p.position()) == p.position()))
                        .in(Adopt.Show.class)),
                "positions");

        assertThat(next(claim)).startsWith("weaken this lemma").doesNotContain("spec.lemma");
    }

    /** Adopts a value that more than f have sent. */
    static final class Backed extends RoundProcess<Boolean, Boolean> {
        @Parameter("how many may fail")
        final int f;

        boolean x;

        Backed(int f) {
            this.f = f;
        }

        @Override
        protected void init(Boolean input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Back());
        }

        @Override
        protected Optional<Boolean> output() {
            return Optional.empty();
        }

        final class Back extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                if (in.exists(v -> in.countOf(v) > f)) {
                    x = in.any(v -> in.countOf(v) > f);
                }
            }
        }
    }

    @Test
    void the_state_of_an_open_proof_has_a_positive_parameter() {
        Report report = starved().verify(Protocol.of(() -> new Backed(0), spec -> {
            spec.constrain("n > 3f", p -> 0 <= p.f && 3 * p.f < p.n());
            spec.step("true is kept", (before, after) -> before.exists(p -> !p.x) || after.forAll(p -> p.x));
        }));
        ClaimReport claim = claim(report, "true is kept");

        assertThat(next(claim)).contains("such as how many processes held that value");
        assertThat(diagnosis(claim).example().orElseThrow().caption()).contains("n=4 f=1");
    }

    /** A verifier whose proofs run out of budget at once. */
    private static Verifier starved() {
        return withEfforts(Map.of());
    }

    /** A verifier whose strategies have these efforts by their tiers, and otherwise too little for any proof. */
    static Verifier withEfforts(Map<Tier, Effort> efforts) {
        Options toy = ToyBudget.options();
        Settings usual = toy.proving();
        List<Settings.Attempt> tiny = usual.attempts().stream()
                .map(each -> new Settings.Attempt(
                        each.tier(), efforts.getOrDefault(each.tier(), new Effort(50, 50)), each.seed()))
                .toList();
        Options options = new Options(
                new Settings(tiny, usual.finite(), 1, 3, 3),
                toy.running(),
                toy.runningInAll(),
                toy.runningTogether(),
                toy.largestRun(),
                toy.phases(),
                toy.validationCases(),
                toy.validationSeed(),
                toy.states(),
                toy.threads(),
                false);
        return new Verifier(options, Progress.none(), Reader.create());
    }

    @Test
    void more_effort_is_not_advised_just_because_the_budget_ran_out() {
        Report report = starved()
                .verify(Protocol.of(
                        Adopt::new, spec -> spec.invariant("few counted", g -> g.forAll(p -> p.counted <= g.n()))));

        assertThat(next(claim(report, "few counted")))
                .isEqualTo(
                        "split the invariant into smaller ones, to see which part the prover cannot derive from init");
    }

    @Test
    @Tag("heavy")
    void no_premises_are_advised_that_the_search_for_the_proof_would_drop() {
        // only the long attempt proves it from "range", and that drops "range" since small groups do not need it
        Verifier byPatterns = withEfforts(Map.of(Tier.EAGER, Effort.USUAL));

        Report report = byPatterns.verify(Protocol.of(GuidanceTest.LargeTally::new, GuidanceTest.LargeTally::claims));

        assertThat(diagnosis(claim(report, "adds up")).paste()).isEmpty();
        assertThat(next(claim(report, "adds up"))).contains("state as a lemma");
    }

    @Test
    void a_state_that_is_never_reached_is_told_from_one_that_is_only_far() {
        Report report = adopt(spec -> {
            spec.reachable("never", g -> g.exists(p -> p.ts == 1));
            spec.reachable("far", g -> g.phase() == 100_000);
        });

        assertThat(diagnosis(claim(report, "never")).cause()).isEqualTo(Cause.CLAIM);
        assertThat(diagnosis(claim(report, "far")).cause()).isEqualTo(Cause.PROVER);
    }
}
