package dev.earshot.verifier.guidance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.classes.Refusal;
import dev.earshot.verifier.explore.Explorer;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.WitnessInstantiation;
import dev.earshot.verifier.pipeline.search.NextStatement;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.reduction.Tier;
import dev.earshot.verifier.prove.reduction.encoding.EncodingFeature;
import dev.earshot.verifier.prove.smt.Effort;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.ProofSearch;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.SearchResult;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.prove.smt.strategy.ProofStrategy;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Guidance gives proofs that are not found without it, and none of a false claim. */
class GuidanceTest {
    private static final Effort EFFORT = new Effort(600_000, 600_000);

    private final Prover prover = new Prover(new Settings(
            Settings.USUAL.attempts().stream()
                    .map(each -> new Settings.Attempt(each.tier(), EFFORT, each.seed()))
                    .toList(),
            EFFORT,
            1,
            3,
            3));

    /** Raises a flag on hearing of anybody, and lowers it again. */
    static final class Flag extends RoundProcess<Boolean, Boolean> {
        boolean up;
        boolean marked;

        @Override
        protected void init(Boolean input) {
            marked = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Raise(), new Lower());
        }

        @Override
        protected Optional<Boolean> output() {
            return Optional.empty();
        }

        final class Raise extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                up = !in.isEmpty();
            }
        }

        final class Lower extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {}

            @Override
            public void update(Mailbox<Boolean> in) {
                up = false;
            }
        }
    }

    /** Checks a tally in large groups only, so that small ones do not tell which invariants its proof needs. */
    static final class LargeTally extends RoundProcess<Integer, Boolean> {
        int x;
        int y;
        boolean addsUp = true;

        @Override
        protected void init(Integer input) {
            x = 0;
            y = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Tally());
        }

        @Override
        protected Optional<Boolean> output() {
            return Optional.empty();
        }

        static void claims(Spec<LargeTally> spec) {
            spec.invariant("adds up", g -> g.forAll(p -> p.addsUp));
            spec.invariant("range", g -> g.forAll(p -> 0 <= p.x && p.x <= 2));
            spec.invariant(
                    "irrelevant",
                    g -> g.count(p -> p.y < 0)
                                    + g.count(p -> p.y == 0)
                                    + g.count(p -> p.y == 1)
                                    + g.count(p -> p.y == 2)
                                    + g.count(p -> p.y == 3)
                                    + g.count(p -> p.y > 3)
                            <= g.n());
            spec.invariant(
                    "irrelevant too",
                    g -> g.forAll(p ->
                            g.forAll(q -> p.y > q.y || g.count(r -> r.y <= p.y) <= g.count(r -> r.y <= q.y))));
        }

        final class Tally extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                addsUp = n() < 9 || in.countOf(0) + in.countOf(1) + in.countOf(2) >= in.size();
            }
        }
    }

    private static RoundSystem read(Protocol<?> protocol) {
        return Reader.create().read(protocol).system().orElseThrow();
    }

    private static RoundSystem flag(Specification<Flag> claims) {
        return read(Protocol.of(Flag::new, claims));
    }

    private static RoundSystem poll(Specification<Poll> claims) {
        return read(Protocol.of(Poll::new, claims));
    }

    private static ProofObligation obligation(RoundSystem system, String name) {
        return Obligations.of(system).stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private Outcome outcome(RoundSystem system, String name) {
        return prover.prove(obligation(system, name).alternatives().get(0));
    }

    /** Without the strategy that needs no guidance for these small examples. */
    private Outcome byPatterns(RoundSystem system, String name) {
        Sequent sequent = obligation(system, name).alternatives().get(0);
        ProofStrategy fromAllPremises = new ProofStrategy(
                "from-all",
                ProofStrategy.Stage.LAST,
                Tier.EAGER,
                ProofStrategy.Premises.ALL,
                ProofStrategy.CaseSplitting.SPLIT);
        List<ProofStrategy> strategies = Stream.concat(
                        ProofStrategy.TABLE.stream().filter(it -> !it.encoding().has(EncodingFeature.BY_MODELS)),
                        Stream.of(fromAllPremises))
                .toList();
        return new ProofSearch.Goal(prover, sequent, strategies)
                .prove(prover.searched(List.of(sequent), 1).get(0), Prover.Patience.WHOLE);
    }

    private static List<String> premises(RoundSystem system, String name) {
        return obligation(system, name).alternatives().get(0).hypotheses().stream()
                .map(Labelled::label)
                .filter(label -> system.stated().contains(label.replace(", after", "")))
                .toList();
    }

    private static List<String> refusals(Specification<Flag> claims) {
        return Reader.create().read(Protocol.of(Flag::new, claims)).refusals().stream()
                .map(Refusal::message)
                .toList();
    }

    private static Verdict verdict(Report report, String claim) {
        return report.claims().stream()
                .filter(each -> each.name().equals(claim))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    private static final Specification<Flag> GUIDED = spec -> {
        spec.invariant("down", g -> g.none(p -> p.up)).after(Flag.Lower.class);
        spec.invariant("few", g -> g.count(p -> p.up) <= g.n());
        spec.lemma("first", (before, after) -> before.forAll(p -> after.at(p).marked == p.marked));
        spec.lemma("second", (before, after) -> after.none(p -> p.up)).in(Flag.Lower.class);
        spec.step("step", (before, after) -> after.forAll(p -> p.marked == before.at(p).marked));
        spec.property("property", g -> g.count(p -> p.up) >= 0);
        spec.proof("step").using("few").using("second");
    };

    @Test
    void a_lemma_has_only_earlier_lemmas_and_no_invariant_at_the_end_of_its_round() {
        RoundSystem system = flag(GUIDED);

        assertThat(premises(system, "lemma for Lower: first")).containsExactly("few");
        assertThat(premises(system, "lemma for Lower: second")).containsExactly("few", "first");
        assertThat(premises(system, "Lower keeps: down")).containsExactly("few", "first", "second");
        assertThat(premises(system, "Raise keeps: few")).containsExactly("down", "few", "first");
        assertThat(premises(system, "at the start of Lower: property")).containsExactly("few");
        assertThat(premises(system, "across Lower: step")).containsExactly("few", "few, after", "second");
        assertThat(obligation(system, "lemma for Lower: second").isFoundation()).isTrue();
    }

    @Test
    void a_good_round_after_another_is_advised_a_then_and_no_invariant() {
        RoundSystem system = flag(spec -> spec.termination("ends").then().then("lowered", g -> g.none(p -> p.up)));
        ProofObligation second = obligation(system, "good round 2, Lower: lowered");

        assertThat(NextStatement.forOpenGoal(second))
                .isEqualTo("state what holds after good round 1 in its then(name, claim)");
        assertThat(NextStatement.excluding(second, 0, "", "the first state"))
                .isEqualTo("state what holds after good round 1 in its then(name, claim), so that it excludes the"
                        + " first state");
        assertThat(NextStatement.excluding(second, 1, "", "the first state")).startsWith("add good rounds in front");
    }

    @Test
    void guidance_for_a_termination_reaches_all_its_rounds_and_that_for_one_round_only_this_one() {
        RoundSystem system = flag(spec -> {
            GUIDED.specify(spec);
            spec.termination("ends")
                    .when("one is heard", g -> g.forAll(p -> g.heardCount(p) == 1))
                    .then("one is up", g -> g.exists(p -> p.up))
                    .then("lowered", g -> g.none(p -> p.up));
            spec.proof("ends").using("few").heardOf((g, p, q) -> q.id().equals(p.left()));
            spec.proof("ends: lowered").using("second");
            spec.proof("ends: one is up").witness((g, q) -> q.id().equals(q.inTurn(0)));
        });
        Sequent sets = obligation(system, "good round 1, Raise: possible: one is heard")
                .alternatives()
                .get(0);

        assertThat(premises(system, "good round 1, Raise: one is up")).containsExactly("few");
        assertThat(premises(system, "good round 2, Lower: lowered")).containsExactly("few", "second");
        assertThat(outcome(system, "good round 1, Raise: one is up")).isInstanceOf(Outcome.Proved.class);
        assertThat(sets.goal().label()).startsWith("the heard-of sets given at GuidanceTest.java:");
        assertThat(prover.prove(sets)).isInstanceOf(Outcome.Proved.class);
    }

    @Test
    void lemmas_are_proved_whichever_claims_are_asked_for() {
        assertThat(Obligations.of(flag(GUIDED).withClaims(Set.of("property"))))
                .extracting(ProofObligation::claim)
                .contains("first", "second")
                .doesNotContain("step");
    }

    @Test
    void a_copy_of_a_specification_keeps_the_guidance_for_what_it_keeps() {
        Protocol<Flag> whole = Protocol.of(Flag::new, GUIDED);

        RoundSystem part = read(whole.withClaims(spec -> spec.include(whole.spec(), name -> !name.equals("few"))));

        assertThat(premises(part, "across Lower: step")).containsExactly("second");
        assertThat(read(whole.withClaims(spec -> spec.include(whole.spec(), "few"::equals)))
                        .claims())
                .hasSize(1);
    }

    @Test
    void guidance_that_names_nothing_or_is_circular_or_does_not_fit_is_refused() {
        List<String> refused = refusals(spec -> {
            GUIDED.specify(spec);
            spec.assume(PerRound.complete());
            spec.reachable("raised", g -> g.exists(p -> p.up));
            spec.proof("proprety").using();
            spec.proof("down").using("fwe");
            spec.proof("down").using("nothing of the kind");
            spec.proof("first").using("second");
            spec.proof("second").using("second");
            spec.proof("down").using("property");
            spec.proof("down").using("step");
            spec.proof("property").using("first");
            spec.proof("raised").witness((g, q) -> q.up);
            spec.proof("complete").using("few");
            spec.proof("few").heardOf((g, p, q) -> true);
            spec.proof("down").witness((g, q) -> q.up);
        });

        assertThat(refused)
                .containsExactly(
                        "there is no claim \"proprety\" whose proof could be guided; did you mean \"property\"?",
                        "the proof of \"down\" cannot use \"fwe\": there is no such invariant or lemma; did you mean \"few\"?",
                        "the proof of \"down\" cannot use \"nothing of the kind\": there is no such invariant or lemma;"
                                + " there are \"down\", \"few\", \"first\", \"second\"",
                        "the proof of \"first\" cannot use \"second\": a lemma may use only the lemmas stated before it,"
                                + " which rules out circles",
                        "the proof of \"second\" cannot use \"second\": a lemma may use only the lemmas stated before it,"
                                + " which rules out circles",
                        "the proof of \"down\" cannot use \"property\", which is a property; state it as an invariant",
                        "the proof of \"down\" cannot use \"step\", which is a step claim; state it as a lemma",
                        "the proof of \"property\" cannot use \"first\": a lemma is about a round, and a property about one"
                                + " state; state the property as an invariant",
                        "\"raised\" is a reachable claim, which has no proof to guide",
                        "\"complete\" is an assumption, which is only shown to be possible; guide that with heardOf(…)",
                        "heardOf(…) shows that an assumption or a when(…) is possible, but \"few\" is an invariant",
                        "the witness is unused: \"down\" claims no exists(…) or existsValue(…) over processes");
    }

    @Test
    void heard_of_sets_cannot_be_given_in_terms_of_themselves() {
        assertThat(refusals(spec -> {
                    spec.assume("never", g -> g.forAll(p -> g.heardCount(p) > g.n()));
                    spec.proof("never").heardOf((g, p, q) -> g.heard(q, p));
                }))
                .singleElement()
                .asString()
                .contains("where the heard-of sets are not known");
    }

    @Test
    void a_goal_with_witnesses_is_equivalent_to_the_claim_however_wrong_they_are() {
        List<StateClaim<Flag>> shapes = List.of(
                g -> g.exists(p -> p.up),
                g -> !g.none(p -> p.up) && !g.exists(p -> p.marked),
                g -> g.forAll(p -> !p.marked || g.exists(q -> q.up && !q.id().equals(p.id()))),
                g -> !g.exists(p -> g.forAll(q -> q.up == p.marked)),
                g -> g.exists(p -> g.exists(q -> p.up && !q.up)) || g.count(p -> g.exists(q -> q.up != p.up)) == 1);
        RoundSystem system = flag(spec -> {
            for (int i = 0; i < shapes.size(); i++) {
                spec.property("shape " + i, shapes.get(i));
                spec.proof("shape " + i).witness((g, q) -> q.marked).witness((g, q) -> q.id().equals(q.inTurn(1)));
            }
            spec.proof("shape 2").witness((g, p, q) -> q.id().equals(p.left()));
            spec.proof("shape 3").witness((g, p, q) -> q.marked != p.marked);
        });

        assertThat(system.claims()).hasSameSizeAs(shapes);
        for (GuidedClaim claim : system.claims()) {
            Term plain = claim.at().get(0).formula();
            Term goal = WitnessInstantiation.goal(claim, claim.at().get(0));
            Sequent same = new Sequent(claim.name(), List.of(), new Labelled("same", Terms.eq(plain, goal)));
            assertThat(goal).as(claim.name()).isNotEqualTo(plain);
            assertThat(prover.refute(same, 3)).as(claim.name()).isInstanceOf(SearchResult.None.class);
        }
    }

    @Test
    @Tag("slow")
    void witnesses_give_proofs_that_are_not_found_without() {
        RoundSystem plain = poll(Poll::seats);
        RoundSystem guided = poll(spec -> {
            Poll.seats(spec);
            Poll.witnesses(spec);
        });

        for (String name : List.of("at the start of Tally: seat 0 is taken", "at the start of Tally: no gaps")) {
            assertThat(outcome(plain, name)).as(name).isInstanceOf(Outcome.Unknown.class);
            assertThat(outcome(guided, name)).as(name).isInstanceOf(Outcome.Proved.class);
        }
    }

    @Test
    @Tag("slow")
    void only_right_heard_of_sets_show_that_an_assumption_is_possible() {
        Specification<Poll> wrong = spec -> {
            Poll.silence(spec);
            spec.proof("just one is silent").heardOf((g, p, q) -> q.id().equals(q.inTurn(0)));
        };
        Specification<Poll> right = spec -> {
            Poll.silence(spec);
            Poll.sets(spec);
        };

        assertThat(isPossible(Poll::silence)).isFalse();
        assertThat(isPossible(wrong)).isFalse();
        assertThat(isPossible(right)).isTrue();
    }

    private boolean isPossible(Specification<Poll> claims) {
        return obligation(poll(claims), "possible in Tally: just one is silent").alternatives().stream()
                .anyMatch(sequent -> prover.prove(sequent) instanceof Outcome.Proved);
    }

    @Test
    @Tag("slow")
    void lemmas_give_a_proof_that_is_not_found_without() {
        RoundSystem guided = poll(spec -> {
            Poll.tallies(spec);
            Poll.lemmas(spec);
            Poll.premises(spec);
        });

        assertThat(byPatterns(poll(Poll::tallies), "Tally keeps: an option has a fifth"))
                .isInstanceOf(Outcome.Unknown.class);
        assertThat(Obligations.of(guided))
                .filteredOn(each -> each.kind() == ProofObligation.Kind.KEPT)
                .hasSize(4)
                .allSatisfy(each -> assertThat(byPatterns(guided, each.name())).isInstanceOf(Outcome.Proved.class));
    }

    @Test
    @Tag("slow")
    void naming_the_invariants_gives_a_proof_that_an_irrelevant_one_prevents() {
        Outcome plain = byPatterns(read(Protocol.of(LargeTally::new, LargeTally::claims)), "Tally keeps: adds up");
        Outcome guided = byPatterns(
                read(Protocol.of(LargeTally::new, spec -> {
                    LargeTally.claims(spec);
                    spec.proof("adds up").using("range");
                })),
                "Tally keeps: adds up");

        assertThat(guided).isInstanceOf(Outcome.Proved.class);
        assertThat(plain).isInstanceOf(Outcome.Unknown.class);
    }

    @Test
    @Tag("slow")
    void instances_that_models_choose_prove_both_without_guidance() {
        assertThat(outcome(poll(Poll::tallies), "Tally keeps: an option has a fifth"))
                .isInstanceOf(Outcome.Proved.class);
        assertThat(outcome(read(Protocol.of(LargeTally::new, LargeTally::claims)), "Tally keeps: adds up"))
                .isInstanceOf(Outcome.Proved.class);
    }

    @Test
    @Tag("slow")
    void false_lemmas_prove_neither_each_other_nor_the_invariant_that_would_prove_them() {
        Protocol<Flag> protocol = Protocol.of(Flag::new, spec -> {
            spec.invariant("never up", g -> g.none(p -> p.up));
            spec.lemma("one", (before, after) -> after.none(p -> p.up));
            spec.lemma("two", (before, after) -> after.none(p -> p.up));
            spec.property("true", g -> g.n() > 0);
        });

        Report report = ToyBudget.verifier().verify(protocol);

        assertThat(outcome(read(protocol), "lemma for Raise: one")).isInstanceOf(Outcome.Refuted.class);
        assertThat(List.of("never up", "one", "two"))
                .allMatch(name -> verdict(report, name) instanceof Verdict.Refuted);
        assertThat(verdict(report, "true")).isInstanceOf(Verdict.Proved.class);
        assertThat(report.claims()).noneMatch(claim -> claim.verdict() instanceof Verdict.Vacuous);
    }

    @Test
    @Tag("slow")
    void a_lemma_that_no_search_refutes_is_named_by_the_verdicts_that_rest_on_it() {
        Report report = ToyBudget.verifier().verify(Protocol.of(Flag::new, spec -> {
            spec.lemma("small groups", (before, after) -> before.n() < 5000);
            spec.step("no large groups", (before, after) -> before.n() < 6000);
        }));

        assertThat(verdict(report, "small groups")).isInstanceOf(Verdict.Unknown.class);
        assertThat(verdict(report, "no large groups")).isEqualTo(new Verdict.Given(List.of("small groups"), false));
    }

    @Test
    @Tag("slow")
    void a_false_claim_is_refuted_whatever_its_witness() {
        Report report = ToyBudget.verifier().verify(Protocol.of(Flag::new, spec -> {
            spec.property("one is marked", g -> g.exists(p -> p.marked));
            spec.proof("one is marked").witness((g, q) -> q.marked).using();
        }));

        assertThat(verdict(report, "one is marked")).isInstanceOf(Verdict.Refuted.class);
    }

    @Test
    void the_other_engines_check_a_lemma_as_a_step_claim_and_ignore_the_rest() {
        Protocol<Flag> protocol = Protocol.of(Flag::new, spec -> {
            GUIDED.specify(spec);
            spec.proof("no such claim").witness((g, q) -> q.up);
        });
        Protocol<Flag> wrong =
                Protocol.of(Flag::new, spec -> spec.lemma("stays down", (before, after) -> after.none(p -> p.up)));

        assertThat(Explorer.explore(protocol, ExplorationOptions.of(2))).isNotInstanceOf(Exploration.Refuted.class);
        assertThat(Explorer.explore(wrong, ExplorationOptions.of(2))).isInstanceOf(Exploration.Refuted.class);
    }

    @Test
    @Tag("heavy")
    void the_guided_example_of_the_manual_is_proved_with_all_cross_checks() {
        Report report = ToyBudget.verifier().verify(Protocol.of(Poll::new, spec -> {
            Poll.silence(spec);
            Poll.sets(spec);
            Poll.tallies(spec);
            Poll.lemmas(spec);
            Poll.premises(spec);
            Poll.seats(spec);
            Poll.witnesses(spec);
        }));

        assertThat(report.claims())
                .allSatisfy(
                        claim -> assertThat(claim.verdict()).as(claim.name()).isInstanceOf(Verdict.Proved.class));
        assertThat(report.explored()).isNotEmpty();
    }
}
