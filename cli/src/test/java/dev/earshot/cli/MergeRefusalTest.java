package dev.earshot.cli;

import static dev.earshot.cli.ShardFixtures.ran;
import static dev.earshot.cli.ShardFixtures.rewrite;
import static dev.earshot.cli.ShardFixtures.shards;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What shards and their merge refuse. */
class MergeRefusalTest {
    private static final String STUDY = "simulate OneThirdRule --n 3 --runs 4";
    private static final String FIRST = "o/shards/simulate-0-of-2.shard";
    private static final String SECOND = "o/shards/simulate-1-of-2.shard";
    private static final String AGAIN = "; copy it again, or remove it and run its shard again";

    @TempDir
    static Path made;

    @TempDir
    Path folder;

    @BeforeAll
    static void make_two_shards() throws IOException {
        shards(made, STUDY + " --out o", 2);
    }

    @BeforeEach
    void copy_them() throws IOException {
        Files.createDirectories(folder.resolve("o/shards"));
        Files.copy(made.resolve(FIRST), folder.resolve(FIRST));
        Files.copy(made.resolve(SECOND), folder.resolve(SECOND));
    }

    private String refusal(String command) throws IOException {
        Ran ran = ran(folder, command);
        assertThat(ran.exit()).as(ran.both()).isEqualTo(3);
        assertThat(ran.out()).isEmpty();
        assertThat(ran.err()).startsWith("error: ");
        return ran.err().substring("error: ".length()).strip();
    }

    private void rewriteBoth(UnaryOperator<String> edit) throws IOException {
        rewrite(folder.resolve(FIRST), edit);
        rewrite(folder.resolve(SECOND), edit);
    }

    @Test
    void a_shard_outside_the_range_is_told_the_range() throws IOException {
        assertThat(refusal(STUDY + " --shard 4/4"))
                .isEqualTo("invalid value for option '--shard': there is no shard 4/4: shards count from 0, so they are"
                        + " 0/4 to 3/4; see earshot simulate --help");
        assertThat(refusal(STUDY + " --shard /4")).contains("'/4' is not I/K, as in 0/8 for the first of 8 shards");
        assertThat(refusal(STUDY + " --shard 0/100001")).contains("has 100001 shards; a study has 1 to 100000");
    }

    @Test
    void a_shard_takes_neither_workers_nor_a_file_to_record() throws IOException {
        assertThat(refusal(STUDY + " --shard 0/2 --workers group.conf"))
                .isEqualTo("--shard and --workers are two ways to spread runs; leave out one of them");
        assertThat(refusal(STUDY + " --shard 0/2 --record run.json"))
                .isEqualTo("a shard records no run; give --record to earshot merge instead");
    }

    @Test
    void a_shard_does_not_overwrite_that_of_another_study() throws IOException {
        assertThat(refusal(STUDY + " --seed 1 --out o --shard 0/2"))
                .isEqualTo("'" + FIRST + "' is of another study: it has --seed 0, and this one has --seed 1; name"
                        + " another folder with --out, or remove that file");
        assertThat(folder.resolve(FIRST)).hasSameBinaryContentAs(made.resolve(FIRST));
    }

    @Test
    void missing_shards_are_named_as_a_job_array_takes_them() throws IOException {
        ran(folder, STUDY + " --out p --shard 1/9");
        ran(folder, STUDY + " --out p --shard 5/9");
        Files.move(folder.resolve(SECOND), folder.resolve("o/shards/simulate-1-of-2.killed.part"));

        assertThat(refusal("merge p"))
                .isEqualTo("7 of 9 shards are missing: 0,2-4,6-8; run each to its end with --shard I/9, or name the"
                        + " folder that has it");
        assertThat(refusal("merge o")).startsWith("1 of 2 shards is missing: 1; ");
        assertThat(refusal("merge ."))
                .isEqualTo("there is no file *.shard in '.'; name the --out of the shards, once they have finished");
        assertThat(refusal("merge q")).isEqualTo("there is no file or folder 'q'; name shard files, or their folder");
    }

    @Test
    void shards_of_another_seed_or_number_are_not_mixed_in() throws IOException {
        ran(folder, STUDY + " --seed 1 --out p --shard 1/2");
        ran(folder, STUDY + " --out q --shard 1/3");

        assertThat(refusal("merge " + FIRST + " p"))
                .isEqualTo("'" + FIRST + "' and 'p/shards/simulate-1-of-2.shard' are of different studies: one has"
                        + " --seed 0, the other --seed 1; name the shards of one study, or run the odd one again");
        assertThat(refusal("merge o q"))
                .isEqualTo("'" + FIRST + "' is one of 2 shards, and 'q/shards/simulate-1-of-3.shard' one of 3; name"
                        + " only shards with the same K");
    }

    @Test
    void a_shard_may_come_twice_only_with_the_same_results() throws IOException {
        Path twin = Files.copy(folder.resolve(SECOND), folder.resolve("twin.shard"));
        assertThat(ran(folder, "merge o twin.shard").exit()).isZero();

        rewrite(twin, text -> text.replace("runs\t2\t2\t2\t", "runs\t2\t2\t2\t7"));

        assertThat(refusal("merge o twin.shard"))
                .isEqualTo(
                        "'" + SECOND + "' and 'twin.shard' are both shard 1/2, with different results; name only one,"
                                + " and unless the runs were in real time, check that the algorithm is"
                                + " deterministic");
    }

