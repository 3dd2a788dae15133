package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ThresholdsCommandTest {
    private static final String SOURCE = """
            import dev.earshot.specs.*;
            import java.util.List;

            public final class Poll extends DecidingProcess<Boolean, Boolean> {
                @Parameter("the quorum") final int q;
                boolean x;

                public Poll(int q) { this.q = q; }

                @Override protected void init(Boolean input) { x = input; }

                @Override protected List<Round<?>> rounds() { return List.of(new Vote()); }

                final class Vote extends Round<Boolean> {
                    @Override public void send(Outbox<Boolean> out) { out.broadcast(x); }

                    @Override public void update(Mailbox<Boolean> in) {
                        if (in.countOf(x) >= q) decide(x);
                    }
                }

                static final class Claims implements Specification<Poll> {
                    @Override public void specify(Spec<Poll> spec) {
                        spec.constrain("1 <= q", p -> 1 <= p.q);
                        spec.constrain("cautious", p -> 3 * p.q > 2 * p.n());
                        spec.invariant("held", g -> g.forAll(p -> !p.decided() || g.count(r -> r.x == p.decision()) >= p.q));
                        spec.property("agreement", Consensus.agreement());
                        %s
                    }
                }
            }
            """;

    @TempDir
    Path folder;

    private Ran thresholds(String claims) throws IOException {
        Path classes = Javac.compiled(folder, "Poll", SOURCE.formatted(claims));
        return Ran.in(folder, "thresholds", "Poll", "--classpath", classes.toString());
    }

    @Test
    @Tag("slow")
    void the_condition_is_printed_as_java_and_proved_and_shown_to_be_tight() throws IOException {
        Ran ran = thresholds("");

        assertThat(ran.out())
                .startsWith("DERIVED Poll   for agreement\n\n  2 q > n\n")
                .contains(
                        "spec.constrain(\"2 q > n\", p -> 2 * p.q > p.n());\n",
                        "constraints that stay: \"1 <= q\"\n",
                        "constraints that these replace: \"cautious\"\n",
                        "if 2 q > n is off by one, a run breaks \"agreement\"   n=2 q=1, 1 round, executed\n",
                        "RESULT condition=proved inequalities=1");
        assertThat(ran.exit()).isZero();
    }

    @Test
    @Tag("heavy")
    void an_invariant_that_needs_the_stricter_constraint_is_left_out() throws IOException {
        Ran ran = thresholds("spec.invariant(\"most\", g -> g.forAll(p -> 3 * p.q > 2 * g.n()));");

        assertThat(ran.out()).contains("  2 q > n\n", "were left out: \"most\"\n", "condition=proved");
    }

    @Test
    @Tag("heavy")
    void a_claim_that_no_parameter_mends_has_no_condition() throws IOException {
        Ran ran = thresholds("spec.property(\"never\", g -> g.none(p -> p.x));");

        assertThat(ran.out()).startsWith("NO CONDITION Poll").contains("condition=none");
        assertThat(ran.exit()).isEqualTo(2);
    }

    @Test
    @Tag("heavy")
    void a_condition_that_allows_only_one_process_is_none() throws IOException {
        Ran ran = thresholds("spec.property(\"alone\", g -> g.n() == 1 || g.none(p -> p.x));");

        assertThat(ran.out()).startsWith("NO CONDITION Poll");
    }

    @Test
    @Tag("heavy")
    void an_assumption_that_the_enforced_condition_does_not_imply_is_never_left_out() throws IOException {
        Ran ran = thresholds("spec.assume(dev.earshot.specs.heardof.PerRound.noSplit());"
                + " spec.enforce(\"quorum\", (p, heard) -> heard >= p.q);");

        assertThat(ran.both()).containsPattern("^(DERIVED|GAVE UP) Poll").doesNotContain("left out", "REFUTED");
    }

    @Test
    @Tag("heavy")
    void a_condition_without_a_proof_is_a_conjecture() throws IOException {
        // false, but only in groups that no search reaches
        Ran ran = thresholds("spec.property(\"small\", g -> g.n() < 100_000 || g.none(p -> p.decided()));");

        assertThat(ran.out()).startsWith("CONJECTURED Poll").contains("condition=conjecture");
        assertThat(ran.exit()).isEqualTo(2);
    }

    @Test
    void an_algorithm_without_parameters_is_refused() {
        Ran ran = Ran.in(folder, "thresholds", "OneThirdRule");

        assertThat(ran.err())
                .contains("OneThirdRule has no parameters to derive a condition on;"
                        + " make its thresholds final int fields marked @Parameter");
        assertThat(ran.exit()).isEqualTo(3);
    }
}
