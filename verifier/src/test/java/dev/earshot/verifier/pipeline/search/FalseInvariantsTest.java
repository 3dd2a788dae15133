package dev.earshot.verifier.pipeline.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.pipeline.search.ProofStagesTest.Crowd;
import dev.earshot.verifier.pipeline.search.ProofStagesTest.Twins;
import dev.earshot.verifier.report.Reports;
import dev.earshot.verifier.store.ProofStore;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("medium")
class FalseInvariantsTest {
    private static final Protocol<Twins> STALE = Protocol.of(Twins::new, spec -> {
        spec.invariant("nothing is counted", g -> g.forAll(p -> p.left == 0 && p.right == 0));
        spec.property("never differed", g -> g.none(p -> p.differed));
    });

    private final Verifier verifier =
            new Verifier(ToyBudget.options(), Progress.none(), Reader.create(), ProofStore.inMemory()).inferring(true);

    private static Verdict verdict(Report report, String claim) {
        return report.claims().stream()
                .filter(it -> it.name().equals(claim))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    private static String closingLine(Report report) {
        return Reports.of(List.of(report)).failures();
    }

    private Report besideSilence(Specification<Crowd> more) {
        return verifier.verify(Protocol.of(Crowd::new, spec -> {
            spec.invariant("nobody is heard", g -> g.forAll(p -> p.heard == 0));
            more.specify(spec);
        }));
    }

    @Test
    void the_goals_are_proved_without_a_false_invariant_with_an_empty_and_a_full_cache() {
        for (Report report : List.of(verifier.verify(STALE), verifier.verify(STALE))) {
            assertThat(report.exitCode()).isEqualTo(1);
            assertThat(verdict(report, "nothing is counted")).isInstanceOf(Verdict.Refuted.class);
            assertThat(verdict(report, "never differed")).isInstanceOf(Verdict.Proved.class);
            assertThat(closingLine(report))
                    .endsWith("; proved without the false invariant for all n: \"never differed\"\n");
            assertThat(report.notes()).noneMatch(note -> note.contains("only the selected claims"));
        }
    }

    @Test
    void a_goal_that_follows_only_from_the_false_invariant_is_not_proved_even_if_no_run_is_found() {
        Report report = besideSilence(spec -> spec.property("few are heard", g -> g.forAll(p -> p.heard < 5000)));

        assertThat(verdict(report, "few are heard")).isInstanceOfAny(Verdict.NotInductive.class, Verdict.Unknown.class);
        assertThat(closingLine(report)).doesNotContain("proved without");
    }

    @Test
    void a_broken_goal_is_named_before_the_invariant() {
        Report report = besideSilence(spec -> spec.property("few are heard", g -> g.forAll(p -> p.heard < 4)));

        assertThat(closingLine(report))
                .startsWith("FAILED  Crowd.few are heard")
                .doesNotContain("proved without");
    }

    @Test
    void an_invariant_that_only_a_larger_group_breaks_is_left_out_too() {
        Report report = besideSilence(spec -> {
            spec.invariant("few are heard", g -> g.forAll(p -> p.heard < 4));
            spec.property("not negative", g -> g.forAll(p -> p.heard >= 0));
        });

        assertThat(verdict(report, "few are heard")).isInstanceOf(Verdict.Refuted.class);
        assertThat(closingLine(report))
                .endsWith(
                        "; 1 more claim is refuted; proved without the false invariants for all n: \"not negative\"\n");
    }

    /** All decide the same, and then all decide otherwise. */
    static final class Fickle extends DecidingProcess<Boolean, Boolean> {
        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Flip());
        }

        final class Flip extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                decide(round() == 0);
            }
        }
    }

    @Test
    void irrevocability_is_not_left_out_even_as_a_lemma() {
        Report report = verifier.verify(Protocol.of(Fickle::new, spec -> {
            spec.lemma("irrevocability", Consensus.irrevocability());
            spec.property("agreement", Consensus.agreement());
        }));

        assertThat(verdict(report, "irrevocability")).isInstanceOf(Verdict.Refuted.class);
        assertThat(verdict(report, "agreement").isGood()).isFalse();
    }

    @Test
    void the_lemmas_that_replace_a_false_invariant_are_saved(@TempDir Path folder) {
        assertThat(verifier.withLemmas(folder, true).verify(STALE).exitCode()).isEqualTo(1);
        assertThat(folder).isNotEmptyDirectory();
    }

    @Test
    void without_inference_it_is_left_out_if_the_rest_is_inductive() {
        Report report = verifier.inferring(false).verify(Protocol.of(Crowd::new, spec -> {
            spec.invariant("nobody is heard", g -> g.forAll(p -> p.heard == 0));
            spec.invariant("counts", g -> g.forAll(p -> p.heard >= 0));
            spec.property("above -1", g -> g.forAll(p -> p.heard > -1));
        }));

        assertThat(report.exitCode()).isEqualTo(1);
        assertThat(closingLine(report)).endsWith("; proved without the false invariant for all n: \"above -1\"\n");
    }

    @Test
    void without_inference_a_goal_that_needs_it_is_not_proved() {
        assertThat(verdict(verifier.inferring(false).verify(STALE), "never differed")
                        .isGood())
                .isFalse();
    }
}
