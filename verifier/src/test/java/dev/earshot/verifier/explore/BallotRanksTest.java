package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.claims.BallotTrial;
import dev.earshot.verifier.explore.independence.Phases;
import dev.earshot.verifier.explore.independence.TimestampAbstraction;
import dev.earshot.verifier.explore.search.SearchScale;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.step.LocalStep;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Numbers that an algorithm counts itself are reduced to their order, or else the search chooses a bound. */
@Tag("medium")
class BallotRanksTest {
    private static final String RAISE = "if (in.isEmpty()) b++; else b = Math.max(b, in.max());";
    private static final String NEVER = "spec.property(\"safe\", g -> g.none(p -> p.bad));";
    private static final String RISING =
            "spec.step(\"rising\", (before, after) -> before.forAll(p -> p.b <= after.at(p).b));";

    private static final SearchScale SHORT = new SearchScale(0, Long.MAX_VALUE, Long.MAX_VALUE, 40_000);

    @TempDir
    Path folder;

    private static Sketch counting(String name, String update, String claims) {
        return new Sketch(name, "int b; int old; boolean bad;", "", "out.broadcast(b);", update, claims);
    }

    private static Sketch bad(String name, String condition) {
        return counting(name, "if (" + condition + ") bad = true; if (in.size() == 1) old = b; " + RAISE, NEVER);
    }

    @Test
    void ballots_that_are_only_compared_and_raised_hold_for_all_rounds() throws Exception {
        Protocol<?> protocol = Sketch.compiled(
                        List.of(counting(
                                "", RAISE, RISING + "spec.reachable(\"apart\", g -> g.distinct(p -> p.b) == 3);")),
                        folder)
                .get("");

        Exploration exploration = Sketch.explored(protocol, Sketch.among(3));

        assertThat(exploration).isInstanceOf(Exploration.Holds.class);
        assertThat(exploration.strength()).isEqualTo("EXPLORED n=3 values=2");
        assertThat(exploration.summary().notes())
                .anyMatch(note -> note.startsWith("the ballots in [b] are reduced to their order"));
    }

    @Test
    void whatever_sees_more_than_their_order_gives_the_verdict_of_the_reference() throws Exception {
        SoftAssertions softly = new SoftAssertions();
        Sketch.compiled(
                        List.of(
                                bad("a constant", "b == 5"),
                                bad("a difference", "b - old > 3"),
                                bad("the next but one", "b == old + 2 && b > 3"),
                                bad("a remainder", "b % 4 == 3"),
                                bad("the phase", "b + 2 < phase() && b > 0"),
                                bad("a sum", "b + old == 7"),
                                counting(
                                        "a step of two",
                                        "if (b > old && old > 1) bad = true; if (in.isEmpty()) b += 2; else old++;",
                                        NEVER),
                                // only a ballot that reaches the next one breaks it
                                counting(
                                        "a gap that closes",
                                        "if (in.isEmpty() && old < b) old++; else if (in.size() == 1) b++;",
                                        "spec.step(\"safe\", (before, after) -> before.forAll(p -> p.old == p.b || after.at(p).old < after.at(p).b));"),
                                counting(
                                        "a gap that stays",
                                        "if (in.isEmpty() && old < b) old++; else if (in.size() == 1) b++;",
                                        "spec.step(\"safe\", (before, after) -> before.forAll(p -> p.old == after.at(p).old || after.at(p).old == after.at(p).b));"),
                                counting(
                                        "a claim with a constant",
                                        RAISE,
                                        "spec.property(\"safe\", g -> g.forAll(p -> p.b < 4));"),
                                counting(
                                        "a claim with a difference",
                                        RAISE,
                                        "spec.property(\"safe\", g -> g.forAll(p -> g.forAll(q -> p.b - q.b < 4)));")),
                        folder)
                .forEach((name, protocol) -> {
                    Map<String, Integer> expected = Sketch.depthsOfReference(protocol, 2, 7);
                    assertThat(expected).as(name).containsOnlyKeys("safe");

                    Exploration found =
                            Explorer.explore(protocol, Sketch.among(2).withClaims("safe"), SHORT);

                    if (found instanceof Exploration.NotRefuted) {
                        softly.assertThat(found.summary().bound().orElseThrow())
                                .as(name)
                                .isLessThan(expected.get("safe"));
                    } else {
                        softly.assertThat(Sketch.depths(found)).as(name).isEqualTo(expected);
                    }
                });
        softly.assertAll();
    }

