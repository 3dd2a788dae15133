package dev.earshot.cli;

import static dev.earshot.cli.ShardFixtures.ran;
import static dev.earshot.cli.ShardFixtures.rewrite;
import static dev.earshot.cli.ShardFixtures.shards;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.cli.ShardFixtures.Outcome;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Shards merge to the bytes of one run. */
class ShardTest {
    private static final String SAMPLE = "sample OneThirdRule --n 3 --seed 5 --length 2";
    private static final String SIMULATE = "simulate OneThirdRule --n 3 --loss 0.2 --delay uniform(1ms,9ms) --seed -3";
    private static final String EXPERIMENT = "experiment --set protocol=OneThirdRule --set n=3 --set loss=0,0.1"
            + " --set delay=uniform(1ms,9ms) --set instances=1 --set rules=default --set warm-up=none";
    private static final String LONELY = "sample dev.earshot.cli.ShardTest$Lonely --n 3 --length 3 --rounds 120";
    private static final String FLOOD = "FloodMin --n 3 -P f=1";
    private static final String FLOOD_EXPERIMENT =
            "experiment --set protocol=FloodMin(f=1) --set synchrony=acknowledged --set timeout=10ms"
                    + " --set rules=default --set warm-up=none";

    @TempDir
    Path folder;

    /** Its claim is false, or throws, in the few runs in which a process hears of nobody three times in a row. */
    public static final class Lonely extends RoundProcess<Boolean, Boolean> {
        int alone;
        int divisor;

        @Override
        protected void init(Boolean input) {
            divisor = input ? 1 : 0;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Listen());
        }

        @Override
        protected Optional<Boolean> output() {
            return Optional.empty();
        }

