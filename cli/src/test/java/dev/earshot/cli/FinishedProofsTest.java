package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The examples of docs/prove/proofs.md are proved and run, and their broken twins are not proved. */
class FinishedProofsTest {
    @TempDir
    Path folder;

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(strings = {"Synod", "MultiPaxos", "ViewstampedReplication", "Raft"})
    void each_is_proved_from_its_stated_invariants(String name) throws IOException {
        Ran ran = ran(name, source(name), "verify", "--no-infer");

        assertThat(ran.out()).contains("PROVED  " + name + " for all n", "REACHED");
        assertThat(ran.exit()).isZero();
    }

    /** A log has no result, so a further claim, which is false once all have come far enough, ends the run. */
    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "Synod, p.decided()",
        "MultiPaxos, p.chosen.size() > 2",
        "ViewstampedReplication, p.commitNumber > 2",
        "Raft, p.commitIndex > 2"
    })
    void each_makes_progress_on_akka_and_keeps_its_claims(String name, String isFarEnough) throws IOException {
        String source = source(name)
                .replace(
                        "spec.reachable(",
                        "spec.property(\"under way\", g -> !g.forAll(p -> " + isFarEnough + ")); spec.reachable(");

        Ran ran =
                ran(name, source, "run", "--n", "3", "--timeout", "linear(10ms, step 1ms, cap 1s)", "--limit", "300s");

        assertThat(ran.out()).containsPattern("REFUTED +" + name + ".under way").contains("refuted=1");
    }

    /** The rows of the manual's table: the example, a phrase, what replaces it, and the claim whose proof then fails. */
    static Stream<List<String>> twins() throws IOException {
        return Pattern.compile("(?m)^\\| (\\w+) \\|[^|]*\\| `(.*)` \\| `(.*)` \\| (.*) \\|$")
                .matcher(Files.readString(Repository.root().resolve("docs/prove/proofs.md")))
                .results()
                .map(row -> List.of(row.group(1), row.group(2), row.group(3), row.group(4)));
    }

    @Test
    void each_has_two_twins() throws IOException {
        assertThat(twins())
                .hasSize(8)
                .allSatisfy(twin -> assertThat(source(twin.get(0))).containsOnlyOnce(twin.get(1)));
    }

    @Tag("heavy")
    @ParameterizedTest
    @MethodSource("twins")
    void a_broken_twin_has_a_counterexample(List<String> twin) throws IOException {
        String name = twin.get(0);

        Ran ran =
                ran(name, source(name).replace(twin.get(1), twin.get(2)), "verify", "--alone", "--claim", twin.get(3));

        assertThat(ran.out())
                .containsPattern("(REFUTED|NOT INDUCTIVE)  " + name + ".* executed")
                .contains("proved=0");
        assertThat(ran.exit()).isIn(1, 2);
    }

    @Test
    void the_guide_starts_from_the_example_without_its_invariants() throws IOException {
        String start = Files.readString(Repository.root().resolve("docs/examples/proofs/Synod.java"));

        assertThat(source("Synod"))
                .startsWith(
                        start.replace("package proofs;", "package examples;").replaceFirst("[\\s}]*\\z", ""));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "logs/Stoppable | history.put(phase(), accepted)",
                "logs/Stoppable | 2 * g.count(r -> r.history.containsKey(ballot)) > g.n()",
                "reconfiguration/LoglessSteps | 2 * g.count(q -> c.members().contains(q.id()) && test.holds(q)) >= c.members().size()",
                "reconfiguration/LoglessSteps | a.size() / 2 + 1 + b.size() / 2 + 1 > a.or(b).size()"
            })
    void each_pattern_of_the_guide_is_from_a_proof_of_the_corpus(String input, String pattern) throws IOException {
        assertThat(Files.readString(Repository.root().resolve("docs/prove/proofs.md")))
                .contains('`' + pattern + '`');
        assertThat(Files.readString(Repository.root().resolve("corpus/" + input + ".java")))
                .contains(pattern);
    }

    private static String source(String name) throws IOException {
        return Files.readString(Repository.root().resolve("docs/examples/" + name + ".java"));
    }

    private Ran ran(String name, String source, String... command) throws IOException {
        Path classes = Javac.compiled(folder, "examples." + name, source);
        return Ran.in(
                folder,
                Stream.concat(Stream.of(command), Stream.of(name, "--classpath", classes.toString()))
                        .toArray(String[]::new));
    }
}
