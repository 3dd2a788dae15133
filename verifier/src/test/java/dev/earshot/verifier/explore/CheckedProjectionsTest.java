package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Spec.Claim;
import dev.earshot.verifier.explore.ReferenceExplorer.Keeps;
import dev.earshot.verifier.explore.independence.ConditionFacts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A claim is spared only on states that it cannot tell from one on which it has run. */
@Tag("medium")
class CheckedProjectionsTest {
    @TempDir
    Path folder;

    /** Only the field late changes in the third round, and only there is the claim false. */
    private static Sketch seeing(String name, String more, String claim) {
        return new Sketch(
                name,
                "int x; int left = 3; int late; " + more,
                "x = input;",
                "out.broadcast(x);",
                "left = Math.max(0, left - 1); if (left == 0 && in.isEmpty()) late = 1;",
                "spec.property(\"safe\", " + claim + ");");
    }

    @Test
    void a_claim_reads_what_the_lambdas_in_its_collections_read() throws Exception {
        Sketch.compiled(
                        List.of(
                                seeing(
                                        "an array",
                                        "static final Condition<?>[] ALL = {(Condition<SELF>) p -> p.late == 1};",
                                        "g -> g.none((Condition<SELF>) ALL[0])"),
                                seeing(
                                        "a map",
                                        "static final Map<Integer, Condition<SELF>> ALL = Map.of(0, p -> p.late == 1);",
                                        "g -> g.none(ALL.get(0))"),
                                new Sketch(
                                        "a captured array",
                                        "int late;",
                                        "",
                                        "",
                                        "",
                                        "Condition<?>[] all = {(Condition<SELF>) p -> p.late == 1}; spec.property(\"safe\", g -> g.none((Condition<SELF>) all[0]));")),
                        folder)
                .forEach((name, protocol) -> {
                    Object claim = ((Claim.OfState<?>) protocol.spec().claims().get(0)).claim();

                    assertThat(new ConditionFacts(protocol, List.of()).of(claim).fields())
                            .as(name)
                            .contains("late");
                });
    }

    @Test
    void whatever_a_claim_can_see_gives_the_verdict_of_the_reference() throws Exception {
        SoftAssertions softly = new SoftAssertions();
        Sketch.compiled(
                        List.of(
                                seeing("a field", "", "g -> g.none(p -> p.late == 1)"),
                                seeing(
                                        "a method",
                                        "boolean isLate() { return late == 1; }",
                                        "g -> g.none(SELF::isLate)"),
                                seeing(
                                        "an inner object",
                                        "class Peek { final int value = late; }",
                                        "g -> g.none(p -> p.new Peek().value == 1)"),
                                seeing("the round", "", "g -> g.round() < 3"),
                                seeing(
                                        "the coordinator",
                                        "",
                                        "g -> g.none(p -> p.late == 1 && p.id() == p.coord() && g.count(q -> q.late == 1) == 1)"),
                                seeing(
                                        "a name",
                                        "",
                                        "g -> g.none(p -> p.late == 1 && p.id().index() == 1 && g.count(q -> q.late == 1) == 1)"),
                                seeing(
                                        "the initial state",
                                        "",
                                        "(init, now) -> now.none(p -> p.late == 1 && init.at(p).x == 1 && now.count(q -> q.late == 1) == 1)"),
                                new Sketch(
                                        "the decision, through the model",
                                        "int x; int left = 3;",
                                        "x = input;",
                                        "",
                                        "left = Math.max(0, left - 1); if (left == 0) decide(x);",
                                        "spec.property(\"safe\", Consensus.atMost(1));"),
                                // those that are on reach left = 0 first, and then look like the others after these
                                // have forgotten kept
                                new Sketch(
                                        "a field that is forgotten in another situation",
                                        "boolean on; int kept; int left; int seen; int noise;",
                                        "on = input == 0; kept = input; left = on ? 3 : 6;",
                                        "out.broadcast(0);",
                                        "noise = in.size(); left = Math.max(0, left - 1); if (on) seen = kept;",
                                        "spec.property(\"safe\", g -> g.none(p -> p.left == 0 && p.kept == 1));")),
                        folder)
                .forEach((name, protocol) -> {
                    Map<String, Integer> expected = Sketch.depthsOfReference(protocol, 2, 6, Keeps.COORDINATOR);
                    assertThat(expected).as(name).containsOnlyKeys("safe");
                    softly.assertThat(Sketch.depths(
                                    Sketch.explored(protocol, Sketch.among(2).withRounds(9))))
                            .as(name)
                            .isEqualTo(expected);
                });
        softly.assertAll();
    }
}
