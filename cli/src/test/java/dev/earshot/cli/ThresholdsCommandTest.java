package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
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

    private Ran thresholds(String claims, String... options) throws IOException {
        return derived("Poll", SOURCE.formatted(claims), options);
    }

    private Ran derived(String name, String source, String... options) throws IOException {
        Path classes = Javac.compiled(folder, name, source);
        return Ran.in(
                folder,
                Stream.concat(Stream.of("thresholds", name, "--classpath", classes.toString()), Stream.of(options))
                        .toArray(String[]::new));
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
    void an_invariant_that_needs_the_stricter_constraint_is_left_out_only_on_request() throws IOException {
        String most = "spec.invariant(\"most\", g -> g.forAll(p -> 3 * p.q > 2 * g.n()));";

        Ran all = thresholds(most);
        Ran selected = thresholds(most, "--claim", "agreement");

        assertThat(all.out())
                .startsWith("DERIVED Poll   for agreement, most\n\n  3 q > 2 n\n")
                .contains("claims that ask for more than the goals: \"most\"\n")
                .doesNotContain("left out", "not checked");
        assertThat(selected.out()).contains("  2 q > n\n", "were left out: \"most\"\n", "condition=proved");
        assertThat(List.of(all.exit(), selected.exit())).containsOnly(0);
    }

    @Test
    @Tag("slow")
    void validity_is_among_the_goals() throws IOException {
        Ran ran = derived("Alarm", AlarmSource.with(AlarmSource.CONSENSUS));

        assertThat(ran.out())
                .startsWith("DERIVED Alarm   for validity, agreement, irrevocability\n\n  q > f\n")
                .doesNotContain("left out", "not checked");
        assertThat(ran.exit()).isZero();
    }

    @Test
    @Tag("heavy")
    void a_goal_that_is_stated_as_an_invariant_gets_its_condition() throws IOException {
        Ran ran = derived("Alarm", AlarmSource.with(AlarmSource.BY_HAND));

        assertThat(ran.out()).startsWith("DERIVED Alarm   for agreement, no false alarm\n\n  q > f\n");
        assertThat(ran.exit()).isZero();
    }

    @Test
    @Tag("heavy")
    void a_termination_that_fails_under_the_condition_fails_the_command() throws IOException {
        Ran ran = thresholds("spec.termination(\"ends\").when(dev.earshot.specs.heardof.PerRound.complete())"
                + ".then(\"all decide\", Consensus.allDecided());");

        assertThat(ran.out())
                .startsWith("DERIVED Poll   for agreement\n\n  2 q > n\n")
                .contains(
                        "the condition makes the algorithm safe, but under it\n  termination \"ends\" is REFUTED",
                        " unmet=1");
        assertThat(ran.exit()).isEqualTo(2);
    }

    @Test
    @Tag("heavy")
    void a_large_lower_bound_on_another_parameter_changes_nothing() throws IOException {
        String source = SOURCE.formatted("spec.constrain(\"patient\", p -> p.tries >= 30);")
                .replace(
                        "public Poll(int q) {",
                        "@Parameter(\"phases\") final int tries; public Poll(int q, int tries) { this.tries = tries;")
                .replace("if (in.countOf", "if (phase() < tries && in.countOf");

        Ran ran = derived("Poll", source, "-P", "q=1", "-P", "tries=30");

        assertThat(ran.out())
                .startsWith("DERIVED Poll   for agreement\n\n  2 q > n\n")
                .doesNotContain("p.tries");
        assertThat(ran.exit()).isZero();
    }

    @Test
    @Tag("heavy")
    void a_lower_bound_on_the_quorum_does_not_make_the_condition_stricter() throws IOException {
        Ran ran = thresholds("spec.constrain(\"large\", p -> p.q >= 30);", "-P", "q=30");

        assertThat(ran.out()).startsWith("DERIVED Poll   for agreement\n\n  2 q > n\n");
    }

    @Test
    @Tag("heavy")
    void nor_does_one_on_n_change_the_condition() throws IOException {
        Ran ran = thresholds("spec.constrain(\"many\", p -> p.n() >= 61);", "-P", "q=61");

        assertThat(ran.out()).contains("Poll   for agreement\n\n  2 q > n\n", " for n <= 91 is refuted");
    }

    @Test
    @Tag("medium")
    void ranges_beyond_the_search_are_named_as_the_obstacle() throws IOException {
        Ran ran = thresholds("spec.constrain(\"huge\", p -> p.n() >= 1000);", "-P", "q=1000");

        assertThat(ran.out()).startsWith("""
                GAVE UP Poll   for agreement

                  the search needs a group of at most 200 processes and parameters of at most 1000000 in size, and the ranges allow none
                  constraints that give the ranges: "1 <= q", "huge"
                  widen the ranges while you derive the condition
                """);
        assertThat(ran.exit()).isEqualTo(2);
    }

    @Test
    @Tag("heavy")
    void a_claim_that_no_parameter_mends_has_no_condition() throws IOException {
        Ran ran = thresholds("spec.property(\"never\", g -> g.none(p -> p.x));");

        assertThat(ran.out())
                .startsWith("NO CONDITION Poll")
                .contains("the last run breaks \"never\"", "condition=none");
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
                        + " make its thresholds int arguments of its constructor");
        assertThat(ran.exit()).isEqualTo(3);
    }
}
