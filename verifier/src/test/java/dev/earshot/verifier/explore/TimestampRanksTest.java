package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.answer.Exploration;
import dev.earshot.verifier.explore.independence.Phases;
import dev.earshot.verifier.explore.independence.TimestampAbstraction;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The initial timestamp has a rank like any other only if nothing can tell it from the others. */
@Tag("medium")
class TimestampRanksTest {
    @TempDir
    Path folder;

    private static Sketch stamping(String name, String fields, String update, String claim) {
        return new Sketch(
                name,
                fields + " boolean moved;",
                "",
                "out.broadcast(t);",
                "if (in.isEmpty()) { t = phase() + 1; moved = true; } " + update,
                "spec.property(\"safe\", " + claim + ");");
    }

    @Test
    void a_claim_that_is_not_asked_for_need_not_be_readable() throws Exception {
        Protocol<?> protocol = Sketch.compiled(
                        List.of(
                                new Sketch(
                                        "",
                                        "int t;",
                                        "",
                                        "",
                                        "if (in.isEmpty()) t = phase();",
                                        "spec.property(\"past\", g -> g.forAll(p -> p.t <= g.phase())); spec.property(\"bits\", g -> g.forAll(p -> Integer.bitCount(p.t) < 9));")),
                        folder)
                .get("");

        assertThat(Explorer.explore(protocol, Sketch.among(2))).isInstanceOf(Exploration.NotRefuted.class);
        assertThat(Explorer.explore(protocol, Sketch.among(2).withClaims("past")))
                .isInstanceOf(Exploration.Holds.class);
        assertThat(Explorer.explore(protocol, Sketch.among(2).withClaims("bits")))
                .isInstanceOf(Exploration.NotRefuted.class);
    }

    @Test
    void ranks_are_used_only_where_no_code_knows_the_initial_timestamp() throws Exception {
        String ordered = "g -> g.forAll(p -> g.forAll(q -> p.moved || !q.moved || p.t < q.t))";
        Map<String, Protocol<?>> protocols = Sketch.compiled(
                List.of(
                        stamping("only compared", "int t;", "", ordered),
                        stamping("a claim with the constant", "int t;", "", "g -> g.forAll(p -> p.moved == (p.t > 0))"),
                        stamping(
                                "a claim about the start",
                                "int t;",
                                "",
                                "(init, now) -> now.forAll(p -> p.moved == (p.t > init.at(p).t))"),
                        stamping("a round with the constant", "int t;", "if (t == 0) moved = false;", ordered),
                        stamping(
                                "the constant stored again",
                                "int t;",
                                "if (in.size() == 1) { t = 0; moved = false; }",
                                ordered),
                        stamping(
                                "a start in the future",
                                "int t = 2;",
                                "",
                                "g -> g.forAll(p -> p.t <= g.phase() || !p.moved)")),
                folder);

        protocols.forEach((name, protocol) -> {
            TimestampAbstraction exact =
                    Phases.of(protocol, 2, Set.of("safe"), () -> {}).clocks();
            assertThat(Phases.ranked(protocol, 2, Set.of("safe"), exact).isPresent())
                    .as(name)
                    .isEqualTo(name.equals("only compared"));
            assertThat(Sketch.depthsOfReference(protocol, 2, 5)).as(name).isEmpty();
            assertThat(Sketch.explored(protocol, Sketch.among(2))).as(name).isInstanceOf(Exploration.Holds.class);
        });
    }
}