    @Test
    void a_forgotten_ballot_does_not_keep_two_others_apart() throws Exception {
        // last is dead, and is 0 before init; a late joiner goes from -1 to the term 0 of an early one
        Protocol<?> protocol = Sketch.compiled(
                        List.of(
                                new Sketch(
                                        "",
                                        "enum Age { A, B, C, D; Age next() { return this == A ? B : this == B ? C : D; } } Optional<Age> age = Optional.of(Age.A); int term; int last; boolean joins; boolean early;",
                                        "term = -1; last = -1;",
                                        "out.broadcast(term);",
                                        "Age now = age.get(); last = term; joins = false; if (in.isEmpty()) { joins = term < 0 && now == Age.D; early |= now == Age.A; term++; } age = Optional.of(now.next());",
                                        "spec.property(\"safe\", g -> g.forAll(p -> g.forAll(q -> !p.joins || !q.early || p.term != q.term)));")),
                        folder)
                .get("");

        assertThat(Sketch.depths(Sketch.explored(protocol, Sketch.among(2)))).isEqualTo(Map.of("safe", 4));
    }

    @Test
    void a_violation_that_only_the_order_allows_is_not_reported_and_the_growing_field_is_named() throws Exception {
        // the gap between the two is always 1, which their order does not tell
        Protocol<?> protocol = Sketch.compiled(
                        List.of(
                                counting(
                                        "",
                                        "if (in.isEmpty()) { if (old < b) old++; else b++; }",
                                        "spec.step(\"closes\", (before, after) -> before.forAll(p -> p.old == after.at(p).old || after.at(p).old == p.b));")),
                        folder)
                .get("");

        Exploration exploration = Explorer.explore(protocol, Sketch.among(2), SHORT);

        int rounds = exploration.summary().bound().orElseThrow();
        assertThat(exploration.strength()).isEqualTo("EXPLORED n=2 values=2 rounds=" + rounds);
        assertThat(((Exploration.NotRefuted) exploration).limits())
                .containsExactly(
                        "only " + rounds
                                + " rounds were checked, because the values of [b, old] keep growing, so the states may never end; set the bound with --rounds");
        assertThat(exploration.summary().tally().byRound())
                .isEqualTo(Explorer.explore(protocol, Sketch.among(2).withRounds(rounds))
                        .summary()
                        .tally()
                        .byRound());
    }

    @Test
    void good_phases_start_within_the_bound_of_a_search_that_is_cut_in_the_middle_of_a_round() throws Exception {
        Protocol<?> protocol = Sketch.compiled(
                        List.of(counting(
                                "",
                                "if (in.isEmpty()) b += 2; else if (in.size() == 1) old += 3;",
                                "spec.termination(\"ends\").then(\"small\", g -> g.forAll(p -> p.b < 12));")),
                        folder)
                .get("");

        for (int effort = 4_000; effort < 16_000; effort += effort / 4) {
            Exploration cut = Explorer.explore(protocol, Sketch.among(3), new SearchScale(0, 1_000, 10_000, effort));

            Exploration bounded = Explorer.explore(
                    protocol, Sketch.among(3).withRounds(cut.summary().bound().orElseThrow()));
            assertThat(cut.summary().tally().states())
                    .as("effort %d", effort)
                    .isEqualTo(bounded.summary().tally().states());
            assertThat(cut instanceof Exploration.Refuted)
                    .as("effort %d", effort)
                    .isEqualTo(bounded instanceof Exploration.Refuted);
        }
    }

    @Test
    void a_raised_ballot_may_reach_the_next_one() throws Exception {
        Protocol<?> protocol = Sketch.compiled(List.of(counting("", "if (in.isEmpty()) b++;", RISING)), folder)
                .get("");

        // without that choice the trial would end the reduction, and the rounds would be bounded
        assertThat(Explorer.explore(protocol, Sketch.among(2), SHORT)).isInstanceOf(Exploration.Holds.class);
    }

