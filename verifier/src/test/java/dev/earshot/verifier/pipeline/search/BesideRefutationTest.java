package dev.earshot.verifier.pipeline.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Specification;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.junit.Expectation;
import dev.earshot.verifier.junit.Verification;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.report.EarlyRefutation;
import dev.earshot.verifier.report.Format;
import dev.earshot.verifier.report.Replays;
import dev.earshot.verifier.report.ReportStyle;
import dev.earshot.verifier.report.Reports;
import dev.earshot.verifier.report.TerminalReport;
import dev.earshot.verifier.store.ProofStore;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When a refutation is shown, and what is said of the other claims beside it. */
class BesideRefutationTest {
    /** Wrong: it decides any message of a majority. It decides only inputs, and throws only if it is careless. */
    static final class Bystander extends DecidingProcess<Integer, Integer> {
        private final boolean isCareless;
        Integer x;
        Integer pick;
        /** True at the start of every phase, which only an invariant can say. */
        boolean isFresh = true;

        Bystander(boolean isCareless) {
            this.isCareless = isCareless;
        }

        @Override
        protected void init(Integer input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Pick(), new Tell());
        }

        final class Pick extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (!in.isEmpty()) {
                    pick = in.max();
                } else if (!isCareless && isFresh) {
                    pick = x;
                }
                isFresh = false;
            }
        }

        final class Tell extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(pick);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                if (in.isMajority()) {
                    decide(in.any());
                }
                isFresh = true;
            }
        }
    }

    private static final Specification<Bystander> CONSENSUS = spec -> Consensus.claim(spec, p -> p.x);

    private final List<String> events = new CopyOnWriteArrayList<>();
    private final List<ClaimReport> shown = new CopyOnWriteArrayList<>();

    private final Progress progress = new Progress() {
        @Override
        public void at(int done, int total, String task) {
            events.add("finished " + task);
        }

        @Override
        public void decided(String claim, ObligationReport obligation) {
            events.add("decided " + obligation.name());
        }

        @Override
        public void firstRefutation(ClaimReport claim) {
            events.add("shown " + claim.name());
            shown.add(claim);
        }
    };

    /** A toy's budget, with enough states for two phases of two processes. */
    private Verifier verifier(ProofStore store) {
        Options toy = ToyBudget.options(5);
        Options options = new Options(
                toy.proving(),
                toy.running(),
                toy.runningInAll(),
                toy.runningTogether(),
                3,
                2,
                toy.validationCases(),
                toy.validationSeed(),
                100,
                2,
                false);
        return new Verifier(options, progress, Reader.create(), store).inferring(true);
    }

    private Report verified(boolean isCareless, Specification<Bystander> claims) {
        return verifier(ProofStore.none()).verify(Protocol.of(() -> new Bystander(isCareless), claims));
    }

    private static Verdict verdict(Report report, String name) {
        return report.claims().stream()
                .filter(claim -> claim.name().equals(name))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    private String printed(Report report) {
        EarlyRefutation early = new EarlyRefutation(report.protocol(), shown.get(0));
        TerminalReport terminal = new TerminalReport(ReportStyle.SHORT, Replays.none());
        return terminal.of(early) + terminal.of(report, Optional.of(early));
    }

    @Tag("medium")
    @Test
    void the_run_is_shown_once_before_any_other_task_and_true_claims_wait_in_one_line() {
        Report report = verified(false, CONSENSUS);

        assertThat(events).startsWith("shown agreement").hasSizeGreaterThan(1);
        assertThat(shown).extracting(ClaimReport::verdict).containsExactly(verdict(report, "agreement"));
        assertThat(printed(report))
                .startsWith("REFUTED  Bystander.agreement   n=2, 4 rounds, executed\n")
                .containsOnlyOnce("  init ")
                .contains("\nREFUTED  Bystander.irrevocability ")
                .contains("\nskipped until \"agreement\" is fixed: \"validity\"\n")
                .doesNotContain("UNKNOWN", "given");
        for (Format format : Format.values()) {
            assertThat(Reports.of(List.of(report)).render(format)).doesNotContain("NullPointerException");
        }
        assertThat(Reports.of(List.of(report)).result())
                .startsWith("RESULT proved=0 refuted=2 unknown=3 given=0 not_inductive=0 ");
        // a test that was written for the verdict from the stated invariants still passes
        Verification.of(report).assertExpected(Expectation.notInductive(Obligations.DEFINEDNESS));
    }

    @Tag("medium")
    @Test
    void a_phase_is_searched_for_a_counterexample_to_a_refuted_property_only_without_inference() {
        Protocol<Bystander> protocol =
                Protocol.of(() -> new Bystander(false), spec -> spec.property("agreement", Consensus.agreement()));

        Report inferring = verifier(ProofStore.none()).verify(protocol);
        Report stated = verifier(ProofStore.none()).inferring(false).verify(protocol);

        assertThat(ofObligation(inferring, "at the start of Tell: agreement"))
                .isInstanceOfSatisfying(
                        Verdict.Unknown.class,
                        unknown -> assertThat(unknown.why())
                                .isEqualTo("no proof was attempted, since a run breaks \"agreement\""));
        assertThat(ofObligation(stated, "at the start of Tell: agreement")).isInstanceOf(Verdict.NotInductive.class);
    }

    private static Verdict ofObligation(Report report, String name) {
        return report.claims().stream()
                .flatMap(claim -> claim.obligations().stream())
                .filter(obligation -> obligation.name().equals(name))
                .findFirst()
                .orElseThrow()
                .verdict();
    }

    @Tag("medium")
    @Test
    void an_exception_that_a_run_throws_is_still_shown() {
        Report report = verified(true, CONSENSUS);

        assertThat(verdict(report, "agreement")).isInstanceOf(Verdict.Refuted.class);
        assertThat(verdict(report, Obligations.DEFINEDNESS)).isInstanceOf(Verdict.Refuted.class);
        assertThat(printed(report)).contains("\nREFUTED  Bystander.every operation is defined ");
    }

    @Tag("medium")
    @Test
    void a_run_against_a_property_is_preferred_to_a_smaller_one_against_an_invariant() {
        Report report = verified(false, spec -> {
            spec.invariant("nobody picks", g -> g.forAll(p -> p.pick == null));
            spec.property("agreement", Consensus.agreement());
        });

        assertThat(verdict(report, "nobody picks")).isInstanceOf(Verdict.Refuted.class);
        assertThat(shown).extracting(ClaimReport::name).containsExactly("agreement");
    }

    @Tag("medium")
    @Test
    void a_run_against_a_property_is_shown_first_although_a_smaller_group_breaks_an_invariant() {
        verifier(ProofStore.none()).verify(Protocol.of(ProofStagesTest.Crowd::new, spec -> {
            spec.invariant("nobody is heard", g -> g.forAll(p -> p.heard == 0));
            spec.property("few are heard", g -> g.forAll(p -> p.heard < 4));
        }));

        assertThat(shown).extracting(ClaimReport::name).containsExactly("few are heard");
    }

    @Tag("medium")
    @Test
    void a_run_against_a_property_that_is_found_after_one_was_shown_against_an_invariant_is_explained_too() {
        Report report = verifier(ProofStore.none()).verify(Protocol.of(ProofStagesTest.Crowd::new, spec -> {
            spec.invariant("nobody is heard", g -> g.forAll(p -> p.heard == 0));
            spec.property("few are heard", g -> g.forAll(p -> p.heard < 4));
        }));
        shown.set(
                0,
                report.claims().stream()
                        .filter(claim -> claim.name().equals("nobody is heard"))
                        .findFirst()
                        .orElseThrow());

        assertThat(printed(report))
                .startsWith("REFUTED  Crowd.nobody is heard   n=1, 1 round, executed\n")
                .contains("\nREFUTED  Crowd.few are heard   n=4, 1 round, executed\n")
                .containsOnlyOnce("REFUTED  Crowd.nobody is heard");
    }

    @Tag("medium")
    @Test
    void a_run_against_an_invariant_in_a_larger_group_does_not_wait_for_the_other_claims() {
        verifier(ProofStore.none()).verify(Protocol.of(ProofStagesTest.Crowd::new, spec -> {
            spec.invariant("few are heard", g -> g.forAll(p -> p.heard < 4));
            spec.property("not negative", g -> g.forAll(p -> p.heard >= 0));
        }));

        assertThat(events).contains("shown few are heard");
        assertThat(events.subList(events.indexOf("shown few are heard"), events.size()))
                .anyMatch(event -> event.startsWith("decided ") && event.contains("not negative"));
    }

    @Tag("medium")
    @Test
    void the_run_that_is_shown_does_not_depend_on_the_store() {
        Protocol<ProofStagesTest.Crowd> protocol = Protocol.of(ProofStagesTest.Crowd::new, spec -> {
            spec.invariant("not negative", g -> g.forAll(p -> p.heard >= 0));
            spec.property("few are heard", g -> g.forAll(p -> p.heard < 3));
        });
        ProofStore store = ProofStore.inMemory();
        assertThat(verifier(store).verify(protocol, Set.of("not negative")).exitCode())
                .isZero();
        assertThat(shown).isEmpty();

        Report warm = verifier(store).verify(protocol);
        verifier(ProofStore.none()).verify(protocol);

        Trace run = ((Verdict.Refuted) verdict(warm, "few are heard")).trace();
        assertThat(shown)
                .extracting(claim -> ((Verdict.Refuted) claim.verdict()).trace().schedule())
                .containsExactly(run.schedule(), run.schedule());
        assertThat(verdict(warm, "not negative")).isInstanceOf(Verdict.Proved.class);
    }
}
