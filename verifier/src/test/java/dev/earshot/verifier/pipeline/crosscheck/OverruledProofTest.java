package dev.earshot.verifier.pipeline.crosscheck;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.diagnosis.ReportNotes;
import dev.earshot.verifier.pipeline.proof.PlantedProofs;
import dev.earshot.verifier.report.Format;
import dev.earshot.verifier.report.Reports;
import dev.earshot.verifier.store.ProofStore;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A wrong proof that the running code contradicts changes no verdict, and every report says that Earshot has a bug. */
class OverruledProofTest {
    private static final String CLAIM = "planted";
    private static final Options OPTIONS = ToyBudget.options(10);

    /** Its {@code copied} stays 0 in every run, but only because {@code never} does. */
    static final class Echo extends RoundProcess<Integer, Integer> {
        int heard;
        int never;
        int copied;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Listen());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Listen extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(0);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                heard = in.size();
                copied = never;
            }
        }
    }

    private static final Specification<Echo> TRUE_BUT_NOT_INDUCTIVE =
            spec -> spec.invariant(CLAIM, g -> g.forAll(p -> p.copied == 0));

    private static Report verified(Specification<Echo> claims, boolean hasWrongProofs) {
        Protocol<Echo> protocol = Protocol.of(Echo::new, claims);
        ProofStore store = ProofStore.inMemory();
        if (hasWrongProofs) {
            PlantedProofs.store(protocol, CLAIM, OPTIONS, store);
        }
        return new Verifier(OPTIONS, Progress.none(), Reader.create(), store)
                .inferring(false)
                .verify(protocol);
    }

    private static String bugWith(String name) {
        return "Earshot has a bug: it found a proof of \"" + name + "\", but the running code contradicts that proof;"
                + " other proofs may be wrong too, so please report it with the algorithm";
    }

    private static Verdict verdict(Report report) {
        return report.claims().stream()
                .filter(claim -> claim.name().equals(CLAIM))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    @Test
    void every_format_says_that_a_step_has_overruled_a_proof() {
        Report report = verified(TRUE_BUT_NOT_INDUCTIVE, true);

        assertThat(verdict(report)).isInstanceOf(Verdict.NotInductive.class);
        assertThat(ReportNotes.of(report.notes()).bugs()).containsExactly(bugWith("Listen keeps: planted"));
        Reports reports = Reports.of(List.of(report));
        assertThat(Format.values())
                .allSatisfy(format -> assertThat(reports.render(format)).contains("Earshot has a bug"));
        assertThat(List.of(reports.summary(), reports.annotations()))
                .allSatisfy(text -> assertThat(text).contains("Earshot has a bug"));
    }

    @Tag("medium")
    @Test
    void a_false_invariant_that_had_a_proof_is_not_left_out_silently() {
        Report report = verified(
                spec -> {
                    spec.invariant(CLAIM, g -> g.forAll(p -> p.heard == 0));
                    spec.property("never copied", g -> g.forAll(p -> p.copied == 0));
                },
                true);

        assertThat(verdict(report)).isInstanceOf(Verdict.Refuted.class);
        assertThat(ReportNotes.of(report.notes()).bugs()).contains(bugWith(CLAIM));
    }

    @Tag("medium")
    @Test
    void a_counterexample_to_what_had_no_proof_is_no_bug() {
        Report report = verified(TRUE_BUT_NOT_INDUCTIVE, false);

        assertThat(verdict(report)).isInstanceOf(Verdict.NotInductive.class);
        assertThat(report.notes()).noneMatch(note -> note.contains("bug"));
    }
}
