package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A round may compute a key that lies beyond the integers of a small model. */
@Tag("medium")
class ComputedKeysTest {
    private static final String SOURCE = """
            import dev.earshot.specs.*;
            import java.util.*;

            public final class Below extends DecidingProcess<Integer, Integer> {
                int x;
                boolean done;
                Set<Integer> seen = new HashSet<>();

                protected void init(Integer input) { x = input; }

                protected List<Round<?>> rounds() { return List.of(new Note()); }

                final class Note extends Round<Boolean> {
                    public void send(Outbox<Boolean> out) {}

                    public void update(Mailbox<Boolean> in) {
                        if (x > Integer.MIN_VALUE) { seen.add(x - 1); done = true; }
                    }
                }

                static final class Claims implements Specification<Below> {
                    public void specify(Spec<Below> spec) {
                        spec.invariant("noted", g -> g.forAll(p -> !p.done || CLAIM));
                    }
                }
            }
            """;

    @TempDir
    Path folder;

    private Ran verified(String claim) throws IOException {
        StillSource.write(folder.resolve("Below.java"), SOURCE.replace("CLAIM", claim));
        return Ran.onToy(folder, "verify", "Below.java", "--no-infer");
    }

    @Test
    void a_model_that_lacks_the_key_does_not_overrule_a_proof() throws IOException {
        StillSource.assertExit(0, verified("p.x > Integer.MIN_VALUE && p.seen.contains(p.x - 1)"));
    }

    @Test
    void without_a_proof_such_a_model_is_neither_a_counterexample_nor_an_internal_error() throws IOException {
        Ran ran = verified("!p.seen.isEmpty()");

        assertThat(ran.exit()).as(ran.both()).isIn(0, 2);
    }
}
