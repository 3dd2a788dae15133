package dev.earshot.cli;

import static dev.earshot.cli.ShardFixtures.ran;
import static dev.earshot.cli.ShardFixtures.rewrite;
import static dev.earshot.cli.ShardFixtures.shards;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.akka.cluster.Loopback;
import dev.earshot.runtime.node.Member;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A report that says that processes decided also says how many results they were only told. */
class ToldResultsTest {
    private static final String FIRST = "dev.earshot.cli.ToldResultsTest$OnlyFirstDecides";
    private static final String SIMULATE = "simulate " + FIRST + " --n 4";
    private static final String STUDY =
            "experiment --set experiment=e --set n=4 --set repetitions=2 --out e --set protocol=" + FIRST;
    private static final String ONLY_TOLD = "p1, p2 and p3 never computed a result themselves, and only took forwarded"
            + " decisions; they may have lagged behind, or the algorithm may not let them decide";
    private static final Path RELEASE = Repository.root().resolve("cli/src/test/resources/releases/0.6.0");
    private static final Path FROZEN = Repository.root().resolve("cli/src/test/golden/shard-3");

    @TempDir
    Path folder;

    /** OneThirdRule with a mistake: only the first process ever decides. */
    public static final class OnlyFirstDecides extends DecidingProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Vote());
        }

        final class Vote extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (3 * in.size() > 2 * n()) {
                    x = in.smallestMostOften();
                    if (3 * in.countOf(x) > 2 * n() && position() == 0) {
                        decide(x);
                    }
                }
            }
        }

        static final class Claims implements Specification<OnlyFirstDecides> {
            @Override
            public void specify(Spec<OnlyFirstDecides> spec) {
                Consensus.claim(spec, p -> p.x);
            }
        }
    }

    private static String lines(int told, int results) {
        return "  forwarded: " + told + " of " + results + " results came from another process\n  note: " + ONLY_TOLD
                + "\n";
    }

    private static JsonNode json(Ran ran) throws IOException {
        return new ObjectMapper().readTree(ran.out());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 20})
    void simulated_runs_name_the_processes_that_were_only_told(int runs) throws IOException {
        Ran ran = ran(folder, SIMULATE + " --runs " + runs);

        assertThat(ran.out())
                .contains(lines(3 * runs, 4 * runs), "RESULT runs=" + runs + " decided=" + runs + " undecided=0 ")
                .endsWith(" told=" + 3 * runs + "\n");
        assertThat(ran.exit()).isZero();
    }

    @Test
    void a_program_gets_the_counts_and_the_processes() throws IOException {
        JsonNode answer = json(ran(folder, SIMULATE + " --runs 2 --format json"));

        assertThat(answer.at("/result/told").asInt()).isEqualTo(6);
        assertThat(answer.at("/simulate/origins"))
                .hasToString("{\"computed\":{\"results\":2,\"processes\":[\"p0\"]},"
                        + "\"told\":{\"results\":6,\"processes\":[\"p1\",\"p2\",\"p3\"]},\"fell_back\":0,\"overridden\":0,"
                        + "\"sidelined\":{\"instances\":0,\"processes\":[]}}");
    }

    @Test
    void runs_in_which_all_compute_their_results_say_nothing_of_telling() throws IOException {
        assertThat(ran(folder, "simulate OneThirdRule --n 4 --runs 3").out())
                .doesNotContain("told", "forwarded", "uncounted");
    }

    @Test
    void a_process_that_computed_a_result_in_some_run_is_not_named() throws IOException {
        assertThat(ran(folder, "simulate OneThirdRule --n 4 --runs 20 --loss 0.6")
                        .out())
                .contains(" of 80 results came from another process\n", ", not counting forwarded decisions\n")
                .doesNotContain("never computed");
    }

    @Test
    void the_results_of_an_undecided_run_count_too() throws IOException {
        assertThat(Ran.in(folder, "simulate", FIRST, "--n", "4", "--partition", "p0 p1 p2|p3", "--limit", "5s")
                        .out())
                .contains("  forwarded: 2 of 3 results came from another process\n  note: p1 and p2 never computed")
                .contains(" decided=0 undecided=1 ");
    }

    @Test
    void a_search_counts_all_schedules_and_says_whom_perfect_rounds_give_no_result() throws IOException {
        Ran ran = ran(folder, SIMULATE + " --worst --runs 5 --crash none");

        assertThat(ran.out())
                .contains(
                        lines(15, 20)
                                + "  note: without forwarded decisions, p1, p2 and p3 would have no result even after"
                                + " 100 phases of perfect rounds, with the inputs of the worst schedule\n  worst: ",
                        "RESULT worst=decided schedules=5 ")
                .endsWith(" told=15 fell_back=1 overridden=1\n");
        assertThat(ran.exit()).isZero();
    }

    @Tag("medium")
    @Test
    void a_search_does_not_blame_an_algorithm_that_lets_all_decide() throws IOException {
        assertThat(ran(folder, "simulate OneThirdRule --n 4 --worst --runs 30").out())
                .containsPattern("stable\n  fallback: .*\n  forwarded: [0-9]+ of [0-9]+ results came from another"
                        + " process\n  worst: ");
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {SIMULATE + " --runs 2 --out e", STUDY})
    void merged_shards_say_what_the_whole_command_says(String command) throws IOException {
        Ran whole = ran(folder.resolve("whole"), command);
        shards(folder, command, 2);

        assertThat(ran(folder, "merge e").out()).contains(lines(6, 8)).isEqualTo(whole.out());
    }

    @Test
    void a_shard_whose_counts_are_damaged_is_refused() throws IOException {
        shards(folder, SIMULATE + " --runs 2 --out e", 1);
        rewrite(folder.resolve("e/shards/simulate-0-of-1.shard"), text -> text.replace("\t1-3\t", "\t3-1\t"));

        Ran merged = ran(folder, "merge e");

        assertThat(merged.err()).contains("is not a record of this shard");
        assertThat(merged.exit()).isEqualTo(3);
    }

    @Tag("medium")
    @Test
    void an_experiment_counts_them_for_each_setting_also_when_it_is_read_from_its_folder() throws IOException {
        String note = "note: in the runs of (" + FIRST + "), " + ONLY_TOLD;

        Ran ran = ran(folder, STUDY + ",OneThirdRule --set rules=default --set warm-up=none");

        assertThat(ran.out())
                .contains("  forwarded\n", "  6 of 8\n", "  0 of 8\n")
                .contains("  forwarded: 6 of 16 results came from another process\n  " + note + "\n")
                .endsWith(" decided=4 undecided=0 refuted=0 told=6\n");
        assertThat(ran.exit()).isZero();
        assertThat(folder.resolve("e/report.html"))
                .content()
                .contains("forwarded: 6 of 16 results", note, ">6 of 8</td>", ">0 of 8</td>");
        assertThat(ran(folder, STUDY + ",OneThirdRule --set rules=default --set warm-up=none")
                        .out())
                .isEqualTo(ran.out());
    }

    @Test
    void simulated_runs_of_an_earlier_release_do_not_claim_that_none_was_told() throws IOException {
        String shards = RELEASE.resolve("shards/simulate").toString();

        assertThat(Ran.in(folder, "merge", shards).out())
                .contains(", since 6 runs did not count the results that came from another" + " process\n")
                .doesNotContain("never computed")
                .endsWith(" uncounted=6\n");
        assertThat(json(Ran.in(folder, "merge", shards, "--format", "json"))
                        .at("/simulate/origins")
                        .isNull())
                .isTrue();
    }

    @Tag("medium")
    @Test
    void a_study_of_an_earlier_release_is_uncounted() throws IOException {
        Path study = RELEASE.resolve("studies/lossy");

        Ran merged = Ran.in(folder, "merge", study.resolve("shards").toString(), "--out", "e");

        assertThat(merged.out()).contains("  forwarded: unknown, since ", " uncounted=");
        assertThat(folder.resolve("e/report.html")).content().contains("forwarded: unknown", ">unknown</td>");
    }

    /** These files are of version 3 of shards and version 4 of the columns. They are never edited. */
    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"simulate", "experiment"})
    void frozen_shards_keep_their_counts(String command) throws IOException {
        Ran merged = Ran.in(folder, "merge", FROZEN.resolve(command).toString(), "--out", "e");

        assertThat(merged.out())
                .contains("  forwarded: 3 of 12 results came from another process\n  note: p3 never computed a result"
                        + " itself, and only took forwarded decisions; it may have lagged behind, or the algorithm may"
                        + " not let it decide\n")
                .endsWith(" fell_back=3 told=3\n");
        if (command.equals("experiment")) {
            assertThat(folder.resolve("e/runs.csv")).hasSameTextualContentAs(FROZEN.resolve("experiment/runs.csv"));
        }
    }

    @Tag("medium")
    @Test
    void runs_on_akka_count_them() throws IOException {
        Ran ran = ran(folder, "run " + FIRST + " --n 4 --instances 5 --limit 5m");

        assertThat(ran.out())
                .contains(lines(15, 20) + "  those who computed a result had decided after ")
                .endsWith(" told=15\n");
        assertThat(ran.exit()).isZero();
    }

    @Tag("heavy")
    @Test
    void an_experiment_on_akka_counts_them() throws IOException {
        assertThat(ran(folder, STUDY + " --set limit=5m --set engine=akka").out())
                .contains(lines(6, 8));
    }

    @Tag("heavy")
    @Test
    void a_run_with_a_jvm_for_each_process_counts_them() throws IOException {
        assertThat(ran(folder, "run " + FIRST + " --n 2 --processes --limit 5m").out())
                .contains("  forwarded: 1 of 2 results came from another process\n  note: p1 never computed a result")
                .endsWith(" told=1\n");
    }

    @Tag("heavy")
    @Test
    void a_client_counts_them_and_does_not_guess_at_remembered_results() throws IOException {
        GroupConfig group = GroupConfig.read(Loopback.write(folder, 2, ""));
        String propose = "propose group.conf " + FIRST + " --from 1 --limit 5m";
        try (Member<Integer, Integer> first = member(group, "p0");
                Member<Integer, Integer> second = member(group, "p1")) {
            assertThat(List.of(first.propose(9, 1), second.propose(9, 1)))
                    .allSatisfy(
                            it -> assertThat(it.toCompletableFuture().join()).isEqualTo(1));

            assertThat(ran(folder, propose).both())
                    .contains("  forwarded: 1 of 2 results came from another process\n  note: p1 never"
                            + " computed a result")
                    .endsWith(" told=1\n");
            assertThat(ran(folder, propose).both())
                    .contains("  forwarded: unknown for 2 results that members remembered from before\n")
                    .doesNotContain("never computed", "told=");
        }
    }

    private static Member<Integer, Integer> member(GroupConfig group, String process) {
        return Member.of(OnlyFirstDecides::new).firstStart(true).join(group, process);
    }
}
