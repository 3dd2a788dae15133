package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.search.GoodRoundSearches;
import dev.earshot.verifier.explore.termination.TerminationFindings;
import dev.earshot.verifier.explore.termination.Trial;
import dev.earshot.verifier.verdict.TerminationDiagnosis;
import dev.earshot.verifier.verdict.TerminationDiagnosis.Answer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What must not be taken for a run that blocks, and what must not be taken for enough good rounds. */
@Tag("medium")
class GoodRoundAnswersTest {
    private static final String BROADCAST = "out.broadcast(x);";
    private static final String HAS_PAIR = "in.isComplete() && 2 * in.countOf(in.smallestMostOften()) >= n()";
    private static final String WHEN_COMPLETE = ends("when(PerRound.complete())");
    private static final String WHEN_NOT_EMPTY = ends("when(PerRound.nonEmpty())");
    private static final String COORDINATOR_IS_HEARD = "when(PerRound.coordinatorHeardByAll(p -> p.coord()))";
    private static final String COMPLETE_IF_ODD =
            "when(\"complete if odd\", g -> g.forAll(p -> p.t == 0 || g.heardCount(p) == g.n()))";
    private static final String ONE_HEARS_ALL =
            ends("when(\"one hears all\", g -> g.exists(p -> g.heardCount(p) == g.n()))");

    private static Map<String, Protocol<?>> protocols;

    private static String ends(String rounds) {
        return "spec.termination(\"ends\")." + rounds + ".then(\"done\", Consensus.allDecided());";
    }

    private static String byMajority(String goal) {
        return "spec.termination(\"ends\").when(PerRound.majority()).then(\"done\", g -> " + goal + ");";
    }

    private static String whenFresh(String goal) {
        return "spec.termination(\"ends\").from(\"fresh\", g -> g.forAll(p -> p.t == 0)).then(\"done\", g -> g.forAll(p -> "
                + goal + "));";
    }

    /** One process needs the good rounds once, and a larger group three times. The claim is made of the one process. */
    private static String withEarlyClaim(String claim) {
        return "spec.termination(\"ends\").from(\"fresh\", g -> g.forAll(p -> p.t == 0))"
                + ".then(\"early\", g -> g.n() > 1 || g.forAll(p -> " + claim + "))"
                + ".then(\"done\", g -> g.forAll(p -> p.t >= (g.n() == 1 ? 2 : 6)));";
    }

    private static Sketch sketch(String name, String update, String claims) {
        return new Sketch(name, "int x; int t;", "x = input;", BROADCAST, update, claims);
    }

    private static Sketch byPosition(String name, String update, String claims) {
        return new Sketch(name, "int t;", "", "out.broadcast(position());", update, claims);
    }

