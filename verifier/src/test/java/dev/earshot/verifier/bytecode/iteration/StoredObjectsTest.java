package dev.earshot.verifier.bytecode.iteration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Compilers;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.validation.Validator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A field whose object is shared, immutable or of another kind than its layout is refused, and a near variant is read. */
@Tag("medium")
class StoredObjectsTest {
    private static final String TEMPLATE = """
    public static final class %s extends RoundProcess<Integer, Integer> {
        %s
        protected void init(Integer input) {}
        protected List<Round<?>> rounds() { return List.of(new Step()); }
        protected Optional<Integer> output() { return Optional.empty(); }
        final class Step extends Round<Integer> {
            public void send(Outbox<Integer> out) {}
            public void update(Mailbox<Integer> in) { step(); }
        }
    }
    """;

    private static Map<String, String> members;
    private static ClassLoader compiled;

    @BeforeAll
    static void compile(@TempDir Path directory) throws IOException {
        members = Snippets.load("fields");
        StringBuilder source =
                new StringBuilder("import dev.earshot.specs.*; import java.util.*; public class Stored {\n");
        Snippets.both(members).forEach((name, text) -> source.append(TEMPLATE.formatted(name, text)));
        compiled =
                Compilers.javac(List.of(Files.writeString(directory.resolve("Stored.java"), source + "}")), directory);
    }

    static Set<String> names() {
        return members.keySet();
    }

    @ParameterizedTest
    @MethodSource("names")
    void the_first_variant_is_refused_and_the_second_is_read_as_it_runs(String name) throws ClassNotFoundException {
        String reason = members.get(name).replaceAll("/\\* (.*) \\*/.*", "$1");
        Protocol<?> mended = protocol(name + "Other");
        Reading reading = Reader.create().read(mended);

        assertThat(Reader.create().read(protocol(name)).refusals())
                .anySatisfy(refusal -> assertThat(refusal.message()).contains(reason));
        assertThat(reading.refusals()).isEmpty();
        Validator.validate(mended, reading.orElseThrow(), 1, 20);
    }

    private static Protocol<?> protocol(String name) throws ClassNotFoundException {
        return Protocol.of(compiled.loadClass("Stored$" + name), Map.of());
    }
}
