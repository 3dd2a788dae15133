package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code verify --attempts}. */
class AttemptsTest {
    /** Its claim needs the lemma that b is not negative. */
    private static final String RELAY = """
        package mine;

        import dev.earshot.specs.*;
        import java.util.List;

        public final class Relay extends DecidingProcess<Integer, Integer> {
            int a;
            int b;

            @Override protected void init(Integer input) {}
            @Override protected List<Round<?>> rounds() { return List.of(new Pass()); }

            final class Pass extends Round<Integer> {
                @Override public void send(Outbox<Integer> out) { out.broadcast(b); }
                @Override public void update(Mailbox<Integer> in) {
                    a = b;
                    b = in.size();
                }
            }

            static final class Claims implements Specification<Relay> {
                @Override public void specify(Spec<Relay> spec) {
                    spec.property("=a\\tis fine", g -> g.forAll(p -> p.a >= 0));
                }
            }
        }
        """;

    private record Line(
            String protocol,
            String stage,
            String kind,
            String name,
            String subject,
            String result,
            long effort,
            String part) {
        static Line of(String text) {
            String[] cells = text.split("\t", -1);
            assertThat(cells).as(text).hasSize(8);
            return new Line(
                    cells[0], cells[1], cells[2], cells[3], cells[4], cells[5], Long.parseLong(cells[6]), cells[7]);
        }

        String brief() {
            return String.join(" ", stage, kind, name, result);
        }
    }

    @TempDir
    Path folder;

    private Ran verify(String protocol, String... more) {
        return Ran.in(
                folder,
                Stream.concat(Stream.of("verify", protocol, "--cases", "5"), Stream.of(more))
                        .toArray(String[]::new));
    }

    private List<Line> lines(String file) throws IOException {
        return Files.readAllLines(folder.resolve(file)).stream()
                .skip(1)
                .map(Line::of)
                .toList();
    }

    private static String result(Ran ran) {
        return ran.out().substring(ran.out().indexOf("RESULT "));
    }

    @Tag("medium")
    @Test
    void an_inferred_proof_names_its_strategies_searches_and_conjectures_and_is_the_same_without_a_trace()
            throws IOException {
        Javac.compiled(folder, "mine.Relay", RELAY);

        Ran plain = verify("mine.Relay", "--classpath", "classes", "--no-cache");
        Ran traced = verify("mine.Relay", "--classpath", "classes", "--no-cache", "--attempts", "new/a.tsv");

        assertThat(traced.exit()).isZero();
        assertThat(result(traced)).isEqualTo(result(plain));
        List<Line> lines = lines("new/a.tsv");
        assertThat(lines)
                .allMatch(it -> it.protocol().equals("Relay") && it.part().isEmpty());
        assertThat(lines.stream().map(Line::brief))
                .contains(
                        "proofs search groups/small found",
                        "runs search runs/first-exploration none",
                        "inference search induction/step found",
                        "inference strategy short/models proved",
                        "inference conjecture basics proved",
                        "inference goal by-phases proved",
                        "lemmas conjecture basics used")
                .noneMatch(it -> it.contains("cache"))
                .endsWith("verification total  proved");
        assertThat(lines.get(lines.size() - 1).effort())
                .isGreaterThan(lines.stream()
                        .filter(it -> it.kind().equals("strategy") && it.stage().equals("inference"))
                        .mapToLong(Line::effort)
                        .sum());
    }

    @Tag("medium")
    @Test
    void an_answer_from_the_cache_is_told_as_such_with_the_families_of_its_lemmas() throws IOException {
        Javac.compiled(folder, "mine.Relay", RELAY);
        verify("mine.Relay", "--classpath", "classes");

        Ran again = verify("mine.Relay", "--classpath", "classes", "--attempts", "a.tsv");

        assertThat(again.exit()).isZero();
        assertThat(lines("a.tsv")).noneMatch(it -> it.kind().equals("strategy"));
        assertThat(lines("a.tsv").stream().map(Line::brief))
                .contains("verification cache TaskResultCache.Proof cached", "lemmas conjecture basics used");
    }

    @Test
    void a_refutation_names_the_search_that_has_found_its_run() throws IOException {
        Javac.compiled(folder, "mine.Relay", RELAY.replace("p.a >= 0", "p.a <= 0"));

        Ran ran = verify("mine.Relay", "--classpath", "classes", "--no-cache", "--attempts", "a.tsv");

        assertThat(ran.exit()).isEqualTo(1);
        assertThat(lines("a.tsv"))
                .contains(new Line(
                        "Relay", "runs", "search", "runs/first-exploration", "\\=a\\tis fine", "found", 0, ""));
        assertThat(lines("a.tsv").stream().map(Line::brief)).endsWith("verification total  refuted");
    }

    @Test
    void a_file_that_cannot_be_written_is_told_before_anything_is_verified() throws IOException {
        Files.writeString(folder.resolve("taken"), "");

        Ran ran = verify("TwoPhaseCommit", "--attempts", "taken/a.tsv");

        assertThat(ran.exit()).isEqualTo(3);
        assertThat(ran.out()).isEmpty();
        assertThat(ran.err())
                .isEqualTo("error: the attempts cannot be written to 'taken/a.tsv': a file is in the way of a folder;"
                        + " name another file with --attempts\n");
    }
}
