package dev.earshot.verifier.bytecode.iteration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.bytecode.Reader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What is no fold is refused once, in the author's file, and the advised replacement is read. */
@Tag("medium")
class FoldRefusalsTest {
    private static Map<String, String> bodies;
    private static Snippets compiled;

    @BeforeAll
    static void compile(@TempDir Path directory) throws IOException {
        bodies = Snippets.load("refused", "advice");
        compiled = new Snippets(directory, Snippets.both(bodies));
    }

    static Set<String> names() {
        return bodies.keySet();
    }

    @ParameterizedTest
    @MethodSource("names")
    void the_advice_leads_to_code_that_is_read(String name) throws ClassNotFoundException {
        String advice = bodies.get(name).replaceAll("/\\* (.*) \\*/.*", "$1");

        assertThat(Reader.create().read(compiled.protocol(name)).refusals())
                .singleElement()
                .satisfies(refusal -> {
                    assertThat(refusal.where().file()).isEqualTo("Snippet.java");
                    assertThat(refusal.message()).contains(advice);
                });
        assertThat(Reader.create().read(compiled.protocol(name + "Other")).refusals())
                .isEmpty();
    }
}
