package dev.earshot.verifier.bytecode.iteration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.validation.Validator;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Random loops whose bounds are fields are refused, or read as they run. */
@Tag("heavy")
class RandomPrefixLoopsTest {
    private static final int PROGRAMS = 60;

    @Test
    void the_reading_agrees_with_the_code(@TempDir Path directory) throws IOException, ClassNotFoundException {
        Map<String, String> bodies = new LinkedHashMap<>();
        for (int seed = 0; seed < PROGRAMS; seed++) {
            bodies.put("StoredSeed" + seed, program(new SplittableRandom(seed)));
        }
        Snippets compiled = new Snippets(directory, bodies);

        int read = 0;
        for (Map.Entry<String, String> program : bodies.entrySet()) {
            Protocol<?> protocol = compiled.protocol(program.getKey());
            Reading reading = Reader.create().read(protocol);
            if (reading.refusals().isEmpty()) {
                read++;
                assertThatCode(() -> Validator.validate(protocol, reading.orElseThrow(), 1, 150))
                        .as("%s", program)
                        .doesNotThrowAnyException();
            }
        }

        assertThat(read).isGreaterThan(PROGRAMS / 2);
    }

    private static String program(SplittableRandom random) {
        String from = oneOf(random, "0", "0", "1", "votes.highest");
        String to = oneOf(random, "i", "i", "i - 1", "Math.min(i, log.size())", "phase()");
        String head = oneOf(
                random,
                "for (a = FROM; a < TO; a++)",
                "for (a = FROM; a <= TO; a++)",
                "for (a = TO; a > FROM; a--)",
                "for (a = TO - 1; a >= FROM; a--)");
        return "int a; boolean c = false; %s %s { V v = log.get(%s); %s %s } %s"
                .formatted(
                        oneOf(random, "", "", "log.add(x);", "if (in.isMajority()) log.add(x);", "log.remove(0);"),
                        head.replace("FROM", from).replace("TO", to),
                        oneOf(random, "a", "a", "a", "a - 1", "a + 1"),
                        oneOf(random, "seen.add(v);", "c |= v.equals(x);", "x = v;", "if (v.compareTo(x) > 0) x = v;"),
                        oneOf(random, "", "", "if (spare.contains(v)) break;", "if (spare.contains(v)) return;"),
                        oneOf(random, "i = a;", "i = c ? 1 : 0;"));
    }

    private static String oneOf(SplittableRandom random, String... alternatives) {
        return alternatives[random.nextInt(alternatives.length)];
    }
}
