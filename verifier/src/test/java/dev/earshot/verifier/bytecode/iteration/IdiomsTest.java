package dev.earshot.verifier.bytecode.iteration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.validation.Validator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Everyday loops and streams are read as they run. {@code -Didioms=REGEX} selects some. */
@Tag("medium")
class IdiomsTest {
    private static final long SEED = 3;
    private static Map<String, String> idioms;
    private static Snippets compiled;

    @BeforeAll
    static void compile(@TempDir Path directory) throws IOException {
        idioms = Snippets.load("scalars", "loops", "streams", "collections", "operations", "prefixes");
        idioms.keySet().removeIf(name -> !name.matches(System.getProperty("idioms", ".*")));
        compiled = new Snippets(directory, Snippets.both(idioms));
    }

    static Set<String> names() {
        return idioms.keySet();
    }

    @ParameterizedTest
    @MethodSource("names")
    void the_reading_agrees_with_the_code_and_a_misreading_does_not(String name) throws ClassNotFoundException {
        Protocol<?> protocol = compiled.protocol(name);
        RoundSystem wrong = read(name + "Other").orElseThrow();

        Validator.validate(protocol, read(name).orElseThrow(), SEED, 60);
        assertThatThrownBy(() -> Validator.validate(protocol, wrong, SEED, 1_000))
                .hasMessageContaining("differs from what the code does");
    }

    @Tag("heavy")
    @ParameterizedTest
    @MethodSource("names")
    void both_variants_agree_with_their_code_in_many_cases(String name) throws ClassNotFoundException {
        for (String variant : List.of(name, name + "Other")) {
            Validator.validate(compiled.protocol(variant), read(variant).read().orElseThrow(), SEED + 1, 400);
        }
    }

    private static Reading read(String name) throws ClassNotFoundException {
        Reading reading = Reader.create().read(compiled.protocol(name));
        assertThat(reading.refusals()).as(name).isEmpty();
        return reading;
    }
}
