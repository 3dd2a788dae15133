package dev.earshot.protocols.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.Catalog;
import dev.earshot.protocols.recovery.CrashingRun.Mutant;
import dev.earshot.runtime.journal.MemoryDisk;
import dev.earshot.specs.lockstep.Protocol;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nobody can tell a process that has crashed and recovered from a slow one. A seed repeats a run. */
class RecoveryTest {
    /** With a coordinator, without, one that waits, and one that waits and tosses coins. */
    private static final List<String> KINDS = List.of("LastVoting", "OneThirdRule", "UniformVoting", "BenOr");

    static List<String> names() {
        return Catalog.names();
    }

    static List<String> kinds() {
        return KINDS;
    }

    private static Protocol<?> load(String name) {
        return Catalog.find(name).orElseThrow().load(CrashingRun.N, Map.of());
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("names")
    void a_crash_at_any_write_leaves_a_run_of_lock_step(String name) {
        Protocol<?> protocol = load(name);
        List<MemoryDisk> disks = new CrashingRun<>(protocol, Mutant.NONE, 1).run(0).disks;
        int recoveries = 0;
        for (int p = 0; p < CrashingRun.N; p++) {
            for (int write = 0; write < disks.get(p).writes(); write++) {
                for (boolean durable : List.of(false, true)) {
                    CrashingRun<?> run = new CrashingRun<>(protocol, Mutant.NONE, 1);
                    run.disks.get(p).fail(write, () -> durable);

                    assertThat(run.run(0).fault())
                            .as("write %d of p%d, durable: %s", write, p, durable)
                            .isEmpty();
                    recoveries += run.recoveries;
                }
            }
        }
        assertThat(recoveries).isGreaterThanOrEqualTo(CrashingRun.N);
    }

    @Tag("medium")
    @ParameterizedTest
    @MethodSource("kinds")
    void after_many_crashes_all_decide_as_in_lock_step(String name) {
        random(name, 0, 100);
    }

    @Tag("heavy")
    @ParameterizedTest
    @MethodSource("kinds")
    void so_they_do_in_part_1_of_a_million_runs(String name) {
        random(name, 0, 50_000);
    }

    @Tag("heavy")
    @ParameterizedTest
    @MethodSource("kinds")
    void so_they_do_in_part_2_of_a_million_runs(String name) {
        random(name, 50_000, 50_000);
    }

    @Tag("heavy")
    @ParameterizedTest
    @MethodSource("kinds")
    void so_they_do_in_part_3_of_a_million_runs(String name) {
        random(name, 100_000, 50_000);
    }

    @Tag("heavy")
    @ParameterizedTest
    @MethodSource("kinds")
    void so_they_do_in_part_4_of_a_million_runs(String name) {
        random(name, 150_000, 50_000);
    }

    @Tag("heavy")
    @ParameterizedTest
    @MethodSource("kinds")
    void so_they_do_in_part_5_of_a_million_runs(String name) {
        random(name, 200_000, 50_000);
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"ConsensusCommit", "OneStepLastVoting"})
    void a_sequence_restarts_before_at_and_after_its_handover(String name) {
        Protocol<?> protocol = load(name);
        Set<Integer> resumed = new TreeSet<>();
        for (int seed = 0; seed < 40; seed++) {
            CrashingRun<?> run = new CrashingRun<>(protocol, Mutant.NONE, seed).run(0.15);

            assertThat(run.fault()).as("seed %d", seed).isEmpty();
            assertThat(run.areAllDone()).as("seed %d: all have a result", seed).isTrue();
            resumed.addAll(run.resumed);
        }
        assertThat(resumed).as("the second part starts in round 1").contains(0, 1, 2, 3);
    }

    private static void random(String name, long firstSeed, int runs) {
        Protocol<?> protocol = load(name);
        long recoveries = 0;
        for (long seed = firstSeed; seed < firstSeed + runs; seed++) {
            CrashingRun<?> run = new CrashingRun<>(protocol, Mutant.NONE, seed).run(0.15);

            assertThat(run.fault()).as("seed %d", seed).isEmpty();
            assertThat(run.areAllDone()).as("seed %d: all have a result", seed).isTrue();
            recoveries += run.recoveries;
        }
        assertThat(recoveries).isGreaterThan(2L * runs);
    }

    @ParameterizedTest
    @EnumSource(names = "NONE", mode = EnumSource.Mode.EXCLUDE)
    void a_mistake_is_caught_by_a_run_that_can_be_repeated(Mutant mutant) {
        // the first coordinator of LastVoting takes its own value, whatever the first messages say
        Protocol<?> protocol = load(mutant == Mutant.SEND_TWICE_DIFFERENTLY ? "OneThirdRule" : "LastVoting");
        LongFunction<Optional<String>> fault =
                seed -> new CrashingRun<>(protocol, mutant, seed).run(0.15).fault();

        long seed = LongStream.range(0, 1000)
                .filter(each -> fault.apply(each).isPresent())
                .findFirst()
                .orElseThrow();

        assertThat(fault.apply(seed)).isPresent().isEqualTo(fault.apply(seed));
    }
}
