package dev.earshot.verifier.report;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.store.KeptText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportStoreTest {
    private static final Options OPTIONS = ToyBudget.options(1);

    private static Report report;

    @TempDir
    Path folder;

    private ReportStore store() {
        return ReportStore.in(folder);
    }

    @BeforeAll
    static void verify() {
        report = new Verifier(OPTIONS, Progress.none(), Reader.create())
                .verify(Protocol.of(Counting.class, Map.of("enough", 2)));
    }

    private Optional<Report> found(int enough) {
        return store().find(Counting.class, Map.of("enough", enough), OPTIONS, Set.of());
    }

    private List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }

    @Test
    void a_report_is_found_again_with_its_run_and_says_that_it_is_an_old_one() {
        Report first = report;
        assertThat(found(2)).isEmpty();

        store().keep(Counting.class, Map.of("enough", 2), OPTIONS, Set.of(), first);
        Report again = found(2).orElseThrow();

        assertThat(again.exitCode()).isZero();
        assertThat(again.claims())
                .extracting(Report.ClaimReport::verdict)
                .containsExactlyElementsOf(
                        first.claims().stream().map(Report.ClaimReport::verdict).toList());
        assertThat(again.claims().stream().flatMap(claim -> claim.obligations().stream()))
                .isNotEmpty()
                .allMatch(ObligationReport::cached);
        assertThat(again.notes())
                .startsWith(first.notes().toArray(String[]::new))
                .endsWith(
                        "all of this is from an earlier verification: neither the algorithm nor Earshot has changed since");
        assertThat(again)
                .usingRecursiveComparison()
                .ignoringFields("claims", "notes", "time")
                .isEqualTo(first);
    }

    @Test
    void another_question_is_another_report() {
        store().keep(Counting.class, Map.of("enough", 2), OPTIONS, Set.of(), report);

        assertThat(found(2)).isPresent();
        assertThat(found(1)).isEmpty();
        assertThat(store().find(Counting.class, Map.of("enough", 2), OPTIONS.validating(2), Set.of()))
                .isEmpty();
        assertThat(store().find(Counting.class, Map.of("enough", 2), OPTIONS, Set.of("who was heard stays so")))
                .isEmpty();
        assertThat(store().find(RoundProcess.class, Map.of("enough", 2), OPTIONS, Set.of()))
                .isEmpty();
    }

    @Test
    void only_a_good_report_is_kept() throws IOException {
        Report quick = new Verifier(OPTIONS.quickly(), Progress.none(), Reader.create())
                .verify(Protocol.of(Counting.class, Map.of("enough", 2)));

        store().keep(Counting.class, Map.of("enough", 2), OPTIONS, Set.of(), quick);

        assertThat(quick.exitCode()).isEqualTo(2);
        assertThat(files()).isEmpty();
    }

    @Test
    void a_report_that_is_damaged_or_whose_run_goes_otherwise_counts_as_missing() throws IOException {
        store().keep(Counting.class, Map.of("enough", 2), OPTIONS, Set.of(), report);
        Path file = files().get(0);
        String text = KeptText.read(file).orElseThrow();

        Files.writeString(file, Files.readString(file).replace("reached", "proved"));
        assertThat(found(2)).isEmpty();
        KeptText.keep(file, text.replace("\\\",true", "\\\",false"));
        assertThat(KeptText.read(file)).isPresent().isNotEqualTo(Optional.of(text));
        assertThat(found(2)).isEmpty();
        KeptText.keep(file, text);
        assertThat(found(2)).isPresent();
    }
}
