package dev.earshot.verifier.bytecode.iteration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where the logic leaves open which element a loop keeps, only results of the same element share that choice. */
@Tag("medium")
class FreeChoicesTest {

    private static Snippets compiled;

    @BeforeAll
    static void compile(@TempDir Path directory) throws IOException {
        compiled = new Snippets(directory, Snippets.load("choices"), FreeChoicesTest::process);
    }

    /** The body runs only in groups that no cross-check reaches. */
    private static String process(String name, String body) {
        return """
            public static final class NAME extends RoundProcess<Integer, Integer> {
                boolean bad; int x;
                protected void init(Integer input) { x = input; }
                protected Optional<Integer> output() { return Optional.empty(); }
                protected List<Round<?>> rounds() { return List.of(new Step()); }
                final class Step extends Round<Integer> {
                    public void send(Outbox<Integer> out) { out.broadcast(x); }
                    public void update(Mailbox<Integer> in) { if (n() > 400) { %s } }
                }
                static final class Claims implements Specification<NAME> {
                    public void specify(Spec<NAME> spec) { spec.invariant("good", g -> g.forAll(p -> !p.bad)); }
                }
            }
            """.formatted(body).replace("NAME", name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"FirstAndLast", "FilledOnce", "Members", "TwoKinds"})
    void different_choices_are_not_proved_equal(String name) throws ClassNotFoundException {
        assertThat(verdicts(name)).isNotEmpty().noneMatch(Verdict.Proved.class::isInstance);
    }

    @Test
    void two_variables_keep_the_same_element_of_a_hash_table() throws ClassNotFoundException {
        assertThat(verdicts("SameElement")).isNotEmpty().allMatch(Verdict.Proved.class::isInstance);
    }

    private static List<Verdict> verdicts(String name) throws ClassNotFoundException {
        return ToyBudget.verifier(20).inferring(false).verify(compiled.protocol(name)).claims().stream()
                .map(claim -> claim.verdict())
                .toList();
    }
}
