package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExploreTest {
    @TempDir
    Path folder;

    private Ran earshot(String... args) {
        return Ran.in(folder, args);
    }

    @Test
    void what_is_false_nowhere_within_a_bound_that_nobody_asked_for_does_not_hold() {
        Ran unasked = earshot("explore", "LeaderLease", "--n", "2", "--claim", "definedness");
        Ran asked = earshot("explore", "LeaderLease", "--n", "2", "--claim", "definedness", "--rounds", "4");

        assertThat(unasked.out())
                .contains("EXPLORED n=2 values=1 rounds=4   LeaderLease")
                .contains("  not refuted definedness\n")
                .contains("  undecided: only 4 rounds were checked, because output() may read the phase")
                .contains("RESULT holds=0 not_refuted=1 refuted=0 ");
        assertThat(unasked.exit()).isEqualTo(2);
        assertThat(asked.out())
                .contains("  holds       definedness (in the first 4 rounds)\n")
                .contains("RESULT holds=1 not_refuted=0 ");
        assertThat(asked.exit()).isZero();
    }

    @Test
    void a_right_protocol_holds_with_exact_counts_with_and_without_reductions() {
        Ran reduced = earshot("explore", "OneThirdRule", "--n", "5");
        Ran plain = earshot("explore", "OneThirdRule", "--n", "5", "--no-reduction", "--rounds", "2");

        assertThat(reduced.out())
                .contains("EXPLORED n=5 values=2   OneThirdRule")
                .contains(" states=244 orbits=");
        assertThat(plain.out()).endsWith(" states=520 orbits=520 transitions=4180 protocols=1\n");
        assertThat(reduced.exit()).isZero();
        assertThat(plain.exit()).isZero();
        assertThat(reduced.err()).isEmpty();
    }

    @Tag("medium")
    @Test
    void a_wrong_protocol_is_refuted_among_the_fewest_processes_and_the_run_replays() throws IOException {
        String classes = Tutorial.compiled(folder, "MajorityVote");

        Ran explored = earshot("explore", "tutorial.MajorityVote", "--n", "5", "--classpath", classes);
        Golden.compare("explore-refuted.txt", explored.out().replaceAll("[0-9]+\\.[0-9]+ s, ", "<time>, "));
        assertThat(explored.exit()).isEqualTo(1);

        Ran replayed =
                earshot("replay", "target/earshot/explore-MajorityVote-agreement.itf.json", "--classpath", classes);
        assertThat(replayed.out()).contains("n=3, 2 rounds").endsWith(" rounds=2 same=true\n");
        assertThat(replayed.exit()).isEqualTo(1);
    }

    @Test
    void claims_whose_names_differ_in_signs_only_have_runs_in_files_of_their_own() throws IOException {
        String consensus = "Consensus.claim(spec, p -> p.x);";
        String classes = Tutorial.compiled(
                folder,
                "MajorityVote",
                Pattern.quote(consensus),
                consensus + " spec.property(\"agreement?\", g -> g.forAll(p -> !p.decided()));"
                        + " spec.property(\"agreement!\", g -> g.forAll(p -> !p.decided()));");

        Ran explored = earshot("explore", "tutorial.MajorityVote", "--n", "3", "--classpath", classes);

        assertThat(explored.out())
                .contains("replay target/earshot/explore-MajorityVote-agreement-.itf.json ")
                .contains("replay target/earshot/explore-MajorityVote-agreement--2.itf.json ");
        assertThat(earshot("replay", "target/earshot/explore-MajorityVote-agreement-.itf.json", "--classpath", classes)
                        .out())
                .startsWith("REFUTED  MajorityVote.agreement?   n=1, 1 round");
        assertThat(earshot(
                                "replay",
                                "target/earshot/explore-MajorityVote-agreement--2.itf.json",
                                "--classpath",
                                classes)
                        .out())
                .startsWith("REFUTED  MajorityVote.agreement!   n=1, 1 round");
    }

    @Tag("medium")
    @Test
    void what_does_not_end_within_the_budget_is_undecided_and_says_what_was_seen() {
        Ran ran = earshot("explore", "LastVoting", "--n", "3", "--threads", "1", "--budget", "states=500,time=5m");

        assertThat(ran.out())
                .containsPattern("  undecided: more than 500 states: [0-9,]+ states seen, [0-9,]+ of them not followed;"
                        + " most values: \\w+ \\([0-9]+ values\\)")
                .contains("RESULT holds=0 not_refuted=0 refuted=0 ");
        assertThat(ran.exit()).isEqualTo(2);
    }

    @Test
    void assumptions_that_are_needed_are_told() {
        assertThat(earshot("explore", "UniformVoting", "--n", "2", "--needed").out())
                .contains("  assumption \"no-split\" is needed: without it ")
                .contains("\"agreement\" breaks in 2 rounds");
    }

    @Test
    void an_assumption_left_out_is_no_longer_assumed() {
        Ran ran = earshot("explore", "UniformVoting", "--n", "2", "--without", "no-split", "--claim", "agreement");

        assertThat(ran.out()).contains("REFUTED  UniformVoting.agreement   n=2, 2 rounds (shortest), executed");
        assertThat(ran.exit()).isEqualTo(1);
    }

    @Test
    void invariants_are_checked_from_every_small_state() {
        Ran ran = earshot("explore", "UniformVoting", "--n", "2", "--inductive");

        assertThat(ran.out())
                .startsWith("INDUCTIVE n=2 values=2   UniformVoting")
                .contains("  kept: every initial state satisfies the invariants")
                .contains("RESULT kept=1 not_inductive=0 undecided=0 ");
        assertThat(ran.exit()).isZero();
    }

    @Test
    void runs_that_go_on_for_ever_are_shown_once_around_and_replay() {
        Ran ran = earshot("explore", "OneThirdRule", "--n", "3", "--always", "majority");

        assertThat(ran.out())
                .contains(
                        "  for ever    all decide after two good rounds: round 1 can repeat forever without reaching the goal")
                .endsWith("RESULT ends=0 for_ever=1 undecided=0 protocols=1\n");
        assertThat(ran.exit()).isEqualTo(1);
        assertThat(earshot(
                                "replay",
                                "target/earshot/explore-OneThirdRule-all-decide-after-two-good-rounds-for-ever.itf.json")
                        .out())
                .contains("REPLAYED 1 round", "  -- round 1 can repeat forever without reaching the goal --\n")
                .endsWith(" rounds=1 same=true\n");
    }

    @Test
    void fair_runs_that_all_end_hold() {
        Ran ran = earshot("explore", "OneThirdRule", "--n", "3", "--again", "uniform-more-than(2/3)");

        assertThat(ran.out()).endsWith("RESULT ends=1 for_ever=0 undecided=0 protocols=1\n");
        assertThat(ran.exit()).isZero();
        assertThat(earshot("explore", "OneThirdRule", "--n", "3", "--again", "uniform", "--inductive")
                        .err())
                .startsWith("error: give only one of --inductive, --needed and --again or --always");
        assertThat(earshot("explore", "OneThirdRule", "--n", "3", "--again", "uniforn")
                        .err())
                .startsWith("error: no heard-of predicate is called \"uniforn\"");
    }

    @Test
    void the_answer_as_json_has_the_figures_of_the_text() throws IOException {
        JsonNode json = new ObjectMapper()
                .readTree(earshot("explore", "OneThirdRule", "TwoPhaseCommit", "--n", "3", "--format", "json")
                        .out());

        assertThat(json.at("/command").asText()).isEqualTo("explore");
        assertThat(json.at("/exit").asInt()).isZero();
        assertThat(json.at("/explore/protocols")).hasSize(2);
        JsonNode first = json.at("/explore/protocols/0");
        assertThat(first.at("/strength").asText()).isEqualTo("EXPLORED n=3 values=2");
        assertThat(first.at("/states").asInt()).isEqualTo(22);
        assertThat(first.at("/claims/3/name").asText()).isEqualTo("agreement");
        assertThat(first.at("/claims/3/outcome").asText()).isEqualTo("holds");
    }

    @Tag("medium")
    @Test
    void a_page_is_written_beside_the_runs() throws IOException {
        String classes = Tutorial.compiled(folder, "MajorityVote");

        Ran ran = earshot(
                "explore",
                "tutorial.MajorityVote",
                "--n",
                "3",
                "--format",
                "html",
                "--out",
                "out",
                "--classpath",
                classes);

        assertThat(ran.out()).contains("RESULT holds=");
        assertThat(Files.readString(folder.resolve("out/explored.html")))
                .startsWith("<!DOCTYPE html>")
                .contains("States first reached, by round")
                .containsPattern("<th scope=\"col\"[^>]* class=\"words\">Claim</th>")
                .contains("✗ breaks &quot;agreement&quot;")
                .contains(" states up to symmetry, each at the number of rounds after which it is")
                .contains("in red a run that breaks a claim")
                .contains("class=\"node broken\"");
        assertThat(folder.resolve("out/explore-MajorityVote-agreement.itf.json"))
                .exists();
    }

    @Tag("medium")
    @Test
    void states_that_are_too_many_are_counted_and_not_drawn() {
        Ran ran = earshot("explore", "LastVoting", "--n", "2", "--format", "html");

        assertThat(ran.out())
                .contains("There are more than 300 states, so they are counted but not drawn.")
                .contains("States first reached, by round")
                .doesNotContain("<script");
        assertThat(ran.exit()).isZero();
    }

    @Test
    void names_that_nobody_has_are_refused() {
        assertThat(earshot("explore", "OneThirdRule", "--n", "3", "--claim", "agremen")
                        .err())
                .startsWith("error: --claim: OneThirdRule has no claim \"agremen\"; did you mean agreement?");
        assertThat(earshot("explore", "OneThirdRule", "--n", "3", "--without", "majority")
                        .err())
                .isEqualTo("error: --without: OneThirdRule has no assumption \"majority\"; it has none\n");
        assertThat(earshot("explore", "OneThirdRule", "--n", "3", "--budget", "state=3")
                        .err())
                .startsWith("error: invalid value for option '--budget': 'state=3' is not part of a budget; expected"
                        + " states, memory or time");
        assertThat(earshot("explore", "OneThirdRule", "--n", "31").err())
                .startsWith("error: n = 31; exploration takes 1 to 30 processes");
        assertThat(earshot("explore", "--n", "3").err())
                .isEqualTo("error: no algorithm is given; name one that earshot list prints, or say --all\n");
        assertThat(earshot("explore", "OneThirdRule", "--n", "31").exit()).isEqualTo(3);
    }

    @Test
    void the_time_of_a_budget_is_for_the_whole_command_and_what_was_not_begun_is_told() {
        Ran ran = earshot("explore", "OneThirdRule", "UniformVoting", "--n", "2", "--budget", "time=0ms");

        assertThat(ran.out()).isEqualTo("""
            NOT EXPLORED  OneThirdRule: the time budget was already used up; raise it, or explore this algorithm alone

            NOT EXPLORED  UniformVoting: the time budget was already used up; raise it, or explore this algorithm alone

            RESULT protocols=0
            """);
        assertThat(ran.exit()).isEqualTo(2);
    }
}
