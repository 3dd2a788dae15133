package dev.earshot.protocols.reported;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.specs.sampling.Sample;
import dev.earshot.specs.sampling.Sampler;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** That {@code verify} refutes each bug is tested by the corpus, which also replays the runs. */
class ReportedBugsTest {
    private static final int STEERED_ROUNDS = 30_000;

    @ParameterizedTest
    @EnumSource
    void the_scripted_run_breaks_the_property(ReportedBug bug) {
        String property = bug.wrong().spec().claims().get(0).name();

        assertThat(broken(bug.wrong(), bug.script())).contains(property);
    }

    @ParameterizedTest
    @EnumSource
    void the_mended_algorithm_survives_that_run(ReportedBug bug) {
        assertThat(broken(bug.mended(), bug.script())).isEmpty();
    }

    @Tag("medium")
    @ParameterizedTest
    @EnumSource(names = {"LONGEST_LOG", "SINGLE_BALLOT", "SMALL_QUORUM"})
    void steered_phases_find_the_bug_and_their_seed_repeats_the_run(ReportedBug bug) {
        Schedule run = steered(bug.wrong(), bug.n()).failure().orElseThrow().schedule();

        assertThat(broken(bug.wrong(), run)).isPresent();
        assertThat(steered(bug.wrong(), bug.n()).failure().map(Trace::schedule)).contains(run);
    }

    @Tag("heavy")
    @ParameterizedTest
    @EnumSource
    void steered_phases_find_nothing_in_the_mended_algorithm(ReportedBug bug) {
        Sample sample = steered(bug.mended(), bug.n());

        assertThat(sample.failure()).isEmpty();
        assertThat(sample.rounds()).isGreaterThan(STEERED_ROUNDS / 2);
    }

    private static Sample steered(Protocol<?> protocol, int n) {
        return Sampler.of(protocol, n).rounds(8 * protocol.rounds().size()).samplePhases(STEERED_ROUNDS, () -> false);
    }

    private static <P extends RoundProcess<?, ?>> Optional<String> broken(Protocol<P> protocol, Schedule run) {
        assertThat(protocol.brokenConstraint(run.n())).isEmpty();
        assertThat(run.brokenAssumption(protocol, protocol.spec().assumptions()))
                .isEmpty();
        return Trace.execute(protocol, run).violation().map(Violation::claim);
    }
}
