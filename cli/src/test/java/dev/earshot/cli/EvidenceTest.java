package dev.earshot.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.earshot.cli.evidence.ScriptCheck;
import dev.earshot.protocols.Catalog;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.evidence.Evidence;
import dev.earshot.verifier.evidence.RunBounds;
import dev.earshot.verifier.tla.Bounds;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The folder of {@code verify --evidence}. */
@Tag("medium")
class EvidenceTest {
    private static final String IN_THE_WAY =
            "' would be replaced, but it is not as Earshot wrote it; move it away, or name another folder with --evidence\n";

    @TempDir
    Path folder;

    private Path tutorial(String name) throws IOException {
        return Files.copy(
                Repository.root().resolve("docs/examples/tutorial/" + name + ".java"), folder.resolve(name + ".java"));
    }

    private Ran quickly(String protocol) {
        return Ran.onToy(folder, "verify", protocol, "--quick", "--evidence", "e");
    }

    private Map<Path, String> files() throws IOException {
        Map<Path, String> files = new TreeMap<>();
        try (Stream<Path> all = Files.walk(folder.resolve("e"))) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                files.put(file, Files.readString(file));
            }
        }
        return files;
    }

    private static boolean hasCvc5() {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(it -> Files.isExecutable(Path.of(it, "cvc5")));
    }

    @Test
    void inferred_lemmas_and_derived_good_rounds_are_in_every_part_even_after_a_cached_verification() throws Exception {
        Path source = tutorial("TwoThirdsVote");
        Files.writeString(source, Files.readString(source).replaceAll("(?s)spec\\.(invariant|termination)\\(.*?;", ""));
        assertThat(Ran.deriving(folder, "verify", "TwoThirdsVote.java").exit()).isZero();

        Ran ran = Ran.deriving(folder, "verify", "TwoThirdsVote.java", "--evidence", "e");

        assertThat(ran.exit()).isZero();
        assertThat(ran.err()).doesNotContain("not exported");
        assertThat(folder.resolve("e/README.md"))
                .content()
                .contains("| agreement | property |", "Earshot has inferred these:", "Derived: the algorithm decides")
                .contains(
                        Evidence.hash(Files.readAllBytes(source)),
                        Files.readString(source).strip());
        assertThat(folder.resolve("e/tla/TwoThirdsVote.tla"))
                .content()
                .contains("(* Invariants that Earshot has found");
        assertThat(folder.resolve("e/tla/TwoThirdsVoteGoodRounds.tla"))
                .content()
                .contains("GoodRound2(p) ==");
        assertThat(files().keySet())
                .map(Path::toString)
                .anyMatch(it -> it.matches(".*\\d-at-the-start-of-Vote-agreement.smt2"))
                .anyMatch(it -> it.contains("-derived-good-round"));
        assumeTrue(hasCvc5() || System.getenv("CI") != null, "cvc5 is not on PATH");
        Matcher scripts = Pattern.compile("(\\d+) SMT scripts").matcher(ran.err());
        assertThat(scripts.find()).isTrue();
        assertThat(ScriptCheck.run(folder.resolve("e"), "cvc5"))
                .isEqualTo(ScriptCheck.confirming(Integer.parseInt(scripts.group(1))));
    }

    @Test
    void the_check_fails_for_a_script_that_is_no_proof_and_for_one_that_is_missing() throws Exception {
        assumeTrue(hasCvc5() || System.getenv("CI") != null, "cvc5 is not on PATH");
        assertThat(Ran.onToy(folder, "verify", "TwoPhaseCommit", "--evidence", "e")
                        .exit())
                .isZero();
        assertThat(ScriptCheck.run(folder.resolve("e"), "cvc5").exit()).isZero();
        Path script = files().keySet().stream()
                .filter(it -> it.toString().endsWith(".smt2"))
                .findFirst()
                .orElseThrow();

        Files.writeString(script, Files.readString(script).replaceAll("(?m)^\\(assert .*$", ""));
        ScriptCheck emptied = ScriptCheck.run(folder.resolve("e"), "cvc5");
        Files.delete(script);

        assertThat(emptied.exit()).isOne();
        assertThat(emptied.output()).startsWith("NOT CONFIRMED: smt/" + script.getFileName() + ": sat\n");
        assertThat(ScriptCheck.run(folder.resolve("e"), "cvc5").exit()).isOne();
    }

    @Test
    void the_bounds_of_a_refuted_algorithm_are_those_of_its_run() throws IOException {
        tutorial("MajorityVote");

        assertThat(quickly("MajorityVote.java").exit()).isOne();

        assertThat(folder.resolve("e/README.md"))
                .content()
                .contains(
                        "REFUTED n=3",
                        "| `MajorityVote.cfg` | all claims in MajorityVote.tla | N = 3, Values = {0, 1} | a violation, unless the run needs an overflow |");
        assertThat(folder.resolve("e/tla/MajorityVote_Agreement.cfg"))
                .content()
                .contains("N = 3")
                .endsWith("}\nINVARIANT Agreement\n");
    }

    @Test
    void a_run_gives_its_phases_values_and_coordinators_to_the_bounds() {
        Protocol<?> protocol =
                Protocol.of(Catalog.find("LastVoting").orElseThrow().type(), Map.of());
        Schedule run = new Schedule(
                protocol.type().getName(),
                Map.of(),
                List.of(-4, 7),
                List.of(Pid.of(1)),
                List.of(),
                Collections.nCopies(25, HeardOfSets.complete(2)));

        Bounds bounds = RunBounds.of(protocol, run);

        assertThat(bounds)
                .isEqualTo(new Bounds(
                        2, Map.of(), new TreeSet<>(List.of(-4L, 7L)), new TreeSet<>(List.of(0L, 1L, 2L)), 7, 1));
        assertThat(RunBounds.usual(protocol, List.of(bounds)).orElseThrow().phases())
                .isEqualTo(7);
    }

    @Test
    void code_that_cannot_be_read_gets_a_readme_that_says_so() throws IOException {
        tutorial("Unreadable");

        Ran ran = quickly("Unreadable.java");

        assertThat(ran.err()).contains("  not exported to TLA+: the algorithm: the verifier cannot read its code\n");
        assertThat(folder.resolve("e/README.md"))
                .content()
                .contains("* Not exported: the algorithm: the verifier cannot read its code");
        assertThat(folder.resolve("e/tla")).doesNotExist();
    }

    @Test
    void earlier_evidence_is_replaced_and_all_other_files_stay() throws IOException {
        quickly("OneThirdRule");
        Path mine = Files.writeString(folder.resolve("e/tla/Larger.cfg"), "mine");
        Path edited = Files.writeString(folder.resolve("e/tla/OneThirdRule.cfg"), "edited");
        Map<Path, String> before = files();

        Ran again = quickly("OneThirdRule");

        assertThat(again.exit()).isEqualTo(3);
        assertThat(again.err()).endsWith("'e/tla/OneThirdRule.cfg" + IN_THE_WAY);
        assertThat(files()).isEqualTo(before);

        assertThat(quickly("TwoPhaseCommit").exit()).isEqualTo(2);

        assertThat(folder.resolve("e/tla/OneThirdRule.tla")).doesNotExist();
        assertThat(folder.resolve("e/tla/TwoPhaseCommit.tla")).exists();
        assertThat(mine).hasContent("mine");
        assertThat(edited).hasContent("edited");
    }

    @Test
    void a_list_of_hashes_that_names_other_files_deletes_none() throws IOException {
        Path mine = Files.writeString(folder.resolve("notes.txt"), "mine");
        Files.writeString(
                Files.createDirectory(folder.resolve("e")).resolve("earshot.sha256"),
                Evidence.hash(Files.readAllBytes(mine)) + "  ../notes.txt\n");

        assertThat(quickly("OneThirdRule").err()).endsWith("'e/earshot.sha256" + IN_THE_WAY);
        assertThat(mine).hasContent("mine");
    }

    @Test
    void evidence_is_of_one_algorithm() {
        Ran ran = Ran.onToy(folder, "verify", "OneThirdRule", "BenOr", "--evidence", "e");

        assertThat(ran.exit()).isEqualTo(3);
        assertThat(ran.err()).contains("--evidence is of one verification; name one algorithm, without --stability");
        assertThat(folder.resolve("e")).doesNotExist();
    }
}
