package dev.earshot.verifier.bytecode.library;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.verifier.bytecode.Compilers;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.validation.Validator;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What could be misread is refused at its line, and a near variant is read and runs. */
@Tag("medium")
@NullMarked
class NearMissesTest {
    private static final String BASE = """
            import dev.earshot.specs.*; import java.util.*; import java.util.function.*; import java.util.stream.*;
            abstract class Base extends RoundProcess<Integer, Object> {
                void start() {}
                void step(Mailbox<Integer> in) {}
                Object shown() { return 0; }
                protected void init(Integer input) { start(); }
                protected List<Round<?>> rounds() { return List.of(new Step()); }
                public Optional<Object> output() { return Optional.of(shown()); }
                final class Step extends Round<Integer> {
                    public void send(Outbox<Integer> out) { out.broadcast(1); }
                    public void update(Mailbox<Integer> in) { step(in); }
                }
            }
            """;

    private static final Map<String, String> MEMBERS = new LinkedHashMap<>();
    private static final Map<String, Class<?>> COMPILED = new HashMap<>();

    /** Each class is on one line, and its variant on the next. */
    @BeforeAll
    static void compile(@TempDir Path directory) throws IOException, ClassNotFoundException {
        Files.readString(Path.of("src", "test", "resources", "library", "refused.txt"))
                .replaceAll("\\R +", " ")
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(line -> line.split(": ", 2))
                .forEach(parts -> MEMBERS.put(parts[0], parts[1]));
        StringBuilder source = new StringBuilder(BASE);
        MEMBERS.forEach((name, text) ->
                source.append("final class %1$s extends Base { %2$s }%nfinal class %1$sMended extends Base { %3$s }%n"
                        .formatted(
                                name, text.replaceAll("«(.*?)¦(.*?)»", "$1"), text.replaceAll("«(.*?)¦(.*?)»", "$2"))));
        ClassLoader loader = Compilers.javac(
                List.of(Files.writeString(directory.resolve("Near.java"), source)), directory, "-nowarn");
        for (String name : MEMBERS.keySet()) {
            COMPILED.put(name, loader.loadClass(name));
            COMPILED.put(name + "Mended", loader.loadClass(name + "Mended"));
        }
    }

    static Set<String> names() {
        return MEMBERS.keySet();
    }

    @ParameterizedTest
    @MethodSource("names")
    void the_first_variant_is_refused_at_its_line_and_the_second_is_read_and_runs(String name) {
        String reason = Objects.requireNonNull(MEMBERS.get(name)).replaceAll("/\\* (.*) \\*/.*", "$1");
        long line = BASE.lines().count() + 2L * List.copyOf(names()).indexOf(name) + 1;
        Protocol<?> mended = protocol(name + "Mended");

        Reading reading = Reader.create().read(mended);

        assertThat(Reader.create().read(protocol(name)).refusals()).anySatisfy(refusal -> {
            assertThat(refusal.message()).contains(reason);
            assertThat(refusal.where().line()).isEqualTo(line);
        });
        assertThat(reading.refusals()).isEmpty();
        Validator.validate(mended, reading.orElseThrow(), 1, 12);
        assertThat(Sampler.of(mended, 4).runs(2).rounds(6).sample().failure()).isEmpty();
    }

    private static Protocol<?> protocol(String name) {
        return Protocol.of(Objects.requireNonNull(COMPILED.get(name)), Map.of());
    }
}