    @Test
    void a_search_whose_states_still_double_is_bounded_and_names_its_timestamps_or_counters() throws Exception {
        String source = """
        import dev.earshot.specs.*;
        import java.util.*;
        public class SELF extends DecidingProcess<Integer, Integer> {
            int b; int old;
            protected void init(Integer input) {}
            protected List<Round<?>> rounds() { return List.of(new Step(), new Step(), new Step(), new Step()); }
            class Step extends Round<Integer> {
                public void send(Outbox<Integer> out) { out.broadcast(0); }
                public void update(Mailbox<Integer> in) { %s }
            }
            static final class Claims implements Specification<SELF> {
                public void specify(Spec<SELF> spec) { spec.property("safe", g -> g.forAll(p -> p.old <= p.b)); }
            }
        }
        """;
        List<Protocol<?>> protocols = Sketch.compiledSources(
                List.of(
                        source.formatted("if (in.isEmpty()) b = phase() + 1; else if (in.size() == 1) old = b;"),
                        source.formatted("b += in.size();")),
                folder);
        Protocol<?> stamping = protocols.get(0);
        Protocol<?> counting = protocols.get(1);
        SearchScale tiny = new SearchScale(0, 0, 100, 100);

        assertThat(((Exploration.NotRefuted) Explorer.explore(stamping, Sketch.among(3), tiny)).limits())
                .containsExactly(
                        "only 6 rounds were checked, because the timestamps in [b, old] can be ordered in so many ways that each phase adds states; set the bound with --rounds");
        assertThat(((Exploration.NotRefuted) Explorer.explore(counting, Sketch.among(2), tiny)).limits())
                .containsExactly(
                        "only 6 rounds were checked, because the values of [b] keep growing, so the states may never end; set the bound with --rounds");
    }

    @Test
    void the_trial_catches_an_analysis_that_overlooks_a_difference() throws Exception {
        Map<String, Protocol<?>> protocols =
                Sketch.compiled(List.of(bad("order", "b < old"), bad("difference", "b - old == 1")), folder);
        TimestampAbstraction ballots = Phases.ofBallots(protocols.get("order"), 2, Set.of("safe"), () -> {})
                .orElseThrow()
                .clocks();

        assertThat(Phases.ofBallots(protocols.get("difference"), 2, Set.of("safe"), () -> {}))
                .isEmpty();
        assertThat(passesTrial(protocols.get("order"), ballots)).isTrue();
        assertThat(passesTrial(protocols.get("difference"), ballots)).isFalse();
    }

    private static <P extends RoundProcess<?, ?>> boolean passesTrial(
            Protocol<P> protocol, TimestampAbstraction ballots) {
        SearchSpace<P> plan =
                Sketch.searched(protocol, Sketch.among(2).withRounds(1)).plan().withBallots(ballots);
        int local = plan.locals().id(new Object[] {ballots.early() + 4, ballots.early() + 2, false, Optional.empty()});
        return new BallotTrial<>(plan, LocalStep.of(plan)).holdsFor(new int[] {0, local, local});
    }

    @Test
    void a_phase_that_only_selects_the_coordinator_needs_no_bound_in_code_that_verify_cannot_read() throws Exception {
        String update = "if (in.has(coord())) b = Integer.bitCount(in.from(coord()) + 1);";
        Map<String, Protocol<?>> protocols = Sketch.compiled(
                List.of(
                        counting("only there", update, NEVER),
                        counting("elsewhere too", update + " if (phase() == 500) bad = true;", NEVER),
                        counting("in a claim too", update, "spec.property(\"safe\", g -> g.phase() < 500);"),
                        counting("on one path", update + " if (rotating(bad ? 0 : phase()) == null) b = 0;", NEVER)),
                folder);

        protocols.forEach((name, protocol) -> assertThat(Sketch.explored(protocol, Sketch.among(2)))
                .as(name)
                .isInstanceOf(name.equals("only there") ? Exploration.Holds.class : Exploration.NotRefuted.class));
    }
}