    @BeforeAll
    static void compile(@TempDir Path folder) throws Exception {
        String leads = "if (in.has(coord())) decide(0);";
        protocols = Sketch.compiled(
                List.of(
                        sketch("coins", "if (in.countOf(x) == n()) decide(x); else x = coin() ? 1 : 0;", WHEN_COMPLETE),
                        sketch("ballots", "if (in.isEmpty()) t++; else if (t > 0) t--; else decide(0);", WHEN_COMPLETE),
                        sketch("endless", "t++; if (t == 1000) decide(0);", WHEN_COMPLETE),
                        sketch(
                                "timestamps",
                                "if (in.isEmpty()) t = -1; else if (t >= 0) { t = phase(); decide(0); }",
                                WHEN_COMPLETE),
                        sketch("turns", "if (id() == coord() && !in.isEmpty()) decide(0);", WHEN_COMPLETE),
                        sketch("listener", "if (in.has(id())) decide(0);", WHEN_NOT_EMPTY),
                        sketch(
                                "fixed",
                                "if (in.has(rotating(0))) t = 1; if (t == 1 && in.has(id())) decide(0);",
                                ends("when(PerRound.coordinatorHeardByAll(p -> p.rotating(0)))")),
                        sketch(
                                "alone",
                                "",
                                "spec.assume(\"alone\", g -> g.forAll(p -> g.heardCount(p) == 1 && g.heard(p, p)));"
                                        + WHEN_NOT_EMPTY),
                        sketch(
                                "wide",
                                "if (coin()) t++; if (coin()) x++; if (t < 0 || x < 0) decide(0); else if (in.isEmpty()) { t = 0; x = 0; }",
                                "spec.termination(\"ends\").when(\"silence\", g -> g.forAll(p -> g.heardCount(p) == 0)).then(\"done\", Consensus.allDecided());"),
                        sketch(
                                "leader",
                                "t = in.has(Pid.of(0)) && id().index() > 0 ? 0 : 1;",
                                "spec.termination(\"ends\").when(PerRound.nonEmpty()).then(\"one\", g -> g.count(p -> p.t == 1) == 1);"),
                        sketch(
                                "toggles",
                                "t = t == 0 ? 1 : 2;",
                                "spec.termination(\"ends\").from(\"fresh\", g -> g.forAll(p -> p.t == 0)).then(\"one\", g -> g.forAll(p -> p.t == 1)).times(2);"),
                        sketch(
                                "stated once",
                                "if (t == 1) decide(0); t = 1;",
                                "spec.termination(\"ends\").then(\"done\", Consensus.allDecided()).times(1);"),
                        sketch("waits for all", "if (in.isComplete()) decide(0);", WHEN_NOT_EMPTY),
                        sketch(
                                "from",
                                "if (x == 0 && t++ == 1) { decide(0); x = 2; }",
                                ends("from(\"zero\", g -> g.forAll(p -> p.x == 0))")),
                        sketch(
                                "flickers",
                                "t = 1 - t;",
                                "spec.termination(\"ends\").then(\"odd\", g -> g.forAll(p -> p.t == 1));"),
                        byPosition(
                                "election",
                                "if (in.isMajority()) t = in.min() < position() ? 2 : 1;",
                                byMajority("g.count(p -> p.t == 1) == 1 && g.count(p -> p.t == 2) == g.n() - 1")),
                        sketch(
                                "collector",
                                "if (position() == 0 && in.isMajority() && in.has(Pid.of(1))) decide(0);",
                                "spec.termination(\"ends\").when(\"p1 is heard\", g -> g.exists(p -> 2 * g.heardCount(p) > g.n() && g.heard(p, g.at(Pid.of(1))))).then(\"done\", g -> g.exists(p -> p.decided()));"),
                        byPosition(
                                "two copies",
                                "if (in.isComplete() || (in.isMajority() && in.min() == position())) decide(0);",
                                byMajority("g.count(p -> p.decided()) >= 2")),
                        sketch("looks up", "if (in.has(id())) decide(0);", byMajority("g.at(Pid.of(0)).decided()")),
                        sketch(
                                "some wait",
                                "if (in.isComplete()) decide(0);",
                                byMajority("g.exists(p -> p.decided())")),
                        sketch(
                                "most wait",
                                "if (in.isComplete()) decide(0);",
                                byMajority("2 * g.count(p -> p.decided()) > g.n()")),
                        sketch("some listen", "if (in.has(id())) decide(0);", byMajority("g.exists(p -> p.decided())")),
                        sketch(
                                "most listen",
                                "if (in.has(id())) decide(0);",
                                byMajority("2 * g.count(p -> p.decided()) > g.n()")),
                        sketch(
                                "hears itself",
                                "if (in.isComplete()) decide(0);",
                                "spec.assume(\"itself\", g -> g.forAll(p -> g.heard(p, p)));" + WHEN_NOT_EMPTY),
                        sketch(
                                "stuck",
                                "if (in.isEmpty()) t = 1; if (t == 0 && in.has(id())) decide(0);",
                                ends("from(\"free\", g -> g.none(p -> p.t == 1)).when(PerRound.nonEmpty())")),
                        sketch(
                                "stuck or waits",
                                "if (in.isEmpty()) t = 1; if (t == 0 && in.isComplete()) decide(0);",
                                ends("from(\"free\", g -> g.none(p -> p.t == 1)).when(PerRound.nonEmpty())")),
                        sketch(
                                "every other",
                                "t = 1 - t; if (id() == coord() && in.isComplete()) decide(0);",
                                ends(COMPLETE_IF_ODD + ".then()." + COMPLETE_IF_ODD)),
                        sketch(
                                "two phases",
                                "if (in.isComplete()) decide(0);",
                                ends(COORDINATOR_IS_HEARD + ".then()." + COORDINATOR_IS_HEARD)),
                        sketch(
                                "assumes a coordinator",
                                "if (in.isComplete()) decide(0);",
                                "spec.assume(PerRound.coordinatorHeardByAll(p -> p.coord()));" + WHEN_NOT_EMPTY),
                        sketch(
                                "assumes one crash",
                                "if (id() == coord() && in.has(id())) decide(0);",
                                "spec.assume(PerRound.synchronousCrash(p -> 1));" + WHEN_NOT_EMPTY),
                        sketch("passes the mark", "if (t < 3) t++;", whenFresh("p.t == g.n()")),
                        sketch("stays at the mark", "if (t < 3) t++;", whenFresh("p.t >= g.n()")),
                        sketch("needs a pair", "if (" + HAS_PAIR + ") decide(0);", WHEN_COMPLETE),
                        sketch(
                                "slow or needs a pair",
                                "if (n() == 1 ? t == 1 : " + HAS_PAIR + ") decide(0); t = 1;",
                                WHEN_COMPLETE),
                        sketch("warms up", "if (t == 1 && " + HAS_PAIR + ") decide(0); t = 1;", WHEN_COMPLETE),
                        sketch("one hears a pair", "if (" + HAS_PAIR + ") decide(0);", ONE_HEARS_ALL),
                        sketch("false later", "if (t < 6) t++;", withEarlyClaim("p.t < 2")),
                        sketch("false at first", "if (t < 6) t++;", withEarlyClaim("p.t > 2")),
                        sketch(
                                "needs a loss",
                                "if (!in.isComplete()) decide(0);",
                                ends("when(\"silence\", g -> g.forAll(p -> g.heardCount(p) == 0))")),
                        sketch(
                                "too strong",
                                leads,
                                ends("then(\"early\", Consensus.allDecided()).when(PerRound.complete())"))),
                folder);
    }

