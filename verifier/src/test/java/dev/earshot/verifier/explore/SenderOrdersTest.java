package dev.earshot.verifier.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.explore.ReferenceExplorer.Keeps;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.search.Searches;
import dev.earshot.verifier.explore.state.SenderOrder;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The orders that the mailbox records give the outcomes of all n! renamings. */
@Tag("medium")
class SenderOrdersTest {
    @TempDir
    Path folder;

    /** One round, in which each process sends its input and stores what it makes of the order. */
    private static Sketch storing(String name, String value) {
        return new Sketch(
                name,
                "int x; int y = -1;",
                "x = input;",
                "out.broadcast(x);",
                "if (y < 0 && in.isComplete() && id() == rotating(0)) { " + value + " }",
                "spec.property(\"any\", g -> g.forAll(p -> p.y < 10000));");
    }

    @Test
    void the_states_are_those_of_the_reference_under_all_renamings() throws Exception {
        Sketch.compiled(
                        List.of(
                                storing("one choice", "y = in.any();"),
                                storing("a tie", "y = in.maxBy(m -> m / 2 == 1 ? 0 : 1);"),
                                storing("a choice among some", "y = in.exists(m -> m != x) ? in.any(m -> m != x) : 0;"),
                                storing(
                                        "two choices",
                                        "int first = in.any(); y = in.exists(m -> m != first) ? 3 * first + in.where(m -> m != first).any() : 0;"),
                                storing("a loop", "y = 0; for (int m : in) y = 3 * y + m;")),
                        folder)
                .forEach((name, protocol) -> {
                    ExplorationOptions options = Sketch.among(3).withValues(3).withRounds(1);
                    Searches.Done<?> done = Sketch.searched(protocol, options);

                    assertThat(done.plan().triesOrders() && done.plan().order() == SenderOrder.ANY)
                            .as(name)
                            .isTrue();
                    assertThat(done.search().tally().states())
                            .as(name)
                            .isEqualTo(ReferenceExplorer.explore(
                                            protocol,
                                            options,
                                            EnumSet.of(Keeps.ANY_ORDER, Keeps.COORDINATOR, Keeps.ONE_COORDINATOR))
                                    .states()
                                    .size());
                    assertThat(Sketch.searched(protocol, Sketch.among(7)).plan().symmetric())
                            .as(name)
                            .isTrue();
                });
    }
}
