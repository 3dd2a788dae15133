package dev.earshot.protocols.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whole members stay safe under all faults, and make progress once the faults end. */
class SimulationTest {
    private static final int SEEDS = 200;
    private static final int STORIES = 20;

    private static void run(LongStream seeds, Coverage coverage) {
        run(Story.MIXED, seeds, coverage);
    }

    private static void run(Story story, LongStream seeds, Coverage coverage) {
        seeds.forEach(seed -> Simulation.run(story, seed, coverage, null).ifPresent(violation -> {
            throw new AssertionError(
                    "seed " + seed + " of " + story + " violates " + violation.getMessage()
                            + "; docs/internals/trust.md says how to replay it",
                    violation);
        }));
    }

    private static List<String> transcript(long seed) {
        List<String> lines = new ArrayList<>();
        Simulation.run(seed, new Coverage(), lines::add);
        return lines;
    }

    private static LongStream first(int count, Predicate<Scenario> wanted) {
        return Scenario.seeds(it -> it.n() <= 3 && !it.isLong() && wanted.test(it))
                .limit(count);
    }

    private static boolean hasMainly(Fault fault, Scenario scenario) {
        return scenario.faults().contains(fault) && scenario.faults().size() <= 4;
    }

    @Tag("medium")
    @Test
    void the_first_seeds_pass_and_reach_every_fault_and_rare_path() {
        Coverage coverage = new Coverage();

        run(LongStream.range(0, SEEDS), coverage);
        run(first(2, it -> hasMainly(Fault.LONG_PARTITION, it)), coverage);
        run(first(50, it -> hasMainly(Fault.RESTORED_BACKUP, it) && it.n() == 3), coverage);
        run(
                first(
                        2,
                        it -> hasMainly(Fault.OVERLOAD, it)
                                && it.mostInstances() == Scenario.RESULTS
                                && it.groups() == 1),
                coverage);
        run(Story.KEPT_RESULTS, LongStream.range(0, STORIES), coverage);

        assertThat(coverage.counts())
                .allSatisfy((name, times) -> assertThat(times).as(name).isPositive())
                .hasEntrySatisfying(
                        "decided instance", times -> assertThat(times).isGreaterThan(4L * SEEDS))
                .hasEntrySatisfying("start", times -> assertThat(times).isGreaterThan(4L * SEEDS));
    }

    @Tag("medium")
    @Test
    void no_result_is_lost_and_no_free_number_barred_when_each_disk_is_replaced() {
        Coverage coverage = new Coverage();

        run(Story.REPLACED_DISKS, LongStream.range(0, STORIES), coverage);

        assertThat(coverage.counts().get("result kept across lost journal")).isGreaterThan(4L * STORIES);
    }

    @Tag("medium")
    @Test
    void the_latest_results_outlast_replaced_disks_in_a_group_that_evicts() {
        Coverage coverage = new Coverage();

        run(Story.EVICTED_RESULTS, LongStream.range(0, STORIES), coverage);

        assertThat(coverage.counts().get("evicted result")).isPositive();
    }

    @Tag("medium")
    @Test
    void lone_proposals_give_way_and_others_outlast_an_outage() {
        Coverage coverage = new Coverage();

        run(Story.LONE_PROPOSALS, LongStream.range(0, STORIES), coverage);

        assertThat(coverage.counts().get("abandoned instance")).isPositive();
    }

    @Test
    @Tag("heavy")
    void a_thousand_more_seeds_of_each_story_pass() {
        run(Story.REPLACED_DISKS, LongStream.range(STORIES, STORIES + 1_000), new Coverage());
        run(Story.LONE_PROPOSALS, LongStream.range(STORIES, STORIES + 1_000), new Coverage());
        run(Story.EVICTED_RESULTS, LongStream.range(STORIES, STORIES + 1_000), new Coverage());
        run(Story.KEPT_RESULTS, LongStream.range(STORIES, STORIES + 1_000), new Coverage());
    }

    @Test
    void a_seed_gives_the_same_bytes_each_time_and_another_seed_does_not() {
        List<String> lines = transcript(1);

        assertThat(lines).isEqualTo(transcript(1)).anyMatch(line -> line.contains("replies for instance"));
        assertThat(lines.get(lines.size() - 1))
                .contains("checksum of all frames and writes")
                .isNotIn(transcript(2));
    }

    /** Two members are barred from an instance, and count it as lost. The third then decides it on their old votes. */
    @Test
    void a_result_that_comes_after_its_instance_was_counted_as_lost_outlasts_a_restart() {
        assertThat(transcript(844)).anyMatch(line -> line.contains("p0 replies for instance 1: learned"));
        run(LongStream.of(844), new Coverage());
    }

    @Test
    @Tag("heavy")
    void five_thousand_more_seeds_pass() {
        run(LongStream.range(SEEDS, SEEDS + 5_000), new Coverage());
    }
}
