package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.GrowingLimit;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A study chooses whose results end an instance, and its load can pause. */
class InstanceEndTest {
    @TempDir
    Path folder;

    private Study lastVoting() {
        return Study.in(folder, "protocol=LastVoting", "n=5", "timeout=300ms", "rules=0.8", "repetitions=1");
    }

    /** The coordinator decides after three delays, the near followers after four, and p4 after three and its own. */
    @ParameterizedTest
    @CsvSource({"first, 15", "majority, 20", "all, 115"})
    void latency_and_a_closed_loop_follow_the_chosen_end(String end, double millis) throws IOException {
        JsonNode cell = lastVoting()
                .with("delay=5ms + p4 <-> all 100ms", "instances=10", "end=" + end)
                .cells()
                .get(0);

        assertThat(Study.mean(cell)).isEqualTo(millis);
        assertThat(cell.at("/decisions_per_s/estimate").asDouble()).isCloseTo(1000 / millis, within(1e-6));
        assertThat(cell.at("/origins/computed/results").asInt()).isEqualTo(5 * 10);
    }

    @Test
    void a_majority_goes_on_without_a_follower_that_is_cut_off_for_good() throws IOException {
        JsonNode cells = lastVoting()
                .with("partition=p0 p1 p2 p3 | p4", "instances=10", "limit=1s", "end=majority,all")
                .cells();

        assertThat(cells.at("/0/decided").asInt()).isEqualTo(10);
        assertThat(cells.at("/0/decisions_per_s/estimate").asDouble()).isCloseTo(50, within(1e-6));
        assertThat(cells.at("/1/decided").asInt()).isZero();
    }

    @Tag("medium")
    @Test
    void the_end_changes_no_run_of_an_open_loop() throws IOException {
        JsonNode cells = lastVoting()
                .with("loss=0.2", "load=rate(20/s)", "instances=30", "journal=1ms", "crash=p1@300ms..600ms")
                .with("end=first,majority,all")
                .cells();

        for (String figure : List.of("messages", "origins", "closed_timeout", "rounds_seen", "decided")) {
            assertThat(cells)
                    .extracting(cell -> cell.required(figure))
                    .containsOnly(cells.get(2).get(figure));
        }
        assertThat(Study.mean(cells.get(1))).isStrictlyBetween(Study.mean(cells.get(0)), Study.mean(cells.get(2)));
    }

    /** Decides its own input. */
    public static final class Stubborn extends DecidingProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Wait());
        }

        final class Wait extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {}

            @Override
            public void update(Mailbox<Integer> in) {
                if (!decided() && phase() >= position()) {
                    decide(x);
                }
            }
        }

        static final class Claims implements Specification<Stubborn> {
            @Override
            public void specify(Spec<Stubborn> spec) {
                spec.property("agreement", Consensus.agreement());
            }
        }
    }

    @Test
    void a_claim_that_breaks_after_the_end_is_refuted() {
        Ran ran = lastVoting()
                .with("protocol=" + Stubborn.class.getName(), "end=first")
                .run();

        assertThat(ran.out()).contains(" refuted=1");
        assertThat(ran.exit()).isEqualTo(1);
    }

    @Tag("medium")
    @Test
    void shards_merge_to_the_whole_study_and_a_folder_keeps_its_end() {
        Study study = lastVoting().with("loss=0.2", "instances=3", "repetitions=2", "end=majority");
        String whole = study.run("--out", "whole").out();

        study.run("--out", "e", "--shard", "0/2");
        study.run("--out", "e", "--shard", "1/2");

        assertThat(Ran.in(folder, "merge", "e").out()).isEqualTo(whole.replace("whole/", "e/"));
        assertThat(study.with("end=all").run("--out", "whole").err()).contains("has runs with end: majority");
    }

    /** Nobody hears p2, so a closed loop that waited for it would not get beyond its first instance. */
    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(strings = {"akka", "processes"})
    void a_closed_loop_in_real_time_goes_on_without_a_follower(String engine) throws Exception {
        JsonNode cell = GrowingLimit.until(
                it -> it.get("decided").asInt() == 3,
                millis -> new Study(folder.resolve("" + millis), lastVoting().keys())
                        .with("n=3", "partition=p0 p1 | p2", "instances=3", "end=majority")
                        .with("engine=" + engine, "limit=" + 20 * millis + "ms")
                        .cells()
                        .get(0));

        assertThat(cell.at("/instance_latency_ns/count").asInt()).isEqualTo(3);
        assertThat(cell.at("/instance_latency_ns/undecided").asInt()).isZero();
    }

    /** The timeout is below the round trip, and the run is stopped while p2 still waits. */
    @Tag("heavy")
    @Test
    void the_help_of_an_instance_counts_in_real_time_although_a_follower_never_finishes() throws Exception {
        JsonNode cell = GrowingLimit.until(
                it -> it.get("decided").asInt() == 1,
                millis -> new Study(folder.resolve("" + millis), lastVoting().keys())
                        .with("n=3", "partition=p0 p1 | p2", "delay=30ms", "timeout=40ms", "end=majority")
                        .with("engine=akka", "limit=" + 100 * millis + "ms")
                        .cells()
                        .get(0));

        assertThat(cell.at("/origins/fell_back").asInt()).isEqualTo(1);
        assertThat(cell.get("watched").asInt()).isEqualTo(1);
    }

    /** Without the rule quiet, a process that has decided closes further rounds at once. */
    @Test
    void the_rounds_of_plain_runs_are_those_until_the_result_that_ends_the_instance() throws IOException {
        JsonNode cells =
                lastVoting().with("rules=plain", "end=first,majority,all").cells();

        assertThat(cells)
                .extracting(cell -> cell.at("/rounds/estimate").asInt())
                .containsExactly(4, 4, 4);
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"sequential + window(0)@1s..2s", "rate(50/s) + rate(0/s)@1s + rate(50/s)@2s"})
    void nothing_is_proposed_in_a_pause(String load) throws IOException {
        Ran ran = lastVoting()
                .with("load=" + load, "duration=3s", "rows=instances")
                .run("--out", "e");

        assertThat(ran.exit()).as(ran.both()).isZero();
        assertThat(Files.readAllLines(folder.resolve("e/instances.csv")).stream()
                        .skip(1))
                .map(row -> Long.parseLong(row.split(",", -1)[3]) / 1_000_000_000)
                .containsOnly(0L, 2L);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "sequential + window(0)@1s | the last pause never ends, so give it an interval such as @2s..3s",
                "rate(5/s) + rate(0/s)@0s..1s | a pause must begin after the start of the run",
                "rate(5/s) + window(0)@1s..2s | the steps must be all rates or all windows"
            })
    void a_pause_that_makes_no_sense_is_refused(String load, String reason) {
        assertThat(lastVoting().with("load=" + load).run().err()).contains(reason);
    }
}
