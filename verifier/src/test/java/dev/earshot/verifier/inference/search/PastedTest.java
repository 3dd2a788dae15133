package dev.earshot.verifier.inference.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Compilers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What inference prints compiles, and is proved as the author's own Java. */
@Tag("heavy")
class PastedTest {
    private static final String SOURCE = """
        import dev.earshot.specs.*;
        import java.util.*;
        abstract class Base extends DecidingProcess<Integer, Integer> {
            @Parameter("a limit") private final int k;
            Base(int k) { this.k = k; }
            int limit() { return k; }
        }
        public class Draft extends Base {
            sealed interface Answer<T> {}
            record No<T>() implements Answer<T> {}
            record Yes<T>(T v) implements Answer<T> {}
            Answer<Boolean> s = new No<>();
            int a, b, c;
            boolean bad;
            public Draft(int k) { super(k); }
            protected void init(Integer input) { a = input; b = input; }
            protected List<Round<?>> rounds() { return List.of(new Step()); }
            class Step extends Round<Integer> {
                public void send(Outbox<Integer> out) { out.broadcast(1); }
                public void update(Mailbox<Integer> in) { %s }
            }
            static class Claims implements Specification<Draft> {
                public void specify(Spec<Draft> spec) {
                    spec.constrain("positive", p -> p.limit() > 0);
                    spec.property("ok", g -> g.none(p -> p.bad));
                    %s
                }
            }
        }
        """;

    @TempDir
    Path folder;

    private Protocol<?> compiled(String update, List<String> claims) throws Exception {
        Path own = Files.createTempDirectory(folder, "draft");
        Path file = Files.writeString(own.resolve("Draft.java"), SOURCE.formatted(update, String.join("\n", claims)));
        return Protocol.of(Compilers.javac(List.of(file), own, "-g").loadClass("Draft"), Map.of("k", 1));
    }

    private List<String> inferred(String update) throws Exception {
        return new Verifier()
                .inferring(true)
                .verify(compiled(update, List.of()))
                .inferred();
    }

    private void assertProvedWhenPasted(String update) throws Exception {
        List<String> statements = inferred(update);

        assertThat(statements).isNotEmpty();
        assertThat(new Verifier()
                        .inferring(false)
                        .verify(compiled(update, statements))
                        .exitCode())
                .as("%s", statements)
                .isZero();
    }

    @Test
    void a_sum_with_a_field_does_not_overflow() throws Exception {
        assertProvedWhenPasted("if ((long) a + 1 < b) bad = true;"
                + "if (in.size() > 1 && b == a && b < Integer.MAX_VALUE) b++; else if (in.size() == 1 && a < b) a++;");
    }

    @Test
    void a_component_of_a_generic_case_keeps_its_type() throws Exception {
        assertProvedWhenPasted(
                "if (s instanceof Yes<Boolean> y && !y.v()) bad = true; if (in.size() > 1) s = new Yes<>(true);");
    }

    @Test
    void a_hidden_parameter_is_not_named() throws Exception {
        assertThat(String.join("", inferred("if (c > limit()) bad = true; if (in.size() > 1 && c < limit()) c++;")))
                .doesNotContain("p.k");
    }
}
