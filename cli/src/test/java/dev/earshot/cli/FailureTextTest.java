package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What verify prints for a reader who has not seen its source. */
@Tag("medium")
class FailureTextTest {
    private static final String SOURCE = """
            import dev.earshot.specs.*;
            import java.util.*;
            public class Clock extends DecidingProcess<Void, Integer> {
                int x;
                protected void init(Void input) {}
                protected List<Round<?>> rounds() { return List.of(new Tick()); }
                class Tick extends Round<Integer> {
                    public void send(Outbox<Integer> out) { out.broadcast(x); }
                    public void update(Mailbox<Integer> in) { if (x < 3) { x++; } }
                }
                static class Claims implements Specification<Clock> {
                    public void specify(Spec<Clock> spec) {
            CLAIMS
                    }
                }
            }
            """;

    @TempDir
    Path folder;

    private String verified(String claims, String options) throws IOException {
        String source = SOURCE.replace("CLAIMS", claims);
        Path classes = Javac.compiled(folder, "Clock", source);
        Files.writeString(classes.resolveSibling("Clock.java"), source.replace("\n", "\r\n"));
        return Ran.onToy(
                        folder,
                        ("verify Clock --cases 20 --classpath " + folder.relativize(classes) + options).split(" "))
                .out();
    }

    @Test
    void a_refutation_has_the_claim_its_counts_the_first_broken_invariant_and_the_workbench() throws IOException {
        String claim = """
                spec.property("few :)", // (all but none
                    g -> g.count(p -> p.x == 3)
                        < g.n());
                """;

        assertThat(verified(
                        claim
                                + "spec.invariant(\"two\", g -> g.forAll(p -> p.x < 3)); spec.invariant(\"one\", g -> g.forAll(p -> p.x < 2));",
                        " --verbose"))
                .contains(claim.indent(4) + "  false part", ", where the count is 1 ")
                .contains("executed\n  first bad assignment: p0 sets x=2 in round 2   Clock.java:9\n")
                .contains("x=2\n  ^ the first invariant breaks here: \"one\"   Clock.java:16\n  3 Tick")
                .containsPattern("replay:  ./earshot replay (.*)\n  view:    ./earshot ui \\1\n\n");
    }

    @Test
    void a_counterexample_to_induction_has_the_smallest_numbers() throws IOException {
        assertThat(verified("spec.property(\"same\", g -> g.forAll(p -> g.forAll(q -> p.x == q.x)));", " --no-infer"))
                .containsPattern("phase 0 \\| (x=0 .*x=1|x=1 .*x=0)");
    }

    @Test
    void notes_on_self_checks_come_on_request() throws IOException {
        String claim = "spec.invariant(\"three\", g -> g.forAll(p -> p.x <= 3));";

        assertThat(verified(claim, "")).contains("PROVED").doesNotContain("note: explored", "branches of send");
        assertThat(verified(claim, " --verbose"))
                .contains("note: explored", "branches of send", "left something out: no second solver was named");
        assertThat(verified(claim, " --format json")).contains("branches of send");
    }
}
