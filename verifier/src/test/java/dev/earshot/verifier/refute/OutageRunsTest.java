package dev.earshot.verifier.refute;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.toy.ToyExpiringVotes;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@NullMarked
class OutageRunsTest {
    private final Protocol<ToyExpiringVotes> expiring = Protocol.of(ToyExpiringVotes::new);

    @Test
    void a_run_is_found_in_the_smallest_group_and_shrunk() {
        Map<String, Trace> runs = new HashMap<>();

        OutageRuns.search(expiring, Set.of("agreement"), OutageRuns.Extent.THOROUGH, () -> false, runs::put);

        assertThat(runs).containsOnlyKeys("agreement").allSatisfy((claim, run) -> {
            assertThat(run.violation().orElseThrow().claim()).isEqualTo(claim);
            assertThat(run.schedule().n()).isEqualTo(3);
            assertThat(run.schedule().rounds()).hasSizeBetween(48, 52);
        });
    }

    @Test
    @Tag("heavy")
    void a_verification_with_the_usual_options_refutes_votes_that_expire() {
        Report report = new Verifier(Options.usual(), Progress.none(), Reader.create()).verify(expiring);

        assertThat(report.claims())
                .filteredOn(claim -> claim.name().equals("agreement"))
                .singleElement()
                .satisfies(claim -> assertThat(claim.verdict()).isInstanceOf(Verdict.Refuted.class));
    }
}
