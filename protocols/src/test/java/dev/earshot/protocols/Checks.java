package dev.earshot.protocols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.sampling.Sample;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.specs.sampling.Shrinker;
import java.util.ArrayList;
import java.util.List;

/** What is tried on every protocol. */
public final class Checks {
    private static final long SEED = 20090401;

    private Checks() {}

    /**
     * Random runs of at least 10,000 rounds break no claim, reach what is reachable, and good phases lead to the goal.
     */
    public static <P extends RoundProcess<?, ?>> void noClaimBreaks(Protocol<P> protocol, int n) {
        Sample sample = sampledWithoutFailure(protocol, n, 1_200);

        String run = protocol.name() + ", n = " + n + ", seed " + SEED;
        assertThat(sample.rounds()).as(run).isGreaterThanOrEqualTo(10_000);
        assertThat(sample.unreached()).as(run).isEmpty();
        assertThat(sample.terminations())
                .as(run)
                .isNotEmpty()
                .allSatisfy(good -> assertThat(good.times()).isPositive());
    }

    /** A twentieth of the runs of {@link #noClaimBreaks}, which are too few to reach every reachable claim. */
    public static <P extends RoundProcess<?, ?>> void noClaimBreaksInFewRuns(Protocol<P> protocol, int n) {
        assertThat(sampledWithoutFailure(protocol, n, 60).rounds()).isGreaterThanOrEqualTo(500);
    }

    private static <P extends RoundProcess<?, ?>> Sample sampledWithoutFailure(Protocol<P> protocol, int n, int runs) {
        Sample sample = Sampler.of(protocol, n)
                .values(3)
                .runs(runs)
                .rounds(12)
                .seed(SEED)
                .sample();

        assertThat(sample.failure().map(Checks::told))
                .as("%s, n = %d, seed %d", protocol.name(), n, SEED)
                .isEmpty();
        return sample;
    }

    /** The first five of the hundred walks of {@link #invariantsAreInductive}. */
    public static <P extends RoundProcess<?, ?>> void invariantsAreInductiveInFewWalks(Protocol<P> protocol, int n) {
        Inductiveness.Findings findings = Inductiveness.check(protocol, n, 3, 5, SEED);

        assertThat(findings.steps())
                .containsOnlyKeys(
                        protocol.rounds().stream().map(Class::getSimpleName).toList());
        assertThat(findings.changed()).isGreaterThan(15);
    }

    /**
     * The invariants carry themselves on, and every other claim follows from them, on random states that satisfy them;
     * see {@link Inductiveness}.
     */
    public static <P extends RoundProcess<?, ?>> void invariantsAreInductive(Protocol<P> protocol, int n) {
        Inductiveness.Findings findings = Inductiveness.check(protocol, n, 3, 100, SEED);

        List<String> rounds =
                protocol.rounds().stream().map(Class::getSimpleName).toList();
        assertThat(findings.steps()).containsOnlyKeys(rounds);
        assertThat(findings.steps().values())
                .allSatisfy(tried -> assertThat(tried).isGreaterThan(300));
        assertThat(findings.changed()).isGreaterThan(300);
        List<String> links = new ArrayList<>();
        protocol.spec().terminations().forEach(good -> good.links().forEach(link -> links.add(link.reached())));
        assertThat(findings.links().keySet()).containsExactlyInAnyOrderElementsOf(links);
    }

    /** The shortest run found in which this claim of a broken protocol is false, among at most so many random runs. */
    public static <P extends RoundProcess<?, ?>> Trace refuted(Protocol<P> broken, int n, int rounds, int runs) {
        Sample sample = Sampler.of(broken, n)
                .values(2)
                .rounds(rounds)
                .runs(runs)
                .seed(SEED)
                .sample();
        assertThat(sample.failure())
                .as(
                        "a broken claim of %s among %d in %d runs of %d rounds, seed %d",
                        broken.name(), n, runs, rounds, SEED)
                .isPresent();
        return Shrinker.of(broken)
                .shrink(Trace.execute(broken, sample.failure().get().schedule()));
    }

    /** The name of the claim that is false at the end of the run. */
    public static String claim(Trace trace) {
        return trace.violation().orElseThrow().claim();
    }

    private static String told(Trace trace) {
        return trace.violation() + "\n" + trace.schedule() + "\n" + trace.table();
    }
}
