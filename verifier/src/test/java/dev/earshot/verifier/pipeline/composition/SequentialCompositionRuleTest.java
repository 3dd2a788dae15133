package dev.earshot.verifier.pipeline.composition;

import static dev.earshot.verifier.pipeline.composition.ReportOutcomes.assertCaught;
import static dev.earshot.verifier.pipeline.composition.ReportOutcomes.assertProvedFromBothParts;
import static dev.earshot.verifier.pipeline.composition.ReportOutcomes.claims;
import static dev.earshot.verifier.pipeline.composition.ReportOutcomes.text;
import static dev.earshot.verifier.pipeline.composition.ReportOutcomes.verified;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Spec;
import dev.earshot.specs.engine.parts.SequenceSide;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.sequence.Sequence;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.store.ProofStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each side condition of the rule, with a sequence whose claims would be proved wrongly without it. */
class SequentialCompositionRuleTest {
    @Tag("heavy")
    @Test
    void safety_and_termination_follow_from_the_parts() {
        assertProvedFromBothParts(verified(Protocol.of(() -> new Toys.Bits(1, 0))));
    }

    @Tag("medium")
    @Test
    void a_missing_output_is_shown_by_a_run() {
        Trace run = assertCaught(verified(Protocol.of(() -> new Toys.Bits(1, 1))), "every operation is defined");

        assertThat(run.violation().orElseThrow().toString()).contains("Bit has no output at the handover");
    }

    @Tag("medium")
    @Test
    void an_input_that_the_second_part_excludes_is_shown_by_a_run() {
        assertCaught(verified(Protocol.of(() -> new Toys.Bits(2, 0))), "Binary starts as given: bits");
    }

    @Tag("medium")
    @Test
    void an_output_with_null_is_shown_by_a_run() {
        assertCaught(verified(Protocol.of(Toys.Nulls::new)), "every operation is defined");
    }

    @Tag("heavy")
    @Test
    void the_output_at_the_handover_counts_and_no_earlier_one() {
        assertProvedFromBothParts(verified(Protocol.of(Toys.Latched::new)));
    }

    @Tag("heavy")
    @Test
    void the_second_part_counts_its_rounds_from_0() {
        assertProvedFromBothParts(verified(Protocol.of(Toys.Clocked::new)));
    }

    @Tag("heavy")
    @Test
    void a_sequence_is_a_part_on_either_side() {
        assertProvedFromBothParts(verified(Protocol.of(Toys.Nested::new)));
    }

    @Tag("heavy")
    @Test
    void parts_keep_collections() {
        assertProvedFromBothParts(verified(Protocol.of(Toys.Sets::new)));
    }

    @Tag("medium")
    @Test
    void parameters_are_passed_on_for_all_their_values() {
        Report report = verified(Protocol.of(() -> new Toys.Passed(2)));

        assertProvedFromBothParts(report);
        assertThat(report.notes()).anyMatch(note -> note.contains("those of each part between -2^24 and 2^24"));
    }

    @Tag("medium")
    @Test
    void a_false_claim_of_a_part_is_not_used() {
        assertCaught(verified(Protocol.of(Toys.Boasting::new)), "Boaster: agreement");
    }

    @Tag("medium")
    @Test
    void a_crash_before_the_handover_breaks_the_start_of_the_second_part() {
        assertCaught(verified(Protocol.of(Toys.LateStart::new)), "Fresh: all start alive");
        assertProvedFromBothParts(verified(Protocol.of(Toys.CleanStart::new)));
    }

    @Tag("medium")
    @Test
    void what_the_first_part_says_of_the_living_does_not_last() {
        assertCaught(verified(Protocol.of(Toys.StaleCensus::new)), "Census: all are alive if all were heard");
    }

    @Tag("heavy")
    @Test
    void a_goal_beyond_that_of_the_second_part_is_refuted() {
        Report report = verified(Protocol.of(
                () -> new Toys.Bits(1, 0),
                (Spec<Toys.Bits> spec) -> Sequence.termination(
                        spec, "all decide 0", g -> g.forAll(p -> p.second().decided(0)))));

        assertThat(claims(report, Verdict.Refuted.class)).as(text(report)).containsExactly("all decide 0");
    }

    @Tag("medium")
    @Test
    void a_proof_is_not_used_without_its_assumption() {
        Protocol<Toys.Agreed> whole = Protocol.of(Toys.Agreed::new);

        assertCaught(
                verified(whole.withClaims(spec -> spec.include(whole.spec(), name -> !name.equals("Least: complete")))),
                "Least: agreement");
    }

