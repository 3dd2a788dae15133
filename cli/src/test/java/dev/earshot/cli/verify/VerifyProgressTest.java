package dev.earshot.cli.verify;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.protocols.consensus.OneThirdRule;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Place;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class VerifyProgressTest {
    private static List<String> soFar(Options options, boolean isTrue) {
        List<String> lines = new ArrayList<>();
        Progress progress = new Progress() {
            @Override
            public void at(int done, int total, String task) {}

            @Override
            public void allDecided(List<ObligationReport> obligations) {
                lines.add(VerifyProgress.soFar("Voting", obligations, false));
            }
        };
        Protocol<OneThirdRule<Integer>> protocol = Protocol.of(
                OneThirdRule::new, spec -> spec.property("claimed", g -> g.forAll(p -> isTrue || !p.decided())));
        new Verifier(options.validating(10), progress, Reader.create()).verify(protocol);
        return lines;
    }

    @Tag("medium")
    @Test
    void obligations_that_hold_are_counted_without_a_verdict() {
        assertThat(soFar(Options.usual(), true))
                .containsExactly("so far   Voting: none of 2 obligations is open; the checks go on");
    }

    @Tag("medium")
    @Test
    void an_open_obligation_is_located() {
        assertThat(soFar(Options.usual(), false))
                .singleElement()
                .asString()
                .matches("so far   Voting: 1 of 2 obligations open, such as one at"
                        + " VerifyProgressTest.java:\\d+; the checks go on");
    }

    @Test
    void an_obligation_that_a_refutation_left_untried_is_not_named() {
        ObligationReport untried = new ObligationReport(
                "Vote keeps: innocent",
                new Place("Voting", "Voting.java", 1),
                new Verdict.Unknown("not tried", Optional.empty(), ""),
                0,
                Duration.ZERO,
                false);

        assertThat(VerifyProgress.soFar("Voting", List.of(untried), true))
                .isEqualTo("so far   Voting: 1 of 1 obligation open; the checks go on");
    }

    @Tag("medium")
    @Test
    void nothing_is_said_where_no_proof_was_looked_for() {
        assertThat(soFar(Options.usual().quickly(), true)).isEmpty();
    }
}
