package dev.earshot.verifier.pipeline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.prove.obligation.Obligations;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What is asked of a verification: some claims, or mistakes only; and what is told before the report. */
class AskedTest {
    /** Takes the smallest value it hears of. */
    static final class Sinking extends RoundProcess<Integer, Integer> {
        int x;

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Sink());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Sink extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                x = in.isEmpty() ? x : Math.min(x, in.min());
            }
        }
    }

    private final Protocol<Sinking> protocol = Protocol.of(Sinking::new, spec -> {
        spec.invariant("values are inputs", (init, now) -> now.forAll(p -> init.exists(q -> q.x == p.x)));
        spec.property("somebody is there", g -> g.n() > 0);
        spec.property("all hold one value", g -> g.forAll(p -> g.forAll(q -> p.x == q.x)));
        spec.step("values sink", (before, after) -> after.forAll(p -> p.x <= before.at(p).x));
    });

    private final List<String> told = Collections.synchronizedList(new ArrayList<>());

    private Report verified(Options options, Set<String> claims) {
        Progress progress = new Progress() {
            @Override
            public void at(int done, int total, String task) {}

            @Override
            public void decided(String claim, ObligationReport obligation) {
                told.add("decided");
            }

            @Override
            public void refuted(String claim, Trace run) {
                told.add(claim + " n=" + run.schedule().n() + " rounds="
                        + run.schedule().rounds().size());
            }
        };
        return new Verifier(options, progress, Reader.create()).verify(protocol, claims);
    }

    private static Verdict verdict(Report report, String name) {
        return report.claims().stream()
                .filter(claim -> claim.name().equals(name))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    @Test
    void a_claim_that_is_false_is_told_before_anything_is_proved() {
        Report report = verified(ToyBudget.options(), Set.of());

        assertThat(told.get(0)).isEqualTo("all hold one value n=2 rounds=0");
        assertThat(told).filteredOn(each -> !each.equals("decided")).hasSize(1);
        assertThat(verdict(report, "all hold one value")).isInstanceOf(Verdict.Refuted.class);
        assertThat(verdict(report, "values sink")).isInstanceOf(Verdict.Proved.class);
        assertThat(report.exitCode()).isEqualTo(1);
    }

    @Test
    void of_a_claim_that_is_asked_for_all_is_said_that_it_rests_on_and_nothing_of_others() {
        Report report = verified(ToyBudget.options(), Set.of("values sink"));

        assertThat(report.claims()).extracting(ClaimReport::name).containsExactly("values are inputs", "values sink");
        assertThat(report.claims()).allMatch(claim -> claim.verdict() instanceof Verdict.Proved);
        assertThat(report.notes())
                .contains("only the selected claims and what they rest on were verified, and not 2" + " others");
        assertThat(report.exitCode()).isZero();
        assertThatThrownBy(() -> verified(ToyBudget.options(), Set.of("values rise")))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("Sinking has no claim \"values rise\"");
    }

    @Tag("medium")
    @Test
    void who_wants_to_know_of_mistakes_only_gets_the_same_run_and_no_proof() {
        Report quick = verified(ToyBudget.options().quickly(), Set.of());
        Report whole = verified(ToyBudget.options(), Set.of());

        assertThat(((Verdict.Refuted) verdict(quick, "all hold one value"))
                        .trace()
                        .schedule())
                .isEqualTo(((Verdict.Refuted) verdict(whole, "all hold one value"))
                        .trace()
                        .schedule());
        assertThat(quick.claims()).noneMatch(claim -> claim.verdict().isGood());
        assertThat(verdict(quick, "values sink")).isInstanceOfSatisfying(Verdict.Unknown.class, unknown -> {
            assertThat(unknown.why()).isEqualTo("a quick check only searches for counterexamples");
            assertThat(unknown.held()).isPresent();
        });
    }

    @Test
    void where_no_mistake_is_found_and_no_proof_is_looked_for_nothing_is_decided() {
        Report report = verified(ToyBudget.options().quickly(), Set.of("values sink"));

        assertThat(report.exitCode()).isEqualTo(2);
    }

    @Test
    void a_claim_that_is_false_of_every_state_leaves_the_others_to_be_looked_at() {
        Report report = ToyBudget.verifier().verify(Protocol.of(Sinking::new, spec -> {
            spec.step("phases stay", (before, after) -> before.phase() == after.phase());
            spec.step(
                    "coordinators stay",
                    (before, after) -> before.forAll(
                            p -> after.at(p).rotating(after.phase()).equals(p.rotating(before.phase()))));
            spec.step("values sink", (before, after) -> after.forAll(p -> p.x <= before.at(p).x));
        }));

        assertThat(verdict(report, "phases stay")).isInstanceOf(Verdict.Refuted.class);
        assertThat(verdict(report, "coordinators stay")).isInstanceOf(Verdict.Refuted.class);
        assertThat(verdict(report, "values sink")).isInstanceOf(Verdict.Proved.class);
    }

    @Test
    void no_claim_is_called_like_what_is_asked_of_every_algorithm() {
        for (String name : List.of(Obligations.DEFINEDNESS, Violation.DEFINEDNESS, Violation.DETERMINISM)) {
            assertThatThrownBy(() -> Protocol.of(Sinking::new, spec -> spec.property(name, g -> true)))
                    .as(name)
                    .isInstanceOf(ProtocolException.class);
        }
    }
}
