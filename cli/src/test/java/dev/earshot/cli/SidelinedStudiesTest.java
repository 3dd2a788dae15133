package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A study says who was sidelined, and keeps that in its files. */
class SidelinedStudiesTest {
    private static final String P0 = "stragglers excluded: p0, in [1-9][0-9]* of the instances";

    /** These files are of version 5 of shards and version 6 of the columns. They are never edited. */
    private static final Path FROZEN = Repository.root().resolve("cli/src/test/golden/shard-5");

    @TempDir
    Path folder;

    /** p1 and p2 are a quick majority. */
    private Study distant() {
        return Study.in(folder, "protocol=LastVoting", "n=3", "delay=2ms + p0 <-> all 300ms", "end=majority")
                .with("load=rate(20/s)", "duration=6s", "limit=15s", "repetitions=1", "rules=default", "warm-up=none");
    }

    private static List<String> lines(Ran ran) {
        return ran.out()
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("stragglers excluded:"))
                .toList();
    }

    @Test
    void a_study_with_a_distant_member_names_it() throws IOException {
        Ran ran = distant().run("--out", "e");

        JsonNode sidelined = distant().cells().requiredAt("/0/origins/sidelined");
        int instances = sidelined.get("instances").asInt();
        String line = "stragglers excluded: p0, in " + instances + " of the instances";
        assertThat(instances).isPositive();
        assertThat(sidelined.get("processes")).hasToString("[\"p0\"]");
        assertThat(lines(ran)).containsExactly(line);
        assertThat(ran.out()).endsWith(" sidelined=" + instances + "\n");
        assertThat(folder.resolve("e/report.html")).content().contains(line);
        assertThat(folder.resolve("e/runs.csv"))
                .content()
                .contains(
                        ",overridden,sidelined,sidelined_processes,warm_up_instances,longest_gap_ns,length_ns,measures,")
                .containsPattern("," + instances + ",0,[0-9]*,[0-9]+,[0-9]+,m1 ");
    }

    @Test
    void without_the_rule_it_says_nothing() throws IOException {
        Study study = distant().with("rules=0.8");

        assertThat(study.run("--out", "e").out()).contains("RESULT ").doesNotContain("sidelined", "straggler");
        assertThat(folder.resolve("e/report.html")).content().doesNotContain("sidelined", "straggler");
        assertThat(Files.readAllLines(folder.resolve("e/runs.csv")).get(1))
                .containsPattern(",0,,[0-9]*,[0-9]+,[0-9]+,m1 ");
        assertThat(study.cells().at("/0/origins/sidelined")).hasToString("{\"instances\":0,\"processes\":[]}");
    }

    @Test
    void members_with_journals_are_counted_too() {
        assertThat(lines(distant().with("journal=1ms").run()))
                .singleElement()
                .asString()
                .matches(P0);
    }

    @Tag("medium")
    @Test
    void the_line_names_its_setting_also_after_resuming_and_merging() {
        Study study = distant().with("rules=0.8,default", "repetitions=2");
        Ran whole = study.run("--out", "whole");

        study.with("repetitions=1").run("--out", "resumed");
        Ran resumed = study.run("--out", "resumed");
        study.run("--shard", "0/2", "--out", "shards");
        study.run("--shard", "1/2", "--out", "shards");
        Ran merged = Ran.in(folder, "merge", "shards", "--out", "merged");

        assertThat(lines(whole)).singleElement().asString().matches(P0 + " of \\(rules=default@0.11\\)");
        assertThat(lines(resumed)).isEqualTo(lines(whole));
        assertThat(lines(merged)).isEqualTo(lines(whole));
        assertThat(folder.resolve("resumed/runs.csv")).hasSameBinaryContentAs(folder.resolve("whole/runs.csv"));
        assertThat(folder.resolve("merged/runs.csv")).hasSameBinaryContentAs(folder.resolve("whole/runs.csv"));
    }

    @Test
    void whatever_is_stored_says_which_default_was_meant() {
        Study study = Study.in(folder, "protocol=LastVoting", "repetitions=1", "rules=default - quiet");

        study.run("--out", "e");
        study.run("--shard", "0/1", "--out", "shards");
        Ran.in(folder, "simulate", "LastVoting", "--n=3", "--rules=default - quiet", "--shard=0/1", "--out=runs");

        for (String file : List.of(
                "e/runs.csv",
                "e/experiment.txt",
                "e/summary.json",
                "e/repeat/run.sh",
                "shards/shards/experiment-0-of-1.shard",
                "runs/shards/simulate-0-of-1.shard")) {
            assertThat(folder.resolve(file))
                    .content(StandardCharsets.ISO_8859_1)
                    .contains("default@0.11 - quiet");
        }
    }

    @Tag("medium")
    @Test
    void a_comparison_names_the_side() {
        distant().with("rules=0.8").run("--out", "a");
        distant().run("--out", "b");

        Ran compared = Ran.in(folder, "experiment", "compare", "a", "b", "--ignore", "rules");

        assertThat(lines(compared)).singleElement().asString().matches(P0 + " of the second");
    }

    @Tag("medium")
    @Test
    void tuning_names_the_values() {
        Ran tuned = distant().with("rules=default").run("tune", "--over", "timeout=100ms..3s");

        assertThat(lines(tuned)).singleElement().asString().matches(P0 + " of 100ms, .*ms");
    }

    @Tag("medium")
    @Test
    void a_study_of_release_0_8_sidelined_nobody() throws IOException {
        Path study = Repository.root().resolve("cli/src/test/resources/releases/0.8.0/studies/outage");

        Ran merged = Ran.in(folder, "merge", study.resolve("shards").toString(), "--out", "e");
        String summary = Files.readString(folder.resolve("e/summary.json"));

        assertThat(merged.out()).contains("RESULT ").doesNotContain("sidelined", "straggler", "unknown");
        assertThat(summary).containsPattern("\"sidelined\"\\s*:\\s*\\{\\s*\"instances\"\\s*:\\s*0,");
    }

    @Test
    void a_frozen_shard_of_an_experiment_keeps_its_sidelined_member() {
        Ran merged = Ran.in(folder, "merge", FROZEN.resolve("experiment").toString(), "--out", "e");

        assertThat(lines(merged)).containsExactly("stragglers excluded: p0, in 119 of the instances");
        assertThat(folder.resolve("e/runs.csv")).hasSameTextualContentAs(FROZEN.resolve("experiment/runs.csv"));
    }

    @Test
    void a_frozen_shard_of_simulated_runs_keeps_its_counts() {
        Ran merged = Ran.in(folder, "merge", FROZEN.resolve("simulate").toString(), "--out", "e");

        assertThat(merged.out()).endsWith(" overridden=3\n").doesNotContain("sidelined", "straggler");
    }
}
