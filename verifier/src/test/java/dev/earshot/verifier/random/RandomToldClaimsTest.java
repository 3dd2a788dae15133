package dev.earshot.verifier.random;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.bytecode.Compilers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * No told result breaks a proved claim, however far the told process lags. {@code -Dseeds.first} and {@code -Dseeds.count}
 * choose other algorithms for the heavy test.
 */
@NullMarked
class RandomToldClaimsTest {
    private static final int RUNS = 60;
    private static final int VERIFIED_CLAIMS = 9;

    private final List<String> failures = new ArrayList<>();
    private int proved;
    private int broken;

    @Tag("medium")
    @Test
    void proved_claims_hold_of_the_state_that_a_told_process_had(@TempDir Path folder) throws Exception {
        assertSound(1, 2, folder);
    }

    @Tag("heavy")
    @Test
    void so_do_those_of_many_more_algorithms(@TempDir Path folder) throws Exception {
        assertSound(Long.getLong("seeds.first", 3), Integer.getInteger("seeds.count", 6), folder);
    }

    private void assertSound(long first, int count, Path folder) throws Exception {
        List<ToldClaimSource> sources = LongStream.range(first, first + count)
                .mapToObj(ToldClaimSource::new)
                .toList();
        List<Path> files = new ArrayList<>();
        for (ToldClaimSource source : sources) {
            files.add(Files.writeString(folder.resolve(source.name() + ".java"), source.text()));
        }
        ClassLoader classes = Compilers.javac(files, folder);

        for (int i = 0; i < count; i++) {
            ToldClaimSource source = sources.get(i);
            check(
                    Protocol.of(classes.loadClass(source.name()), Map.of()),
                    Protocol.of(classes.loadClass(source.name() + "$Told"), Map.of()),
                    source.waitsForAll(),
                    Files.readAllLines(files.get(i)));
        }

        assertThat(failures).isEmpty();
        assertThat(proved).as("proved claims").isGreaterThan(count);
        assertThat(broken).as("claims that only a told result breaks").isGreaterThan(2 * count);
    }

    private <P extends RoundProcess<?, ?>> void check(
            Protocol<?> algorithm, Protocol<P> tellable, boolean waitsForAll, List<String> lines) {
        SplittableRandom random = new SplittableRandom(algorithm.name().hashCode());
        List<LaggingRun<P>> runs = Stream.generate(() -> new LaggingRun<>(tellable, waitsForAll, random))
                .limit(RUNS)
                .toList();
        List<Claim<P>> candidates = tellable.spec().claims().stream()
                .filter(claim -> claim.name().startsWith(ToldClaimSource.DRAWN))
                .collect(Collectors.toCollection(ArrayList::new));
        runs.forEach(run -> candidates.removeAll(run.falseInLockstep(candidates)));
        List<Claim<P>> claims = candidates.stream().limit(VERIFIED_CLAIMS).toList();
        Map<Claim<P>, LaggingRun<P>> breaking = new HashMap<>();
        runs.forEach(run -> run.brokenByTelling(claims).forEach(claim -> breaking.putIfAbsent(claim, run)));

        Set<String> provedNames =
                provedOf(algorithm, claims.stream().map(Claim::name).toList());

        for (Claim<P> claim : claims) {
            boolean isProved = provedNames.contains(claim.name());
            proved += isProved ? 1 : 0;
            broken += breaking.containsKey(claim) ? 1 : 0;
            if (isProved && breaking.containsKey(claim)) {
                String statement = lines.get(claim.where().getLineNumber() - 1).strip();
                failures.add(algorithm.name() + " has " + statement + " proved, but " + breaking.get(claim));
            }
        }
    }

    private static <P extends RoundProcess<?, ?>> Set<String> provedOf(Protocol<P> algorithm, List<String> claims) {
        Report report = ToyBudget.verifier()
                .verify(algorithm.withOwnClaims(spec -> spec.include(
                        algorithm.spec(), name -> !name.startsWith(ToldClaimSource.DRAWN) || claims.contains(name))));
        Set<String> names = report.claims().stream()
                .filter(claim -> claim.verdict() instanceof Verdict.Proved)
                .map(ClaimReport::name)
                .collect(Collectors.toSet());
        assertThat(names).as("the proved claims of %s", algorithm.name()).contains(ToldClaimSource.SHAPE);
        return names;
    }
}
