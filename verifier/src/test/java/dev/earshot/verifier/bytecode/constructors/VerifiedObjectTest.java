package dev.earshot.verifier.bytecode.constructors;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.constructors.Variants.Assigned;
import dev.earshot.verifier.bytecode.constructors.Variants.Derived;
import dev.earshot.verifier.bytecode.constructors.Variants.InRound;
import dev.earshot.verifier.bytecode.constructors.Variants.TwoModes;
import dev.earshot.verifier.report.Format;
import dev.earshot.verifier.report.Reports;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.verdict.Premise;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A verdict is about one object, and says which. */
@Tag("medium")
class VerifiedObjectTest {
    /** All verifications of a test share its cache. */
    private final Verifier verifier =
            new Verifier(ToyBudget.options(), Progress.none(), Reader.create(), ProofStore.inMemory());

    private static ClaimReport claim(Report report) {
        return report.claims().stream()
                .filter(claim -> claim.name().equals("only 0"))
                .findFirst()
                .orElseThrow();
    }

    private Verdict verdict(Protocol<?> protocol) {
        return claim(verifier.verify(protocol)).verdict();
    }

    @Test
    void every_format_names_the_constant_of_a_proof_and_of_a_refutation() {
        Report proved = verifier.verify(Protocol.of(TwoModes.class, Map.of()));
        Report refuted = verifier.verify(Protocol.of(() -> new TwoModes(true)));

        assertThat(claim(proved).verdict().strength()).isEqualTo("PROVED for all n with: eager = false");
        assertThat(claim(proved).scope().premises())
                .containsExactly(new Premise(Premise.Kind.CONSTANT, "eager = false"));
        assertThat(proved.notes()).containsAll(UnprovedConstructors.of(TwoModes.class));
        assertThat(claim(refuted).verdict()).isInstanceOf(Verdict.Refuted.class);
        assertThat(refuted.environment().get("classes"))
                .isNotEqualTo(proved.environment().get("classes"));
        for (Format format : Format.values()) {
            assertThat(Reports.of(List.of(proved)).render(format))
                    .as("%s", format)
                    .contains("with: eager = false");
            assertThat(Reports.of(List.of(refuted)).render(format))
                    .as("%s", format)
                    .contains("eager = true");
        }
    }

    @Test
    void a_cached_proof_is_not_used_for_another_round_or_initial_state() {
        Specification<Assigned> calm = spec -> spec.invariant("only 0", g -> g.forAll(p -> !p.eager));

        assertThat(verdict(Protocol.of(InRound::new))).isInstanceOf(Verdict.Proved.class);
        assertThat(verdict(Protocol.of(() -> new InRound(true)))).isInstanceOf(Verdict.Refuted.class);
        assertThat(verdict(Protocol.of(Assigned::new, calm))).isInstanceOf(Verdict.Proved.class);
        assertThat(verdict(Protocol.of(() -> new Assigned().eager(), calm))).isInstanceOf(Verdict.Refuted.class);
    }

    @Test
    void a_proof_for_all_parameters_covers_what_the_constructor_derives_from_them() {
        Protocol<Derived> protocol = Protocol.of(() -> new Derived(1));

        assertThat(verdict(protocol.fixed())).isInstanceOf(Verdict.Proved.class);
        assertThat(verdict(protocol)).isInstanceOf(Verdict.Refuted.class);
    }

    @Test
    void it_does_not_cover_what_a_supplier_adds() {
        Report report = verifier.verify(Protocol.of(() -> {
            Derived process = new Derived(1);
            process.seen.add(7);
            return process;
        }));

        assertThat(report.refusals())
                .singleElement()
                .satisfies(
                        refusal -> assertThat(refusal.text())
                                .contains(
                                        "the process made here has initially seen = [7], which is not what the constructor"
                                                + " computes from the parameters; make it a parameter too, or verify Protocol.fixed()"));
    }

    @Test
    void nothing_is_proved_of_a_supplier_that_starts_some_processes_differently() {
        AtomicInteger made = new AtomicInteger();

        Report report = verifier.verify(
                Protocol.of(() -> made.incrementAndGet() % 2 == 0 ? new Assigned() : new Assigned().eager()));

        assertThat(report.refusals())
                .singleElement()
                .satisfies(refusal -> assertThat(refusal.text())
                        .contains("field eager starts with a different value in each process;"
                                + " pass what differs to init as the input"));
    }
}
