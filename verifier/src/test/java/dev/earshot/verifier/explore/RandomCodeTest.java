package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Compilers;
import dev.earshot.verifier.explore.ReferenceExplorer.Keeps;
import dev.earshot.verifier.explore.answer.ClaimResult;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random code, explored with and without reductions and by the reference explorer. */
class RandomCodeTest {
    private static final int ROUNDS = 3;

    @TempDir
    private Path folder;

    private int broken;
    private int held;

    @Tag("medium")
    @Test
    void what_the_twin_finds_false_of_random_code_every_search_finds_false() throws Exception {
        compare(0, 12);

        // claims of both kinds, or nothing was compared
        assertThat(broken).isGreaterThan(38);
        assertThat(held).isGreaterThan(3);
    }

    @Test
    @Tag("heavy")
    void so_it_does_of_more_code() throws Exception {
        compare(0, 32);

        // claims of both kinds, or nothing was compared
        assertThat(broken).isGreaterThan(100);
        assertThat(held).isGreaterThan(10);
    }

    @Test
    @Tag("heavy")
    void so_it_does_of_much_code_from_seed_32() throws Exception {
        compareMany(32);
    }

    @Test
    @Tag("heavy")
    void so_it_does_of_much_code_from_seed_1282() throws Exception {
        compareMany(1_282);
    }

    @Test
    @Tag("heavy")
    void so_it_does_of_much_code_from_seed_2532() throws Exception {
        compareMany(2_532);
    }

    @Test
    @Tag("heavy")
    void so_it_does_of_much_code_from_seed_3782() throws Exception {
        compareMany(3_782);
    }

    private void compareMany(int from) throws Exception {
        for (int first = from; first < from + 1_250; first += 250) {
            compare(first, 250);
        }
    }

    private void compare(int first, int count) throws Exception {
        Path sources = Files.createDirectories(folder.resolve("sources" + first));
        List<Path> files = new ArrayList<>();
        for (int seed = first; seed < first + count; seed++) {
            String name = "Random" + seed;
            files.add(Files.writeString(sources.resolve(name + ".java"), new RandomCode(seed).source(name)));
        }
        Path classes = Files.createDirectories(folder.resolve("classes" + first));
        ClassLoader loader = Compilers.javac(files, classes, "-nowarn");
        for (int seed = first; seed < first + count; seed++) {
            compare(seed, protocol(loader, "Random" + seed), files.get(seed - first));
        }
    }

    @SuppressWarnings({"unchecked", "rawtypes"})
    private static Protocol<?> protocol(ClassLoader loader, String name) throws ReflectiveOperationException {
        Constructor<?> process = loader.loadClass(name).getConstructor();
        Constructor<?> claims = loader.loadClass(name + "$Claims").getDeclaredConstructor();
        claims.setAccessible(true);
        return Protocol.of(
                () -> {
                    try {
                        return (RoundProcess) process.newInstance();
                    } catch (ReflectiveOperationException e) {
                        throw new AssertionError(e);
                    }
                },
                (Specification) claims.newInstance());
    }

    private void compare(int seed, Protocol<?> protocol, Path source) throws IOException {
        // the twin tries all coins of all processes together
        int n = seed % 8 == 0 && !Files.readString(source).contains("coin()") ? 3 : 2;
        ExplorationOptions bounded =
                ExplorationOptions.of(n).withValues(3).withThreads(1).withRounds(n == 3 ? 1 : ROUNDS);
        String of = "seed " + seed + " among " + n + "\n" + Files.readString(source);
        Map<String, Integer> expected = ReferenceExplorer.explore(
                        protocol, bounded, EnumSet.of(Keeps.ROUND_NUMBER, Keeps.INITIAL_STATE))
                .depths();
        for (ExplorationOptions options : List.of(bounded, bounded.withoutRenaming(), bounded.withoutReductions())) {
            assertThat(depths(Explorer.explore(protocol, options)))
                    .as("%s %s", options.reductions(), of)
                    .isEqualTo(expected);
        }
        for (ClaimResult result : Explorer.explore(
                        protocol,
                        ExplorationOptions.of(n).withValues(bounded.values()).withThreads(1))
                .summary()
                .claims()) {
            if (expected.containsKey(result.claim())) {
                broken++;
                assertThat(result.outcome())
                        .as("%s %s", result.claim(), of)
                        .isIn(ClaimResult.Outcome.REFUTED, ClaimResult.Outcome.NOT_REFUTED);
            } else if (result.outcome() == ClaimResult.Outcome.HOLDS) {
                held++;
            }
        }
    }

    private static Map<String, Integer> depths(Exploration exploration) {
        Map<String, Integer> depths = new HashMap<>();
        exploration
                .summary()
                .claims()
                .forEach(result -> result.rounds().ifPresent(rounds -> depths.put(result.claim(), rounds)));
        return depths;
    }
}