    @Test
    void the_merge_needs_the_protocol_of_the_shards_and_knows_their_format() throws IOException {
        rewriteBoth(text -> text.replaceFirst("(content of \\S+OneThirdRule\t)\\w+", "$1" + "a".repeat(64)));
        Ran merged = ran(folder, "merge o");
        assertThat(merged.out()).contains("undecided: the claims of OneThirdRule cannot be judged without the classes");
        assertThat(merged.exit()).isEqualTo(2);

        rewriteBoth(text -> text.replace("earshot-shard/7", "earshot-shard/8"));
        assertThat(refusal("merge o"))
                .isEqualTo("'" + FIRST + "' has the format earshot-shard/8, and this Earshot reads earshot-shard/7; use"
                        + " the Earshot that wrote it");
    }

    @Test
    void a_delay_file_that_changed_is_noticed() throws IOException {
        Files.writeString(folder.resolve("d.txt"), "one way\n2\n1\n3\n");
        shards(folder, STUDY + " --delay measured(d.txt,ms) --out p", 1);
        assertThat(ran(folder, "merge p").exit()).isZero();

        Files.writeString(folder.resolve("d.txt"), "one way\n2\n1\n4\n");

        assertThat(ran(folder, "merge p").err()).contains("was made with content of delays and timeouts ");
    }

    private String damage(UnaryOperator<String> edit) throws IOException {
        Files.writeString(folder.resolve(SECOND), edit.apply(Files.readString(made.resolve(SECOND))));
        String refusal = refusal("merge o");
        String before = "'" + SECOND + "' is not a complete shard: ";
        assertThat(refusal).startsWith(before).endsWith(AGAIN);
        return refusal.substring(before.length(), refusal.length() - AGAIN.length());
    }

    @Test
    void a_damaged_file_is_never_taken_as_whole() throws IOException {
        assertThat(damage(text -> "")).isEqualTo("it lacks its last line, so it was cut short");
        assertThat(damage(text -> text.replaceFirst("(?m)^end\t.*\n", "")))
                .isEqualTo("it lacks its last line, so it was cut short");
        assertThat(damage(text -> text.substring(0, text.length() - 2))).endsWith(" does not match its checksum");
        assertThat(damage(text -> text.replace("shard\t1/2", "shard\t0/2")))
                .isEqualTo("line 2 does not match its checksum");
        assertThat(damage(text -> text.replaceFirst("(?m)^runs\t.*\n", ""))).endsWith(" does not match its checksum");
        assertThat(damage(text -> text + text)).endsWith(" comes after its last line");
        assertThat(damage(text -> "cell,repetition\n")).isEqualTo("it does not begin with earshot-shard/7");
    }

    @Test
    void records_that_do_not_cover_their_shard_are_refused() throws IOException {
        rewrite(folder.resolve(SECOND), text -> text.replace("runs\t2\t2\t", "runs\t3\t2\t"));
        assertThat(refusal("merge o")).endsWith(" is not a record of this shard" + AGAIN);

        rewrite(folder.resolve(SECOND), text -> text.replaceFirst("(?m)^runs\t.*\n", ""));
        assertThat(refusal("merge o")).endsWith("it lacks the runs from 2 on" + AGAIN);
    }

    @Test
    void a_run_that_comes_out_differently_in_the_merge_gives_no_verdict() throws IOException {
        String consequence = ", so the algorithm is not deterministic; run the study without --shard";

        rewrite(folder.resolve(SECOND), text -> text.replaceFirst("(?m)^runs\t.*", "failing\t2"));
        assertThat(refusal("merge o")).isEqualTo("run 2 failed in '" + SECOND + "', and does not here" + consequence);

        rewrite(folder.resolve(FIRST), text -> text.replace("runs\t0\t1\t1\t", "runs\t0\t1\t1\t7"));
        assertThat(refusal("merge o"))
                .isEqualTo("run 0 has different figures here than in '" + FIRST + "'" + consequence);
    }

    @Test
    void a_file_does_not_choose_the_program_of_printed_commands() throws IOException {
        rewriteBoth(text -> text.replace("\nbegin\n", "\nstudy\t--launcher\tplanted\nbegin\n"));

        assertThat(refusal("merge o")).contains("was made with --launcher planted, and here is no --launcher");
    }

    @Test
    void a_file_chooses_neither_the_command_nor_where_output_goes() throws IOException {
        rewriteBoth(text -> text.replace("\nbegin\n", "\nstudy\t--record\tplanted.json\nbegin\n"));
        assertThat(refusal("merge o")).contains("was made with --record planted.json, and here is no --record");
        assertThat(folder.resolve("planted.json")).doesNotExist();

        rewriteBoth(text -> text.replace("command\tsimulate", "command\tlist"));
        assertThat(refusal("merge o")).endsWith("'list' is not a command that makes shards" + AGAIN);
    }

    @Test
    void an_experiment_is_merged_neither_from_too_few_runs_nor_over_other_runs() throws IOException {
        shards(folder, "experiment --set protocol=OneThirdRule --set repetitions=2 --out p", 1);
        Path file = folder.resolve("p/shards/experiment-0-of-1.shard");
        assertThat(refusal("merge p --record run.json"))
                .isEqualTo("--record is for simulate, and these are shards of experiment; leave it out");
        assertThat(ran(folder, "merge p").exit()).isZero();
        String runs = Files.readString(folder.resolve("p/runs.csv"));

        rewrite(file, text -> text.replaceFirst("(?m)^(run\t0\t1(\t[-0-9]+){3}\t)", "$1" + "77"));
        assertThat(refusal("merge p"))
                .endsWith("p has other figures than the shards for run 1 of setting 0; choose another folder, or remove"
                        + " that one");
        assertThat(folder.resolve("p/runs.csv")).hasContent(runs);

        rewrite(file, text -> text.replaceFirst("(?m)^run\t0\t1\t.*\n", ""));
        assertThat(refusal("merge p")).isEqualTo("the shards lack runs of the study; remove them, and run them again");
    }
}
