package dev.earshot.specs.heavy;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which changes void a pass, by the project's own table of inputs. */
@Tag("medium")
class PassKeysTest {
    private static final String SOURCE = "verifier/src/main/java/Prover.java";

    @TempDir
    Path folder;

    private static List<HeavyPart> parts(Checkout checkout) throws IOException {
        List<String> ofProofs = List.of("specs/target/specs-tests.jar", "verifier/target/verifier.jar");
        List<String> ofCommands = List.of("verifier/target/verifier.jar", "rounds-runtime/target/runtime.jar");
        List<String> table = Files.readAllLines(Path.of("..", PartInputs.TABLE));
        List<HeavyPart> parts = new ArrayList<>();
        for (String name : List.of("Proof", "Corpus", "Figures", "Shard")) {
            PartInputs inputs = name.equals("Proof")
                    ? PartInputs.of("protocols", name + "Test", ofProofs, table)
                    : PartInputs.of("cli", name + "Test", ofCommands, table);
            parts.add(new HeavyPart(name, "", inputs, checkout.key(inputs)));
        }
        return parts;
    }

    private SampleClone clone(String name, String... files) throws IOException {
        return new SampleClone(Files.createDirectory(folder.resolve(name))).with(files);
    }

    private void passAll(Checkout checkout) throws IOException {
        List<HeavyPart> parts = parts(checkout);
        Passes passes = new Passes(folder.resolve("passes"), folder.resolve("times"));
        for (HeavyPart part : parts) {
            passes.add(part, 1);
        }
    }

    private String stale(Checkout checkout) throws IOException {
        List<HeavyPart> parts = parts(checkout);
        Passes passes = new Passes(folder.resolve("passes"), folder.resolve("times"));
        return parts.stream()
                .filter(part -> !passes.holdsFor(part))
                .map(HeavyPart::test)
                .collect(joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "protocols/src/main/java/Paxos.java, Proof",
        "protocols/src/test/java/PaxosTest.java, Proof",
        "protocols/src/test/resources/proof.txt, Proof",
        "protocols/src/test/java/dev/earshot/protocols/reported/StaleTail.java, Proof Corpus",
        "specs/src/test/java/Toy.java, Proof",
        "verifier/src/main/java/Prover.java, Proof Corpus Figures Shard",
        "verifier/src/main/resources/notes.md, Proof Corpus Figures Shard",
        "pom.xml, Proof Corpus Figures Shard",
        "verifier/pom.xml, Proof Corpus Figures Shard",
        "maven/parent/pom.xml, Proof Corpus Figures Shard",
        ".mvn/jvm.config, Proof Corpus Figures Shard",
        ".ci/heavy, Proof Corpus Figures Shard",
        "corpus/answers.tsv, Corpus",
        "corpus/logs/Raft.java, Corpus",
        "cli/src/main/java/dev/earshot/cli/verify/VerifyCommand.java, Corpus Figures Shard",
        "rounds-runtime/src/main/java/dev/earshot/runtime/core/Rounds.java, Figures Shard",
        "docs/examples/Raft.java, Figures Shard",
        "docs/prove/sequences.md, ''",
        "docs/start/install.md, ''",
        "CHANGELOG.md, ''",
        "verifier/src/test/java/ProverTest.java, ''",
        "protocols/target/log, ''",
        ".ci/heavy-times.tsv, ''"
    })
    void an_edit_voids_the_passes_of_the_parts_that_can_read_the_file(String file, String voided) throws IOException {
        SampleClone clone = clone("a", file);
        passAll(clone.checkout("17"));

        clone.shell("echo more >>" + file);

        assertThat(stale(clone.checkout("17"))).isEqualTo(voided);
    }

    @Test
    void a_new_row_of_a_table_voids_the_passes_of_the_parts_that_check_it() throws IOException {
        SampleClone clone = clone("a", "docs/prove/sequences.md");
        passAll(clone.checkout("17"));

        clone.shell("printf '\\n| none | 20 |' >>docs/prove/sequences.md");

        assertThat(stale(clone.checkout("17"))).isEqualTo("Figures");
    }

    @ParameterizedTest
    @ValueSource(strings = {"OtherSystems", "FinishedProofs", "Figures", "Drafts", "Corpus"})
    void no_long_test_is_voided_by_rewording_the_manual(String test) throws IOException {
        PartInputs inputs =
                PartInputs.of("cli", test + "Test", List.of(), Files.readAllLines(Path.of("..", PartInputs.TABLE)));

        assertThat(List.of(
                        "README.md",
                        "corpus/README.md",
                        "benchmarks/README.md",
                        "docs/prove/proofs.md",
                        "docs/prove/sequences.md",
                        "docs/start/install.md"))
                .allMatch(page -> !inputs.contains(page) || inputs.readsOnlyTablesOf(page));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rm $f", "mv $f $f.other", "touch \"$f new\"", "chmod +x $f"})
    void deleting_renaming_adding_and_a_new_mode_are_changes_too(String change) throws IOException {
        SampleClone clone = clone("a", SOURCE);
        Checkout before = clone.checkout("17");
        passAll(before);

        clone.shell("f=" + SOURCE + "; " + change);

        assertThat(before.changed(parts(before).get(0).inputs())).isNotEmpty();
        assertThat(stale(clone.checkout("17"))).isEqualTo("Proof Corpus Figures Shard");
    }

    @Test
    void a_pass_holds_in_another_clone_but_not_with_another_jdk_or_other_options() throws IOException {
        passAll(clone("a", SOURCE).checkout(environment("Debian", "17.0.15", Map.of())));
        SampleClone other = clone("b", SOURCE);

        assertThat(stale(other.checkout(environment("Debian", "17.0.15", Map.of("HOME", "/other")))))
                .isEmpty();
        for (String changed : List.of(
                environment("Debian", "17.0.16", Map.of()),
                environment("Eclipse", "17.0.15", Map.of()),
                environment("Debian", "17.0.15", Map.of("JAVA_TOOL_OPTIONS", "-Dseeds.count=1")))) {
            assertThat(stale(other.checkout(changed))).isEqualTo("Proof Corpus Figures Shard");
        }
    }

    private static String environment(String vendor, String version, Map<String, String> variables) {
        Properties system = new Properties();
        system.setProperty("java.vendor", vendor);
        system.setProperty("java.runtime.version", version);
        return Heavy.environment(system, variables);
    }

    @Test
    void the_copy_in_which_a_part_runs_has_only_its_inputs_as_they_were_hashed() throws IOException {
        SampleClone clone = clone("a", SOURCE, "protocols/pom.xml", "protocols/target/log", "docs/page.md");
        Checkout checkout = clone.checkout("17");
        clone.shell("echo more >>" + SOURCE);
        Path copy = folder.resolve("copy");

        checkout.copy(parts(checkout).get(0).inputs(), copy);

        assertThat(copy.resolve(SOURCE)).hasContent("first");
        assertThat(copy.resolve("protocols/target/log")).exists();
        assertThat(copy.resolve("docs")).doesNotExist();
    }
}