    @Test
    void a_proof_is_not_used_for_other_messages_values_or_states() {
        assertThat(obstacle(Protocol.of(Toys.Tampered::new)))
                .hasValue("the part is not what its constructor makes of its parameters");
        assertThat(obstacle(Protocol.of(Toys.Agreed::new))).isEmpty();
        assertThat(obstacle(Protocol.of(
                        Toys.Agreed::new, (Spec<Toys.Agreed> spec) -> spec.assume(ValueFaults.atMostAltered(p -> 1)))))
                .hasValue("only the sequence lets messages be altered");
        assertThat(obstacle(Protocol.of(Toys.Odds::new)).orElseThrow())
                .startsWith("it takes values to be immutable, and compared by content");
    }

    private static Optional<String> obstacle(Protocol<?> whole) {
        return new SequentialCompositionRule<>(whole, Reader.create().read(whole), SequenceSide.FIRST).obstacle();
    }

    @Test
    void what_a_proof_of_the_parts_would_not_cover_is_refused() {
        assertThat(obstacle(Protocol.of(() -> new Toys.Smuggled(1))))
                .hasValue("it would cover only one value of the arguments without @Parameter");
        assertThat(Reader.create()
                        .read(Protocol.of(() -> new Toys.Chosen(1)))
                        .refusals()
                        .toString())
                .contains("the first part depends on a parameter that is not its own");
        assertThat(Reader.create()
                        .read(Protocol.of(() -> new Toys.Stretched(1)))
                        .refusals()
                        .toString())
                .contains("the number of phases depends on a parameter");
        assertThat(Reader.create()
                        .read(Protocol.of(() -> new Toys.Tossing()))
                        .refusals()
                        .toString())
                .contains("init of Tosser tosses a coin");
        assertThatThrownBy(() -> Protocol.of(Toys.Mistyped::new))
                .hasMessage("in Mistyped, the output of Hollow is " + Toys.Box.class.getName()
                        + " and the input of Least is java.lang.Integer; they must be the same type");
        assertThatThrownBy(() -> new Toys.Stretched(0))
                .hasMessage("a sequence runs Least for 0 phases; give it at least 1 phase, and at most 4096 rounds");
    }

    @Tag("heavy")
    @Test
    void a_parameter_moves_the_handover_and_is_proved_for_one_value() {
        Protocol<?> longer = Protocol.of(() -> new Toys.Stretched(1)).withParameters(Map.of("f", 2));

        assertThat(longer.spec().assumptions().get(0).rounds()).containsExactly(true, true, false);
        assertProvedFromBothParts(verified(longer.fixed()));
    }

    @Tag("medium")
    @Test
    void another_first_part_does_not_prove_the_second_again(@TempDir Path folder) {
        Verifier verifier = new Verifier(ToyBudget.options(), Progress.none(), Reader.create(), ProofStore.in(folder));
        verifier.verify(Protocol.of(() -> new Toys.Bits(1, 0)));

        Report report = verifier.verify(Protocol.of(() -> new Toys.Bits(0, 0)));

        assertProvedFromBothParts(report);
        assertThat(report.notes())
                .anyMatch(note -> note.matches(".* Binary on its own: (\\d+) obligations, \\1 from the cache"));
    }

    @Tag("heavy")
    @Test
    void nor_does_an_opening_of_the_second_part_start_with_all_alive() {
        assertCaught(verified(Protocol.of(Toys.LateOpening::new)), "FreshOpener: all start alive");
    }

    @Tag("heavy")
    @Test
    void the_parts_do_not_vouch_for_the_constructor_of_their_sequence() {
        Report report = verified(Protocol.of(() -> new Toys.Overflowing(1)));

        assertThat(claims(report, Verdict.Proved.class)).as(text(report)).isEmpty();
        assertThat(ReportOutcomes.reused(report)).isEqualTo(2);
    }

    @Test
    void collections_of_the_second_part_equal_their_copies_from_the_start() {
        Protocol<Toys.Sets> protocol = Protocol.of(Toys.Sets::new);
        Lockstep<Toys.Sets> run = Lockstep.start(protocol, List.of(1, 2));

        for (int round = 0; round < 2; round++) {
            assertThat(protocol.fields().firstDifference(run.now().at(Pid.of(0)), run.values()[0]))
                    .isEmpty();
            run.step(HeardOfSets.complete(2));
        }

        assertThat(run.now().at(Pid.of(0)).second().all).containsExactlyInAnyOrder(1, 2, 7);
    }
}
