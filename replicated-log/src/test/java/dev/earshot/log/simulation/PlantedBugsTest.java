package dev.earshot.log.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each bug is tried with its recorded seed. A change of the log changes what seeds do, so the test then searches, and
 * {@code -Dgolden.update=true} records what it finds.
 */
class PlantedBugsTest {
    private static final Path SEEDS =
            Path.of(System.getProperty("basedir", "."), "src/test/resources/planted-bug-seeds.txt");
    private static final int MOST_SEEDS = 20_000;

    @Test
    void each_bug_fits_the_present_source() throws IOException {
        for (PlantedBug bug : PlantedBug.values()) {
            assertThat(Mutant.source(bug.file, bug.text, bug.replacement)).contains(bug.replacement);
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource(to = "RESTARTED_LEADER_PROPOSES_AGAIN")
    void the_simulation_catches(PlantedBug bug, @TempDir Path folder) throws Exception {
        hunt(bug, folder);
    }

    @Tag("heavy")
    @ParameterizedTest
    @EnumSource(from = "BLANK_DISK_VOTES")
    void the_simulation_also_catches(PlantedBug bug, @TempDir Path folder) throws Exception {
        hunt(bug, folder);
    }

    private static void hunt(PlantedBug bug, Path folder) throws Exception {
        Map<String, String> recorded = new TreeMap<>();
        Files.readAllLines(SEEDS).forEach(line -> recorded.put(line.split(" ")[0], line.split(" ")[1]));
        try (Mutant mutant = new Mutant(bug.file, bug.text, bug.replacement, folder)) {
            LongFunction<String> trial = mutant.trial();
            Map<String, Integer> others = new TreeMap<>();

            OptionalLong seed = LongStream.concat(
                            LongStream.of(Long.parseLong(recorded.getOrDefault(bug.name(), "0"))),
                            LongStream.range(0, MOST_SEEDS).map(i -> i * Scenario.FULL))
                    .filter(each -> {
                        String violated = trial.apply(each);
                        others.merge(violated, 1, Integer::sum);
                        return violated.equals(bug.check.name());
                    })
                    .findFirst();

            assertThat(seed)
                    .as("a seed with which %s violates %s; found %s", bug, bug.check, others)
                    .isPresent();
            new Simulation(seed.getAsLong()).run();
            if (Boolean.getBoolean("golden.update")) {
                recorded.put(bug.name(), Long.toString(seed.getAsLong()));
                Files.write(
                        SEEDS,
                        recorded.entrySet().stream()
                                .map(it -> it.getKey() + " " + it.getValue())
                                .toList());
            }
        }
    }
}
