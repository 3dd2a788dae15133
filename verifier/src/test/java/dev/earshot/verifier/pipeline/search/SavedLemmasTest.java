package dev.earshot.verifier.pipeline.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.junit.Earshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lemma file saves inference, and cannot prove what is false or lose what is proved without it. */
class SavedLemmasTest {
    private static final Specification<Fuse> USUAL = new Fuse.Claims();
    private static final String DISARMED = "always (forall (?p PID) (not (armed ?p)))";
    private static final String CALM = DISARMED + "\nalways property \"never fired\"";

    @TempDir
    Path folder;

    private final List<String> events = new ArrayList<>();

    private final Progress progress = new Progress() {
        @Override
        public void at(int done, int total, String task) {}

        @Override
        public void closed(List<String> claims, List<String> statements, String lemmaFile) {
            events.addAll(claims);
        }

        @Override
        public void searched() {
            events.add("searched");
        }
    };

    private Path file() {
        return folder.resolve(Fuse.class.getName() + ".lemmas");
    }

    private void write(String lemmas) throws IOException {
        Files.writeString(file(), "earshot-lemmas 1\n" + lemmas + "\n");
    }

    private Report verified(Specification<Fuse> claims, boolean saves) {
        events.clear();
        return new Verifier(ToyBudget.options(5), progress, Reader.create())
                .withLemmas(folder, saves)
                .verify(Protocol.of(Fuse::new, claims));
    }

    @Test
    void saved_lemmas_prove_an_edit_without_a_search_and_get_the_same_names_and_java() throws IOException {
        Report first = verified(USUAL, true);
        assertThat(events).containsExactly("never fired", "searched");
        String saved = Files.readString(file());

        Report edited = verified(
                spec -> {
                    USUAL.specify(spec);
                    spec.property("added", g -> g.none(p -> p.armed && p.age > 0));
                },
                true);

        assertThat(edited.exitCode()).isZero();
        assertThat(events).isEmpty();
        assertThat(edited.inferred()).isNotEmpty().isEqualTo(first.inferred());
        assertThat(file()).hasContent(saved);
    }

    @Test
    @Tag("medium")
    void an_edited_file_is_copied_before_it_is_replaced() throws IOException {
        verified(USUAL, true);
        String saved = Files.readString(file());
        String edited = saved + "; took me a week\n";
        Files.writeString(file(), edited);

        Report report = verified(USUAL, true);

        Path copy = folder.resolve(file().getFileName() + ".edited");
        assertThat(copy).hasContent(edited);
        assertThat(file()).hasContent(saved);
        assertThat(report.notes())
                .anyMatch(note -> note.endsWith("; the earlier file is kept as " + copy.getFileName()));
    }

    @Test
    @Tag("medium")
    void the_search_goes_on_from_what_is_left_of_a_stale_file_which_is_not_rewritten() throws IOException {
        write(DISARMED
                + "\nalways (forall (?p PID) (gone ?p))\nalways false\nalways (forall (?p PID) (< (age ?p) 900))");
        String stale = Files.readString(file());

        Report report = verified(USUAL, false);

        assertThat(report.exitCode()).isZero();
        assertThat(events).containsExactly("never fired", "searched");
        assertThat(report.inferred()).noneMatch(it -> it.contains("900"));
        assertThat(report.notes())
                .contains(
                        "the lemma file " + file().getFileName()
                                + " is not used in full (line 3: there is no symbol gone); renew it with earshot verify --save-lemmas");
        assertThat(file()).hasContent(stale);
    }

    @Test
    @Tag("medium")
    void lemmas_that_only_long_runs_break_prove_no_false_claim_and_an_open_claim_loses_no_lemma() throws IOException {
        write(CALM + "\nalways property \"young\"\nalways (forall (?p PID) (< (age ?p) 800))");
        String before = Files.readString(file());

        Report report = verified(
                spec -> {
                    USUAL.specify(spec);
                    spec.property("young", g -> g.forAll(p -> p.age < 900));
                },
                true);

        assertThat(report.claims())
                .filteredOn(it -> !it.verdict().isGood())
                .map(ClaimReport::name)
                .containsExactly("young");
        assertThat(events).startsWith("never fired").doesNotContain("young");
        assertThat(file()).hasContent(before);
    }

    @Test
    @Tag("medium")
    void a_false_step_proves_no_termination() throws IOException {
        write("step \"ends\" 1 (forall (?p PID) (armed ?p))\nstep \"ends\" 2 true");

        assertThat(verified(spec -> spec.termination("ends").then().then("fired", g -> g.forAll(p -> p.fired)), false)
                        .exitCode())
                .isEqualTo(1);
    }

    @Test
    @Tag("heavy")
    void formulas_that_no_search_gives_and_unreadable_files_cost_no_proof() throws IOException {
        for (String odd : List.of(
                "(forall (?k INT) (exists (?m INT) (< ?k ?m)))",
                "(exists (?k INT) (= ?k (+ phase 77)))",
                "(exists (?k INT) (forall (?m INT) (<= ?m ?k)))",
                "(forall (?b BOOL ?p PID) (or ?b (not (armed0 ?p))))",
                "(forall (?p PID) (< (* 9223372036854775807 (age ?p)) (+ n 9223372036854775806)))",
                "(not (armed (coord -5)))",
                "(forall (?p PID ?q PID) (or (= ?p ?q) (not (= (\"#\" ?p) (\"#\" ?q)))))",
                "(forall (?p PID) (alive ?p))",
                "true")) {
            write(CALM + "\nalways " + odd);
            assertThat(verified(USUAL, false).exitCode()).as(odd).isZero();
        }
        Files.write(file(), new byte[300_000]);
        assertThat(verified(USUAL, false).notes()).anyMatch(it -> it.contains("at most 256 KiB"));
    }

    @Test
    @Tag("heavy")
    void junit_takes_the_lemmas_and_the_store_from_system_properties() throws IOException {
        write(CALM + "\nalways (forall (?p PID) (< (age ?p) 1234))");
        System.setProperty("earshot.lemmas", folder.toString());
        System.setProperty("earshot.cache", folder.resolve("cache").toString());
        try {
            assertThat(Earshot.verify(Fuse.class).assertProved().report().inferred())
                    .anyMatch(it -> it.contains("123"));
            assertThat(Earshot.verify(Fuse.class).report().claims())
                    .flatMap(ClaimReport::obligations)
                    .allMatch(ObligationReport::cached);
        } finally {
            System.clearProperty("earshot.lemmas");
            System.clearProperty("earshot.cache");
        }
    }
}
