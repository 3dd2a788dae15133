package dev.earshot.verifier.infer.search;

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
        return loaded(SOURCE.formatted(update, String.join("\n", claims)), Map.of("k", 1));
    }

    private Protocol<?> loaded(String source, Map<String, Integer> parameters) throws Exception {
        Path own = Files.createTempDirectory(folder, "draft");
        Path file = Files.writeString(own.resolve("Draft.java"), source);
        return Protocol.of(Compilers.javac(List.of(file), own, "-g").loadClass("Draft"), parameters);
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
    void a_choice_between_boxes_is_compared_by_value() throws Exception {
        String source = """
                import dev.earshot.specs.*;
                import java.util.*;
                public class Draft extends RoundProcess<Integer, Integer> {
                    Integer a = 1000, b = 1000;
                    boolean left;
                    protected void init(Integer input) {}
                    protected List<Round<?>> rounds() { return List.of(new Step()); }
                    protected Optional<Integer> output() { return Optional.of(left ? a : b); }
                    class Step extends Round<Integer> {
                        public void send(Outbox<Integer> out) { out.broadcast(1); }
                        public void update(Mailbox<Integer> in) {
                            if (in.isEmpty()) return;
                            if (left) { b = a; a = in.size(); } else { a = b; b = in.size(); }
                            left = !left;
                        }
                    }
                    static class Claims implements Specification<Draft> {
                        public void specify(Spec<Draft> spec) {
                            spec.property("agreement", Consensus.agreement());
                            %s
                        }
                    }
                }
                """;
        String statements = String.join(
                "\n",
                new Verifier()
                        .inferring(true)
                        .verify(loaded(source.formatted(""), Map.of()))
                        .inferred());

        assertThat(statements).contains(" ? ");
        assertThat(new Verifier()
                        .inferring(false)
                        .verify(loaded(source.formatted(statements), Map.of()))
                        .exitCode())
                .as(statements)
                .isZero();
    }

    @Test
    void a_hidden_parameter_is_named_with_the_field_to_open() throws Exception {
        assertThat(String.join("", inferred("if (c > limit()) bad = true; if (in.size() > 1 && c < limit()) c++;")))
                .contains("p.c <= p.k", "// to paste this, make Base.k accessible");
    }
}
