package dev.earshot.cli.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.reduction.Choice;
import dev.earshot.verifier.reduction.Flattening;
import dev.earshot.verifier.reduction.Splitting;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class FrozenProgramsTest {
    @TempDir
    Path folder;

    @Tag("medium")
    @ParameterizedTest
    @EnumSource(to = "THIRD")
    void a_program_on_the_library_compiles_and_returns_what_it_did(FrozenRelease release) throws Exception {
        assertReturnsWhatItDid(release, release.compiled());
    }

    @ParameterizedTest
    @EnumSource(from = "SECOND", to = "THIRD")
    void class_files_run_without_being_compiled_again(FrozenRelease release) throws Exception {
        assertReturnsWhatItDid(release, release.file("classes.jar"));
    }

    @Tag("slow")
    @Test
    void class_files_with_a_lemma_and_guided_proofs_are_proved() throws Exception {
        try (URLClassLoader loader = FrozenRelease.loader(FrozenRelease.THIRD.file("classes.jar"))) {
            assertThat(loader.loadClass("library.Calls").getMethod("verify").invoke(null))
                    .isEqualTo(Files.readAllLines(FrozenRelease.THIRD.file("sources/library/verify.txt")));
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"FOURTH, Advised", "FIFTH, Tiers"})
    void a_program_that_picks_its_tiers_returns_what_it_did(FrozenRelease release, String name) throws Exception {
        assertBothReturnWhatTheyDid(release, name);
    }

    @Tag("medium")
    @Test
    void a_program_on_sequences_synchronisers_and_policies_returns_what_it_did() throws Exception {
        assertBothReturnWhatTheyDid(FrozenRelease.SIXTH, "Pacing");
    }

    @Tag("slow")
    @Test
    void a_program_that_infers_invariants_returns_what_it_did() throws Exception {
        assertBothReturnWhatTheyDid(FrozenRelease.SIXTH, "Inferring");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"library.Balloted", "sequences.Auction"})
    void class_files_with_ballots_inferred_good_rounds_or_parts_are_proved(String protocol) {
        CommandResult ran = CommandResult.in(
                folder, "verify", protocol, "--cases", 10, "--classpath", FrozenRelease.SIXTH.file("classes.jar"));

        assertThat(ran.exit()).as(ran.out() + ran.err()).isZero();
    }

    @Tag("medium")
    @Test
    void actors_resume_from_the_journals_that_they_left() throws Exception {
        for (Path classes : List.of(FrozenRelease.SIXTH.file("classes.jar"), FrozenRelease.SIXTH.compiled())) {
            Path journals =
                    FrozenRelease.SIXTH.unpack("journals.zip", "actors", Files.createTempDirectory(folder, "run"));

            assertThat(FrozenRelease.run(classes, "Actors", journals))
                    .isEqualTo(FrozenRelease.SIXTH.returned("Actors"));
        }
    }

    @Tag("medium")
    @Test
    void a_program_that_backs_up_restores_and_recovers_a_log_returns_what_it_did() throws Exception {
        for (Path classes : List.of(FrozenRelease.SIXTH.file("classes.jar"), FrozenRelease.SIXTH.compiled())) {
            assertThat(FrozenRelease.run(classes, "Operator", Files.createTempDirectory(folder, "run")))
                    .isEqualTo(FrozenRelease.SIXTH.returned("Operator"));
        }
    }

    @Tag("medium")
    @Test
    void a_program_on_the_elastic_and_the_default_timeouts_returns_what_it_did() throws Exception {
        assertBothReturnWhatTheyDid(FrozenRelease.SEVENTH, "Stretching");
    }

    @Tag("medium")
    @Test
    void actors_that_share_proposals_stream_what_they_missed_or_name_the_gap() throws Exception {
        for (Path classes : List.of(FrozenRelease.SEVENTH.file("classes.jar"), FrozenRelease.SEVENTH.compiled())) {
            Path journals =
                    FrozenRelease.SEVENTH.unpack("journals.zip", "shared", Files.createTempDirectory(folder, "run"));

            assertThat(FrozenRelease.run(classes, "Streaming", journals))
                    .isEqualTo(FrozenRelease.SEVENTH.returned("Streaming"));
        }
    }

    @Tag("slow")
    @Test
    void a_program_that_tests_all_algorithms_beside_it_returns_what_it_did() throws Exception {
        assertBothReturnWhatTheyDid(FrozenRelease.SEVENTH, "Proving");
    }

    @Tag("slow")
    @Test
    void a_program_that_reads_and_saves_lemmas_returns_what_it_did() throws Exception {
        for (Path classes : List.of(FrozenRelease.SEVENTH.file("classes.jar"), FrozenRelease.SEVENTH.compiled())) {
            Path lemmas = FrozenRelease.SEVENTH.copy("lemmas", Files.createTempDirectory(folder, "run"));

            assertThat(FrozenRelease.run(classes, "Keeping", lemmas))
                    .isEqualTo(FrozenRelease.SEVENTH.returned("Keeping"));
        }
    }

    @Tag("medium")
    @Test
    void a_program_that_reads_decisions_and_selects_rules_returns_what_it_did() throws Exception {
        for (Path classes : List.of(FrozenRelease.EIGHTH.file("classes.jar"), FrozenRelease.EIGHTH.compiled())) {
            assertThat(FrozenRelease.run(classes, "Reading", Files.createTempDirectory(folder, "run")))
                    .isEqualTo(FrozenRelease.EIGHTH.returned("Reading"));
        }
    }

    @Tag("slow")
    @Test
    void a_program_that_allows_telling_and_excepts_a_constructor_returns_what_it_did() throws Exception {
        assertBothReturnWhatTheyDid(FrozenRelease.EIGHTH, "Covering");
    }

    @Tag("medium")
    @Test
    void a_program_that_scripts_runs_and_single_rounds_returns_what_it_did() throws Exception {
        assertBothReturnWhatTheyDid(FrozenRelease.NINTH, "Scripting");
    }

    /** Both the frozen class files and the sources, compiled again. */
    private static void assertBothReturnWhatTheyDid(FrozenRelease release, String name) throws Exception {
        for (Path classes : List.of(release.file("classes.jar"), release.compiled())) {
            try (URLClassLoader loader = FrozenRelease.loader(classes)) {
                Callable<?> program = (Callable<?>)
                        loader.loadClass("library." + name).getConstructor().newInstance();

                assertThat(program.call()).isEqualTo(release.returned(name));
            }
        }
    }

    private static void assertReturnsWhatItDid(FrozenRelease release, Path classes) throws Exception {
        try (URLClassLoader loader = FrozenRelease.loader(classes)) {
            Callable<?> program = (Callable<?>)
                    loader.loadClass("library.Calls").getConstructor().newInstance();

            assertThat(program.call()).isEqualTo(Files.readAllLines(release.file("sources/library/Calls.txt")));
        }
    }

    @Tag("medium")
    @ParameterizedTest
    @EnumSource(to = "THIRD")
    void a_compiled_timeout_policy_runs_in_an_experiment(FrozenRelease release) {
        CommandResult ran = CommandResult.in(
                folder,
                "experiment",
                release.file("experiment.yaml"),
                "--set",
                "timeout=class:tutorial.ByPhase",
                "--classpath",
                release.file("classes.jar"));

        assertThat(ran.out()).contains("RESULT runs=6 settings=1 instances=6 decided=6 ");
        assertThat(ran.exit()).isZero();
    }

    @Tag("medium")
    @Test
    void an_invariant_after_a_round_keeps_its_round_and_the_line_of_its_author() throws Exception {
        List<String> source = Files.readAllLines(FrozenRelease.FIRST.file("sources/copied/BenOr.java"));
        try (URLClassLoader loader = FrozenRelease.loader(FrozenRelease.FIRST.compiled())) {
            var claim = Protocol.of(loader.loadClass("copied.BenOr"), Map.of()).spec().claims().stream()
                    .filter(it -> it.name().equals("a phase starts without votes"))
                    .findFirst()
                    .orElseThrow();

            assertThat(claim.after()).extracting(Class::getSimpleName).containsExactly("Decide");
            assertThat(claim.where().getFileName()).isEqualTo("BenOr.java");
            assertThat(source.get(claim.where().getLineNumber() - 1)).contains("invariantAfter", claim.name());
        }
    }

    @Tag("medium")
    @Test
    void a_broken_protocol_with_claims_on_fields_is_refuted() throws Exception {
        CommandResult ran = CommandResult.in(
                folder,
                "verify",
                "tutorial.MajorityVote",
                "--quick",
                "--cases",
                20,
                "--classpath",
                FrozenRelease.FIRST.compiled());

        assertThat(ran.out()).contains("REFUTED  MajorityVote.agreement", "REFUTED  MajorityVote.irrevocability");
        assertThat(ran.exit()).isEqualTo(1);
    }

    @Tag("medium")
    @Test
    void the_witness_for_a_vote_of_type_integer_is_looked_for_among_votes_before_the_phase() throws Exception {
        try (URLClassLoader loader = FrozenRelease.loader(FrozenRelease.FIRST.compiled())) {
            Protocol<?> protocol = Protocol.of(loader.loadClass("tutorial.TwoThirdsVote"), Map.of());
            Sequent kept = Obligations.of(
                            Reader.create().read(protocol).orElseThrow().model())
                    .stream()
                    .filter(it -> it.name().equals("Vote keeps: a decision has two thirds behind it"))
                    .findFirst()
                    .orElseThrow()
                    .alternatives()
                    .get(0);

            Choice first =
                    (Choice) Splitting.tasks(new Flattening(kept).plain()).get(0);

            assertThat(first.alternatives())
                    .extracting(Choice.Alternative::name)
                    .startsWith("with t = mostOften(p!1)")
                    .endsWith("with t = phase", "any witness");
        }
    }

    @Tag("medium")
    @Test
    void the_altered_vote_on_integers_is_refuted_where_it_was_and_otherwise_not_refuted() throws Exception {
        CommandResult broken = alteredVote(4, 1, 0);
        CommandResult sound = alteredVote(3, 0, 0);

        assertThat(broken.out()).contains("REFUTED  AlteredVote.agreement   n=2, 1 round");
        assertThat(broken.exit()).isEqualTo(1);
        assertThat(sound.out()).contains("not refuted agreement", "only a few altered values were tried");
        assertThat(sound.exit()).isEqualTo(2);
    }

    private CommandResult alteredVote(int n, int altered, int tolerated) throws Exception {
        return CommandResult.in(
                folder,
                "explore",
                "tutorial.AlteredVote",
                "--n",
                n,
                "-P",
                "altered=" + altered,
                "-P",
                "tolerated=" + tolerated,
                "--claim",
                "agreement",
                "--classpath",
                FrozenRelease.SECOND.compiled());
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "tutorial.TwoThirdsVote",
                "copied.OneThirdRule",
                "copied.Ate",
                "copied.UniformVoting",
                "copied.LastVoting",
                "copied.ShortLastVoting",
                "copied.BenOr",
                "copied.FloodMin",
                "copied.TwoPhaseCommit"
            })
    void what_the_first_release_proved_is_proved(String protocol) throws Exception {
        CommandResult ran = CommandResult.in(folder, "verify", protocol, "--classpath", FrozenRelease.FIRST.compiled());

        assertThat(ran.exit()).as(ran.out() + ran.err()).isZero();
    }
}
