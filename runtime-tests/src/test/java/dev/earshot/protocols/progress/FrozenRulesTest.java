package dev.earshot.protocols.progress;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs under {@code rules: 0.7} stay as they were released, since stored studies resume. The stored figures never change. */
class FrozenRulesTest {
    private static final List<List<String>> FAULTS = List.of(
            List.of(),
            List.of("pause: p1@20s..26s", "suspect-after: 1s"),
            List.of("journal: 1ms", "crash: p0@3s..12s + p2@8s..30s"),
            List.of("change-at: 12s", "later-delay: 400ms"));

    /** The counts at the end of a loaded run, and a hash of those of every second. */
    static String run(int seed) {
        BacklogTest.Scenario scenario = BacklogTest.Scenario.of(seed);
        Map<String, String> lines = new TreeMap<>(Map.of("rules", "rules: 0.7"));
        Stream.concat(scenario.lines().stream(), FAULTS.get(seed % FAULTS.size()).stream())
                .forEach(line -> lines.put(line.substring(0, line.indexOf(':')), line));
        LoadedGroup<?> group = LoadedGroup.of(Schedules.setting(
                scenario.algorithm(), scenario.n(), lines.values().toArray(String[]::new)));
        group.load(scenario.rate());
        int hash = 0;
        for (int second = 1; second <= 100; second++) {
            group.runUntil(second);
            hash = Objects.hash(hash, group.finished(), group.undecided(), group.messages());
        }
        return "seed " + seed + ": " + group.finished() + " finished, " + group.messages() + " messages, hash " + hash;
    }

    private static void check(int count) throws IOException {
        List<String> stored = Files.readAllLines(Path.of("src/test/resources/rules-0.7.txt"));

        assertThat(IntStream.range(0, count).mapToObj(FrozenRulesTest::run))
                .containsExactlyElementsOf(stored.subList(0, count));
    }

    @Tag("medium")
    @Test
    void loaded_groups_run_as_they_did() throws IOException {
        check(40);
    }

    @Tag("heavy")
    @Test
    void so_do_many() throws IOException {
        check(200);
    }
}
