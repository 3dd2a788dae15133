package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.answer.Exploration;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A search keeps only the decided value where that gives the same verdicts. */
@Tag("medium")
class SharedDecisionTest {
    private static final String SAFETY =
            "spec.property(\"agreement\", Consensus.agreement()); spec.step(\"irrevocability\", Consensus.irrevocability());"
                    + " spec.property(\"validity\", Consensus.validity(p -> p.x));";
    private static final String SMALLEST = "if (left == 0 && in.isComplete()) decide(in.min());";

    @TempDir
    Path folder;

    private static Sketch deciding(String name, String update, String claims) {
        return new Sketch(
                name,
                "int x; int left = 3;",
                "x = input;",
                "out.broadcast(x);",
                "left = Math.max(0, left - 1); " + update,
                claims);
    }

    @Test
    void whatever_depends_on_who_has_decided_gives_the_verdict_of_the_reference() throws Exception {
        SoftAssertions softly = new SoftAssertions();
        Sketch.compiled(
                        List.of(
                                deciding("two values in one round", "if (left == 1) decide(x);", SAFETY),
                                deciding(
                                        "one changes the decision of another",
                                        "if (left < 2 && id().index() == left) decide(left);",
                                        SAFETY),
                                deciding(
                                        "two values, one after the other",
                                        "if (left == 0 && in.isComplete()) decide(coin() ? in.min() : in.max());",
                                        SAFETY),
                                deciding("all change their decision at once", "decide(left == 0 ? 1 : 0);", SAFETY),
                                deciding("no input", "if (left == 0 && in.isComplete()) decide(in.min() + 1);", SAFETY),
                                deciding(
                                        "a round reads it",
                                        "if (left == 0 && !decided() && in.isComplete()) { decide(in.min()); x = 1; }",
                                        SAFETY),
                                deciding(
                                        "a claim reads it",
                                        SMALLEST,
                                        SAFETY + "spec.property(\"together\", g -> g.count(p -> p.decided()) != 1);"),
                                deciding(
                                        "a claim reads it through the model",
                                        SMALLEST,
                                        SAFETY
                                                + "spec.property(\"together\", g -> !Consensus.<SELF>someDecided().holds(g));"),
                                deciding(
                                        "the value that must be an input reads it",
                                        "if (left == 2 && in.isComplete()) decide(in.min());",
                                        "Consensus.claim(spec, p -> p.left == 0 && !p.decided() && p.id().index() == 1 ? 7 : p.x); spec.assume(\"first\", g -> g.heardCount(g.at(Pid.of(0))) == g.n());"),
                                deciding(
                                        "a reachability claim reads it",
                                        SMALLEST,
                                        SAFETY + "spec.reachable(\"apart\", Consensus.someDecided());")),
                        folder)
                .forEach((name, protocol) -> {
                    Map<String, Integer> expected = Sketch.depthsOfReference(protocol, 2, 7);
                    assertThat(expected).as(name).isNotEmpty();

                    softly.assertThat(Sketch.depths(Sketch.explored(protocol, Sketch.among(2))))
                            .as(name)
                            .isEqualTo(expected);
                });
        softly.assertAll();
    }

    @Test
    void a_decision_that_changes_through_an_alias_is_not_shared() throws Exception {
        Protocol<?> protocol = Sketch.compiledSources(List.of("""
        import dev.earshot.specs.*;
        import java.util.*;
        public class SELF extends DecidingProcess<Integer, List<Integer>> {
            List<Integer> mine = new ArrayList<>(); int left = 4;
            protected void init(Integer input) {}
            protected List<Round<?>> rounds() { return List.of(new Step()); }
            class Step extends Round<Integer> {
                public void send(Outbox<Integer> out) {}
                public void update(Mailbox<Integer> in) {
                    if (left == 3) decide(mine);
                    if (left == 1 && coin()) mine.add(1);
                    left = Math.max(0, left - 1);
                }
            }
            static final class Claims implements Specification<SELF> {
                public void specify(Spec<SELF> spec) { spec.property("agreement", Consensus.agreement()); }
            }
        }
        """), folder).get(0);

        assertThat(Sketch.depths(Sketch.explored(protocol, Sketch.among(2)))).isEqualTo(Map.of("agreement", 4));
    }

    @Test
    void good_phases_start_from_states_in_which_nobody_has_decided() throws Exception {
        String late = "spec.termination(\"ends\").from(\"late\", g -> g.forAll(p -> p.left == 0))";
        String goal = ".when(PerRound.complete()).then(\"decided\", Consensus.allDecided());";
        Map<String, Protocol<?>> protocols = Sketch.compiled(
                List.of(
                        deciding("all decide", SMALLEST, "Consensus.claim(spec, p -> p.x);" + late + ".then()" + goal),
                        // one process decides at once, and the other may have missed its only chance
                        deciding(
                                "one is left out",
                                "if (left == 2 && (id().index() == 0 || in.isComplete())) decide(0);",
                                late + goal),
                        deciding("all have decided before", "if (left == 2) decide(0);", late + goal)),
                folder);

        assertThat(Sketch.searched(protocols.get("all decide"), Sketch.among(3))
                        .plan()
                        .decision())
                .isNotNegative();
        assertThat(Sketch.explored(protocols.get("all decide"), Sketch.among(3)))
                .isInstanceOf(Exploration.Holds.class);
        assertThat(Sketch.explored(protocols.get("one is left out"), Sketch.among(2)))
                .isInstanceOf(Exploration.Refuted.class);
        assertThat(Sketch.explored(protocols.get("all have decided before"), Sketch.among(2)))
                .isInstanceOf(Exploration.Holds.class);
    }
}