    private static TerminationDiagnosis answer(String name) {
        return answer(name, 2);
    }

    private static TerminationDiagnosis answer(String name, int... sizes) {
        return findings(name, sizes).diagnosis(new Trial.None());
    }

    private static TerminationFindings findings(String name, int... sizes) {
        Protocol<?> protocol = protocols.get(name);
        TerminationFindings findings =
                new TerminationFindings(protocol.spec().terminations().get(0));
        for (int n : sizes) {
            findings.search(
                    protocol,
                    Sketch.among(n).withBudget(new ExplorationOptions.Budget(5_000, 1L << 28, Optional.empty())));
        }
        return findings;
    }

    @Test
    void coins_that_can_fall_badly_do_not_block() {
        assertThat(answer("coins").answer()).isEqualTo(Answer.NEEDS_LUCK);
    }

    @Test
    void a_backlog_that_grows_without_a_bound_is_no_lasso() {
        TerminationDiagnosis answer = answer("ballots");

        assertThat(answer.lasso()).isEmpty();
        assertThat(answer.answer()).isEqualTo(Answer.UNDECIDED);
    }

    @Test
    void nor_is_a_counter_that_ends_late() {
        assertThat(answer("endless").evidence())
                .singleElement()
                .asString()
                .startsWith(
                        "for n=2 with 2 input values, a run misses the goal for 200 phases, but no state comes back");
    }

    @Test
    void a_lasso_is_found_although_timestamps_grow_in_its_loop() {
        TerminationDiagnosis answer = answer("timestamps");

        assertThat(answer.answer()).isEqualTo(Answer.BLOCKS);
        assertThat(answer.crashed()).isEqualTo(PidSet.empty());
    }

    @Test
    void what_needs_each_coordinator_once_does_not_block() {
        assertThat(answer("turns").answer()).isEqualTo(Answer.TOO_WEAK);
    }

    @Test
    void a_crashed_process_is_not_blamed_for_missing_the_goal() {
        assertThat(answer("listener").answer()).isEqualTo(Answer.TOO_WEAK);
    }

    @Test
    void a_crash_that_the_good_rounds_rule_out_does_not_block() {
        assertThat(answer("fixed").answer()).isEqualTo(Answer.TOO_WEAK);
    }

    @Test
    void one_that_they_tolerate_does_and_is_named() {
        TerminationDiagnosis answer = answer("waits for all");

        assertThat(answer.headline())
                .isEqualTo("the good rounds allow 1 of 2 processes to crash, and then the algorithm blocks");
        assertThat(answer.evidence())
                .contains(
                        "the good rounds can be met although no live process hears p1; without a crash, a stable network"
                                + " suffices in this group with 2 input values");
    }

    @Test
    void the_good_rounds_begin_only_where_the_claim_says() {
        assertThat(answer("from").times()).hasValue(2);
    }

    @Test
    void a_goal_that_comes_and_goes_has_no_number() {
        assertThat(answer("flickers").answer()).isEqualTo(Answer.UNDECIDED);
    }

