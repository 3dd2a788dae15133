package dev.earshot.verifier.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Compilers;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.prove.obligation.Obligations;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A claim that throws in a reachable state is an error, unless a run refutes a claim. */
@Tag("medium")
class ThrowingClaimTest {
    private static final String SOURCE = """
        import dev.earshot.specs.*;
        import java.util.*;
        public class Draft extends RoundProcess<Integer, Integer> {
            Integer held = 0;
            boolean bad;
            protected void init(Integer input) {}
            protected List<Round<?>> rounds() { return List.of(new Step()); }
            protected Optional<Integer> output() { return bad ? Optional.of(held) : Optional.empty(); }
            class Step extends Round<Integer> {
                public void send(Outbox<Integer> out) { out.broadcast(1); }
                public void update(Mailbox<Integer> in) { %s }
            }
            static class Claims implements Specification<Draft> {
                public void specify(Spec<Draft> spec) { %s }
            }
        }
        """;

    private static final String SMALL = "spec.property(\"small\", g -> g.forAll(p -> p.held < 5));";
    private static final String LOSES = "if (in.size() == 2) held = null;";

    private static final Progress ENDING = new Progress() {
        @Override
        public void at(int done, int total, String task) {}

        @Override
        public boolean endsAtClaimError() {
            return true;
        }
    };

    @TempDir
    Path folder;

    private Report verified(Options options, Progress progress, String update, String claims) throws Exception {
        Path file = Files.writeString(folder.resolve("Draft.java"), SOURCE.formatted(update, claims));
        Protocol<?> protocol =
                Protocol.of(Compilers.javac(List.of(file), folder, "-g").loadClass("Draft"), Map.of());
        return new Verifier(options, progress, Reader.create()).inferring(true).verify(protocol);
    }

    private Report verified(String update, String claims) throws Exception {
        return verified(ToyBudget.options(), ENDING, update, claims);
    }

    private static List<String> refuted(Report report) {
        return report.claims().stream()
                .filter(claim -> claim.verdict() instanceof Verdict.Refuted)
                .map(ClaimReport::name)
                .toList();
    }

    @Test
    void the_error_names_the_claim_the_group_and_the_round() {
        assertThatExceptionOfType(ProtocolException.class)
                .isThrownBy(() -> verified(LOSES, SMALL))
                .withMessageStartingWith("in a run with n=2, claim \"small\" at Draft.java:14 threw"
                        + " NullPointerException at the start of round 2: ");
    }

    @Test
    void random_runs_find_it_in_a_group_that_is_not_explored() {
        assertThatExceptionOfType(ProtocolException.class)
                .isThrownBy(() -> verified(Options.usual(), ENDING, "if (in.size() == 7) held = null;", SMALL))
                .withMessageStartingWith("in a run with n=7, claim \"small\"");
    }

    @Test
    void a_reachability_claim_counts_too() {
        assertThatExceptionOfType(ProtocolException.class)
                .isThrownBy(() -> verified(LOSES, "spec.reachable(\"large\", g -> g.exists(p -> p.held > 5));"))
                .withMessageStartingWith("in a run with n=2, claim \"large\"");
    }

    @Test
    void a_claim_that_throws_only_in_unreachable_states_is_proved() throws Exception {
        assertThat(verified("if (bad) held = null;", SMALL).exitCode()).isZero();
    }

    @Test
    void a_round_that_throws_later_still_refutes_definedness() throws Exception {
        assertThat(refuted(verified("if (held < 0) bad = true;" + LOSES, SMALL)))
                .containsExactly(Obligations.DEFINEDNESS);
    }

    @Test
    void an_output_that_throws_in_a_claim_still_refutes_definedness() throws Exception {
        assertThat(refuted(verified("bad = true;" + LOSES, "spec.property(\"agreement\", Consensus.agreement());")))
                .containsExactly(Obligations.DEFINEDNESS);
    }

    @Test
    void a_false_invariant_that_should_guard_the_claim_is_still_refuted() throws Exception {
        String guard = "spec.invariant(\"set\", g -> g.forAll(p -> p.held != null));";

        assertThat(refuted(verified(LOSES, SMALL + guard))).containsExactly("set");
    }

    @Test
    void a_caller_that_does_not_ask_for_the_error_gets_a_report() throws Exception {
        assertThat(verified(ToyBudget.options(), Progress.none(), LOSES, SMALL).exitCode())
                .isEqualTo(2);
    }
}