        final class Listen extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                alone = in.size() == 0 ? alone + 1 : 0;
            }
        }

        static final class Claims implements Specification<Lonely> {
            @Override
            public void specify(Spec<Lonely> spec) {
                spec.invariant("patient", g -> g.forAll(p -> p.alone < 3 || 1 / p.divisor == 0));
            }
        }
    }

    private Outcome outcome(String name, String command) throws IOException {
        return Outcome.of(ran(folder.resolve(name), command), folder.resolve(name));
    }

    /**
     * Compares the merge of each number of shards with one run, and returns that.
     *
     * @param output the options that the merge takes too
     */
    private Outcome compared(String command, String output, int... counts) throws IOException {
        Outcome whole = outcome("whole", command + " --out o " + output);
        for (int count : counts) {
            shards(folder.resolve("k" + count), command + " --out o", count);
            assertThat(outcome("k" + count, "merge o " + output))
                    .as("%s in %d shards", command, count)
                    .isEqualTo(whole);
        }
        return whole;
    }

    @Test
    void samples_merge_over_stretches_and_shards() throws IOException {
        Outcome whole = compared(SAMPLE + " --rounds 1100", "--format json", 1, 2, 3);

        assertThat(whole.out()).contains("\"runs\" : 550", "exercised");
    }

    @Test
    void simulations_merge_with_their_times_and_the_recorded_first_run() throws IOException {
        Outcome whole = compared(SIMULATE + " --runs 12 --limit 150ms", "--format json --record first.itf.json", 1, 5);

        assertThat(whole.exit()).isEqualTo(2);
        assertThat(whole.files()).containsOnlyKeys("first.itf.json");
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {SAMPLE + " --rounds 3", SIMULATE, EXPERIMENT + " --set repetitions=1"})
    void there_may_be_more_shards_than_runs(String command) throws IOException {
        assertThat(compared(command, "", 3).out()).startsWith("SAMPLED ");
    }

    @Tag("medium")
    @Test
    void an_experiment_merges_to_the_same_folder() throws IOException {
        Outcome whole = compared(EXPERIMENT + " --set repetitions=7 --undecided 5%", "", 1, 3);

        assertThat(whole.files()).containsKeys("o/runs.csv", "o/summary.json", "o/report.html", "o/experiment.txt");
        assertThat(whole.files().keySet()).anyMatch(name -> name.endsWith(".svg"));
    }

    @Tag("medium")
    @Test
    void a_stopping_rule_stops_each_setting_where_one_run_would() throws IOException {
        Outcome whole =
                compared(EXPERIMENT + " --set repetitions=50 --set until=p50\twithin\t15% --set loss=0,0.3", "", 3);

        assertThat(whole.out()).contains("SAMPLED 70 runs of 2 settings");
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                LONELY + " --seed 60 | 0101",
                "simulate " + FLOOD + " --synchronous --loss 0.15 --runs 24 --seed 60 | 0111",
                FLOOD_EXPERIMENT + " --set loss=0,0.25 --set repetitions=6 --set seed=30 | 0011"
            })
    void the_first_refutation_of_all_is_shown_shrunk_and_kept(String command, String exits) throws IOException {
        Outcome whole = outcome("whole", command + " --out o");
        List<Ran> shards = shards(folder.resolve("sharded"), command + " --out o", 4);

        assertThat(shards.stream().map(shard -> "" + shard.exit())).containsExactly(exits.split(""));
        assertThat(outcome("sharded", "merge o")).isEqualTo(whole);
        assertThat(whole.exit()).isEqualTo(1);
        assertThat(whole.files().keySet()).anyMatch(name -> name.endsWith(".itf.json"));
    }

    @Test
    void a_claim_that_throws_before_a_refutation_ends_the_merge_as_it_ends_one_run() throws IOException {
        String command = LONELY + " --seed 270 --out o";
        Outcome whole = outcome("whole", command);
        List<Ran> shards = shards(folder.resolve("sharded"), command, 4);

        assertThat(shards).map(Ran::exit).containsExactly(3, 1, 0, 0);
        assertThat(outcome("sharded", "merge o")).isEqualTo(whole);
        assertThat(whole.exit()).isEqualTo(3);
        assertThat(whole.err()).contains("patient", "/ by zero");
    }

    @Test
    void shards_are_collected_from_any_folders_in_any_order_without_the_experiment_file() throws IOException {
        String text = "protocol: OneThirdRule\nquestion: \"a\\ttab, a \\\\u0041, a \\U0001F442\"\nrepetitions: 3\n";
        for (String machine : List.of("whole", "a", "b")) {
            Files.writeString(Files.createDirectories(folder.resolve(machine)).resolve("study.yaml"), text);
        }
        Ran whole = ran(folder.resolve("whole"), "experiment study.yaml");
        Files.delete(folder.resolve("whole/study.yaml"));
        ran(folder.resolve("a"), "experiment study.yaml --shard 0/2 --out x --threads 1");
        ran(folder.resolve("b"), "experiment study.yaml --shard 0/2 --out y --threads 2");
        ran(folder.resolve("b"), "experiment study.yaml --shard 1/2 --out z");

        assertThat(outcome("merged", "experiment merge ../b/z/shards/experiment-1-of-2.shard ../a/x ../b/y/shards"))
                .isEqualTo(Outcome.of(whole, folder.resolve("whole")));
    }

    @Test
    void a_shard_says_what_it_ran_and_gives_no_verdict() throws IOException {
        assertThat(ran(folder, SIMULATE + " --runs 10 --shard 1/4").both()).isEqualTo("""
                SHARD 1/4 is complete: 3 runs
                  file:    target/earshot/shards/simulate-1-of-4.shard
                  merge all shards for the verdict
                RESULT shard=1 shards=4 runs=3 refuted=0
                """);
    }

    /** The planted fault: if the merge made the runs again, or the comparison were blind, the two would be equal. */
    @Tag("medium")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                SAMPLE + " --rounds 8 | sample | (?m)^(runs\\t\\d+\\t\\d+\\t3\\t)",
                SIMULATE + " --runs 4 | simulate | (?m)^(runs\\t\\d+\\t\\d+\\t\\d+\\t)",
                EXPERIMENT + " --set repetitions=1 | experiment | (?m)^(run(\\t[-0-9]+){5}\\t)"
            })
    void the_figures_come_from_the_shards_and_not_from_runs_made_again(String command, String name, String beforeFigure)
            throws IOException {
        Outcome whole = outcome("whole", command + " --out o --format json");
        shards(folder.resolve("sharded"), command + " --out o", 2);
        rewrite(
                folder.resolve("sharded/o/shards/" + name + "-1-of-2.shard"),
                text -> text.replaceFirst(beforeFigure, "$1" + "77"));

        Outcome merged = outcome("sharded", "merge o --format json");

        assertThat(merged.exit()).isEqualTo(whole.exit());
        assertThat(merged.out()).isNotEqualTo(whole.out());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {SIMULATE + " --runs 6 | simulate", EXPERIMENT + " --set repetitions=3 --threads 1 | experiment"})
    void a_shard_that_was_killed_anywhere_goes_on_to_the_same_file(String command, String name) throws IOException {
        String shard = command + " --out o --shard 0/2";
        Ran first = ran(folder, shard);
        Path file = folder.resolve("o/shards/" + name + "-0-of-2.shard");
        byte[] whole = Files.readAllBytes(file);

        for (int length : List.of(0, 200, whole.length - 40, whole.length)) {
            Files.delete(file);
            Files.write(file.resolveSibling(name + "-0-of-2.killed.part"), Arrays.copyOf(whole, length));

            assertThat(ran(folder, shard)).isEqualTo(first);
            assertThat(file).hasBinaryContent(whole);
            assertThat(file.getParent().toFile().list()).hasSize(1);
        }
    }

    @Test
    void a_restart_keeps_the_runs_of_the_earlier_attempt_and_a_finished_shard_as_it_is() throws IOException {
        String shard = SAMPLE + " --rounds 520 --out o --shard 0/1";
        ran(folder, shard);
        Path file = folder.resolve("o/shards/sample-0-of-1.shard");
        rewrite(file, text -> text.replace("runs\t0\t256\t3\t", "runs\t0\t256\t3\t77"));
        String marked = Files.readString(file);

        assertThat(ran(folder, shard).exit()).isZero();
        assertThat(file).hasContent(marked);

        Files.writeString(file, marked.substring(0, marked.length() - 30));

        assertThat(ran(folder, shard).err())
                .matches("note: 'o/shards/sample-0-of-1.shard' is written again, as line \\d+ does not match its"
                        + " checksum\n");
        assertThat(file).hasContent(marked);
    }

    @Test
    void shards_and_twins_of_shards_write_to_one_folder_at_a_time() throws Exception {
        String command = SIMULATE + " --runs 30 --out o";
        List<Callable<Ran>> shards = new ArrayList<>();
        Stream.of(0, 0, 1, 1)
                .forEach(i -> shards.add(() -> ran(folder.resolve("k"), command + " --shard " + i + "/2")));
        ExecutorService threads = Executors.newFixedThreadPool(shards.size());
        try {
            for (Future<Ran> shard : threads.invokeAll(shards)) {
                assertThat(shard.get().exit()).as(shard.get().err()).isZero();
            }
        } finally {
            threads.shutdown();
        }

        assertThat(outcome("k", "merge o")).isEqualTo(outcome("whole", command));
    }

    @Test
    @Tag("heavy")
    void runs_in_real_time_merge_with_their_counterexample_and_their_machine() throws IOException {
        shards(
                folder,
                "experiment --set protocol=FloodMin(f=0) --set delay=1s --set timeout=1ms --set synchrony=acknowledged"
                        + " --set repetitions=2 --set engine=akka --out o",
                2);
        for (int i = 0; i < 2; i++) {
            rewrite(
                    folder.resolve("o/shards/experiment-" + i + "-of-2.shard"),
                    text -> text.replaceFirst("machine cores\t\\d+", "machine cores\t777"));
        }

        Ran merged = ran(folder, "merge o");

        assertThat(merged.exit()).isEqualTo(1);
        assertThat(merged.out()).contains("SAMPLED 2 runs of 1 setting", "  late:    ");
        assertThat(ran(folder, merged.out().replaceAll("(?s).*earshot (replay \\S+).*", "$1"))
                        .exit())
                .isEqualTo(1);
        assertThat(folder.resolve("o/experiment.txt")).content().contains("cores: 777");
        assertThat(folder.resolve("o/summary.json")).content().contains("\"cores\" : \"777\"");
        assertThat(ran(folder, "merge o")).isEqualTo(merged);
    }

    @ParameterizedTest
    @Tag("heavy")
    @ValueSource(
            strings = {
                "sample LastVoting --n 4 --rounds 20000",
                "sample PhaseKing --n 5 -P f=1 --rounds 3000",
                "sample BenOr --n 3 --rounds 6000",
                "simulate LastVoting --n 5 --loss 0.2 --delay lan --runs 700",
                "experiment --set protocol=LastVoting,Paxos --set n=3,5 --set loss=0.1 --set timeout=10ms,40ms"
                        + " --set rules=default --set warm-up=none"
            })
    void larger_studies_merge_for_many_numbers_of_shards(String command) throws IOException {
        assertThat(compared(command, "", 2, 7, 16).out()).startsWith("SAMPLED ");
    }
}