    @Test
    void nor_has_one_that_is_gone_after_the_stated_number() {
        TerminationDiagnosis answer = answer("toggles");

        assertThat(answer.times()).isEmpty();
        assertThat(answer.headline())
                .isEqualTo(
                        "a stable network suffices for n=2 with 2 input values; it is not known whether more good rounds would");
        assertThat(answer.evidence())
                .endsWith(
                        "for n=2 with 2 input values, the goal can hold, and be false again after further good rounds");
    }

    @Test
    void a_stated_number_is_changed_and_not_stated_twice() {
        assertThat(answer("stated once").next()).hasValue("change times(1) to times(2)");
    }

    @Test
    void nothing_is_said_of_a_stable_network_that_the_assumptions_forbid() {
        TerminationDiagnosis answer = answer("alone");

        assertThat(answer.answer()).isEqualTo(Answer.UNDECIDED);
        assertThat(answer.evidence())
                .contains("for n=2, the assumptions forbid a round in which all processes hear each other");
    }

    @Test
    void nor_of_one_whose_runs_the_budget_has_cut_short() {
        assertThat(answer("wide").answer()).isEqualTo(Answer.UNDECIDED);
    }

    @Test
    void a_crashed_leader_does_not_count_beside_the_live_one() {
        assertThat(answer("leader").answer()).isEqualTo(Answer.TOO_WEAK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"election", "collector", "looks up"})
    void nothing_is_said_of_a_goal_that_depends_on_the_crashed_processes(String name) {
        TerminationDiagnosis answer = answer(name, 3);

        assertThat(answer.answer()).isEqualTo(Answer.UNDECIDED);
        assertThat(answer.evidence())
                .contains(
                        "for n=3, whether the goal is reached after a crash depends on how it counts the crashed processes");
    }

    @Test
    void a_live_process_does_not_count_again_for_a_crashed_one() {
        assertThat(answer("two copies", 3).answer()).isEqualTo(Answer.BLOCKS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"some", "most"})
    void that_some_or_most_decide_is_judged_among_the_live_processes(String who) {
        assertThat(answer(who + " wait", 3).answer()).isEqualTo(Answer.BLOCKS);
        assertThat(answer(who + " listen", 3).answer()).isEqualTo(Answer.TOO_WEAK);
    }

    @Test
    void a_process_can_crash_although_it_is_assumed_to_hear_itself() {
        assertThat(answer("hears itself").headline())
                .isEqualTo("the good rounds allow 1 of 2 processes to crash, and then the algorithm blocks");
    }

    @Test
    void an_answer_says_which_crashes_were_searched() {
        assertThat(answer("turns").evidence())
                .endsWith(
                        "once all processes hear each other and coordinate in turn, they reach the goal from every reachable state for n=2 with 2 input values",
                        "no crash was searched");
        assertThat(answer("listener").evidence())
                .endsWith("only crashes that the assumptions and the good rounds tolerate were searched");
    }

    @Test
    void an_answer_names_the_states_to_which_the_claim_restricts_it() {
        assertThat(answer("from").evidence())
                .contains(
                        "2 times suffice from every reachable state where \"zero\" holds for n=2 with 2 input values");
        assertThat(answer("stuck").evidence())
                .contains(
                        "once the live processes hear each other and coordinate in turn, they reach the goal from every reachable state where \"free\" holds for n=2 with 2 input values");
        assertThat(answer("stuck or waits").evidence())
                .contains(
                        "the good rounds can be met although no live process hears p1; without a crash, a stable network suffices in this group with 2 input values, starting from \"free\"");
    }

    @Test
    void a_crash_is_not_tolerated_if_the_good_rounds_can_only_be_met_one_by_one() {
        assertThat(answer("every other").answer()).isEqualTo(Answer.TOO_WEAK);
    }

    @Test
    void a_crash_is_tolerated_if_the_good_rounds_can_be_met_with_any_choice_of_coordinators() {
        assertThat(answer("two phases").headline())
                .isEqualTo("the good rounds allow 1 of 2 processes to crash, and then the algorithm blocks");
    }

    @Test
    void a_run_that_the_assumptions_end_after_a_crash_has_not_reached_the_goal() {
        TerminationDiagnosis answer = answer("assumes a coordinator");

        assertThat(answer.answer()).isEqualTo(Answer.UNDECIDED);
        assertThat(answer.evidence())
                .contains("for n=2, the assumptions forbid some round of a stable network after a crash of p1");
    }

