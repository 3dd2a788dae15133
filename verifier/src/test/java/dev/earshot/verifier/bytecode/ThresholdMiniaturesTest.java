package dev.earshot.verifier.bytecode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.classes.ReadingTrace;
import dev.earshot.verifier.bytecode.classes.ReadingTrace.Outcome;
import dev.earshot.verifier.bytecode.guards.MiniatureProtocol;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.validation.Validator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Code behind a threshold is validated however the threshold is written, or else the report says that it is not. */
class ThresholdMiniaturesTest {
    private static Protocol<?> protocol(String name) {
        if (name.equals("OfArgument")) {
            return Protocol.of(() -> new Thresholds.OfArgument(true, 400));
        }
        Class<?> type = List.of(Thresholds.class.getDeclaredClasses()).stream()
                .filter(each -> each.getSimpleName().equals(name))
                .findFirst()
                .orElseThrow();
        return Protocol.of(type, type == Thresholds.OfParameter.class ? Map.of("k", 1) : Map.of());
    }

    private static ReadingTrace trace(Protocol<?> protocol) {
        return Reader.create().read(protocol).trace();
    }

    private static Report verified(String name) {
        return ToyBudget.verifier().verify(protocol(name));
    }

    private static List<String> onUnreached(Report report) {
        return report.details().notes().forAuthors().stream()
                .filter(note -> note.contains("validated"))
                .toList();
    }

    private static void assertCaught(String name, String copy) {
        assertThatThrownBy(() -> PlantedMisreading.maxAsMin(() -> verified(name)))
                .hasMessageContaining(copy)
                .hasMessageContaining("differs from what the code does");
    }

    private static void assertProvedWithoutNote(String name) {
        Report report = verified(name);

        assertThat(report.exitCode()).isZero();
        assertThat(onUnreached(report)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Initialised | 2 for 400
            OfHelper    | 2 for 1222
            Wide        | 2 for 6110000000
            OfArgument  | 2 for 400
            OfEnum      | 2 for 900
            OfArray     | 2 for 900
            Shifted     | 2 for 1024
            Product     | 2 for 25, 2 for 125, 2 for 625
            SparseKeys  | 2 for 400, 2 for 900
            """)
    void a_number_is_scaled_wherever_it_was_computed(String name, String numbers) {
        Protocol<?> protocol = protocol(name);

        MiniatureProtocol copy =
                MiniatureProtocol.scaled(protocol, trace(protocol)).get(0);

        assertThat(copy).hasToString("a copy of the code with " + numbers);
        assertThat(copy.load()).isPresent();
    }

    @Test
    void probes_see_a_forced_branch_taken_and_the_usual_one_no_longer() {
        Protocol<?> protocol = protocol("Initialised");
        ReadingTrace trace = trace(protocol);
        Outcome small = trace.outcomes().get(0);
        Outcome large = trace.outcomes().get(1);
        MiniatureProtocol unchanged = MiniatureProtocol.unchanged(protocol, trace);

        assertThat(reached(unchanged, List.of(small, large))).containsExactly(small);
        assertThat(reached(unchanged.forcing(large, small.way()).orElseThrow(), List.of(small, large)))
                .containsExactly(large);
    }

    @Test
    void an_assertion_has_no_branch_to_force() {
        assertThat(trace(protocol("Asserting")).outcomes())
                .hasSize(2)
                .extracting(Outcome::where)
                .containsOnly(trace(protocol("Asserting")).outcomes().get(0).where());
    }

    private static List<Outcome> reached(MiniatureProtocol miniature, List<Outcome> outcomes) {
        MiniatureProtocol.Loaded copy = miniature.load().orElseThrow();
        Reading reading = Reader.create().read(copy.protocol());
        Validator.validate(copy.protocol(), reading.read().orElseThrow(), 1, 5);
        return outcomes.stream().filter(it -> copy.probes().reached(it) > 0).toList();
    }

    @Tag("medium")
    @ParameterizedTest
    @CsvSource(textBlock = """
            InTest,     with 2 for 1222
            InSelector, with 2 for 400
            Product,    with 2 for 25
            OfArgument, with 2 for 400
            Quotient,   that forces a branch at Thresholds.java:
            """)
    void a_misreading_behind_a_computed_threshold_is_caught(String name, String copy) {
        assertCaught(name, "in a copy of the code " + copy);
    }

    @Tag("heavy")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Initialised",
                "OfHelper",
                "Wide",
                "OfEnum",
                "OfArray",
                "OfSet",
                "SparseKeys",
                "DenseKeys",
                "Shifted",
                "Multiple",
                "InLoop",
                "InClaim",
                "Indexed",
                "OfParameter",
                "Endless"
            })
    void so_is_one_behind_each_other_kind_and_the_right_reading_is_proved(String name) {
        assertCaught(name, "in a copy of the code ");
        assertProvedWithoutNote(name);
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"DenseKeys", "Weekly", "Endless"})
    void colliding_keys_tables_of_enums_lengths_of_arrays_and_endless_copies_spoil_no_proof(String name) {
        assertProvedWithoutNote(name);
    }

    @Tag("medium")
    @Test
    void a_branch_that_is_shown_to_be_dead_is_not_told_as_unreached() {
        assertProvedWithoutNote("Dead");
    }

    @Tag("medium")
    @ParameterizedTest
    @ValueSource(strings = {"Shared", "Filtered"})
    void a_branch_that_nothing_reaches_is_told_with_its_line_also_from_the_store(String name) {
        Protocol<?> protocol = protocol(name);
        Verifier verifier = new Verifier(ToyBudget.options(), Progress.none(), Reader.create(), ProofStore.inMemory());
        String note = "no cross-check has reached a branch at "
                + trace(protocol).outcomes().get(0).where()
                + ", so the proofs rest on a translation of that code that was not validated";

        Report cold = verifier.verify(protocol);
        Report warm = verifier.verify(protocol);

        assertThat(cold.exitCode()).isZero();
        assertThat(onUnreached(cold)).containsExactly(note);
        assertThat(onUnreached(warm)).containsExactly(note);
    }
}