    @Test
    void a_process_that_has_crashed_in_the_prefix_need_not_be_heard_again() {
        assertThat(answer("assumes one crash", 3).answer()).isEqualTo(Answer.TOO_WEAK);
    }

    @Test
    void the_number_that_one_group_needs_is_checked_in_the_others() {
        TerminationDiagnosis answer = answer("passes the mark", 1, 2);

        assertThat(answer.answer()).isEqualTo(Answer.UNDECIDED);
        assertThat(answer.evidence())
                .containsExactly(
                        "for n=1 with 2 input values, the goal can hold, and be false again after further good rounds");
        assertThat(answer("stays at the mark", 1, 2, 3).headline())
                .isEqualTo("for n=1 to 3 with 2 input values, the good rounds suffice if they come 3 times");
    }

    @Test
    void a_size_is_not_covered_if_one_of_its_searches_has_run_out_of_budget() {
        TerminationFindings findings = findings("stays at the mark", 1, 2);

        findings.search(
                protocols.get("stays at the mark"),
                Sketch.among(1).withBudget(new ExplorationOptions.Budget(1, 1, Optional.empty())));

        assertThat(findings.diagnosis(new Trial.None()).headline())
                .isEqualTo("for n=2 with 2 input values, the good rounds suffice if they come 2 times");
    }

    @ParameterizedTest
    @ValueSource(strings = {"needs a pair", "slow or needs a pair"})
    void searches_that_have_missed_the_refuting_run_give_no_number(String name) {
        TerminationFindings findings = findings(name, 1, 3);

        findings.addRefutation(GoodRoundSearches.refutation(
                        protocols.get(name), Sketch.among(3).withValues(3), "ends")
                .orElseThrow());

        TerminationDiagnosis answer = findings.diagnosis(new Trial.None());
        assertThat(answer.times()).isEmpty();
        assertThat(answer.evidence())
                .containsExactly("for n=3, the search has missed the refuting run, so it may miss others too");
        assertThat(findings.diagnosis(new Trial.Proved("for all n")).times()).hasValue(2);
    }

    @Test
    void a_number_that_no_proof_backs_names_the_input_values_that_were_tried() {
        TerminationFindings findings = findings("warms up", 1, 2, 3);

        TerminationDiagnosis answer = findings.diagnosis(new Trial.Open());
        assertThat(answer.headline())
                .isEqualTo("for n=1 to 3 with 2 input values, the good rounds suffice if they come 2 times");
        assertThat(answer.evidence())
                .contains(
                        "2 times suffice from every reachable state for n=1 to 3 with 2 input values; that is not proved for all n");
        assertThat(findings.diagnosis(new Trial.Proved("for all n")).headline())
                .isEqualTo("the good rounds suffice if they come 2 times");
    }

    @Test
    void so_does_a_stable_network_that_blocks_with_more_values() {
        TerminationFindings findings = findings("one hears a pair", 2, 3);

        assertThat(findings.diagnosis(new Trial.None()).headline())
                .isEqualTo("the good rounds never suffice, but a stable network does for n=2, 3 with 2 input values");

        findings.search(protocols.get("one hears a pair"), Sketch.among(3).withValues(3));

        assertThat(findings.diagnosis(new Trial.None()).answer()).isEqualTo(Answer.BLOCKS);
    }

    @Test
    void the_claims_on_the_way_are_judged_at_the_number_that_all_groups_need() {
        assertThat(findings("false later", 1).falseClaims()).isEmpty();
        assertThat(findings("false later", 1, 2).falseClaims()).containsExactly("early");
        assertThat(findings("false at first", 1).falseClaims()).containsExactly("early");
        assertThat(findings("false at first", 1, 2).falseClaims()).isEmpty();
    }

    @Test
    void a_stable_network_is_searched_in_each_instance_of_a_size_even_if_its_good_rounds_suffice() {
        TerminationFindings findings = findings("needs a loss", 2);

        findings.search(protocols.get("one hears a pair"), Sketch.among(2));

        assertThat(findings.diagnosis(new Trial.None()).answer()).isEqualTo(Answer.BLOCKS);
    }

    @Test
    void a_false_claim_on_the_way_is_told_from_a_missed_goal() {
        TerminationDiagnosis answer = answer("too strong");

        assertThat(answer.answer()).isEqualTo(Answer.ENOUGH);
        assertThat(answer.next()).hasValue("drop \"early\"; a round may end with a bare then()");
    }
}
