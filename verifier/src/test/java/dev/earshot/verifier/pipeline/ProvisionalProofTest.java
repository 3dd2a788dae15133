package dev.earshot.verifier.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.AskedTest.Sinking;
import dev.earshot.verifier.pipeline.proof.ObligationProver;
import dev.earshot.verifier.pipeline.proof.PlantedProofs;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.cache.ProtocolCodeDigests;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.obligation.OperationOrigin;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import dev.earshot.verifier.prove.smt.ProofSearch;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Prover.Patience;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A quick proof is told before its small groups are searched, and counts only afterwards. */
class ProvisionalProofTest {
    private static final String ALL = "all decided";

    private final Protocol<Sinking> protocol = Protocol.of(
            Sinking::new,
            spec -> spec.step("values sink", (before, after) -> after.forAll(p -> p.x <= before.at(p).x)));
    private final Options options = ToyBudget.options(10);
    private final dev.earshot.verifier.store.ProofStore store = dev.earshot.verifier.store.ProofStore.inMemory();
    private final List<String> told = Collections.synchronizedList(new ArrayList<>());

    private Report verified(boolean cancels) {
        AtomicReference<Verifier> verifier = new AtomicReference<>();
        Progress progress = new Progress() {
            @Override
            public void at(int done, int total, String task) {
                told.add(task);
            }

            @Override
            public void allDecided(List<ObligationReport> obligations) {
                told.add(ALL);
                if (cancels) {
                    verifier.get().cancel();
                }
            }
        };
        verifier.set(new Verifier(options, progress, Reader.create(), store));
        return verifier.get().verify(protocol);
    }

    private static List<ObligationReport> obligations(Report report) {
        return report.claims().stream().flatMap(it -> it.obligations().stream()).toList();
    }

    @Tag("medium")
    @Test
    void the_small_groups_are_searched_after_the_provisional_answer() {
        Report report = verified(false);

        assertThat(told)
                .filteredOn(each -> each.equals(ALL) || each.startsWith("small groups"))
                .containsExactly(ALL, "small groups: across Sink: values sink");
        assertThat(obligations(report))
                .singleElement()
                .matches(it -> it.verdict().isGood() && !it.cached());
        assertThat(obligations(verified(false))).singleElement().matches(ObligationReport::cached);
    }

    @Tag("medium")
    @Test
    void a_proof_whose_small_groups_were_not_searched_is_not_reported_and_gets_that_search_when_it_is_reused() {
        assertThat(obligations(verified(true)))
                .singleElement()
                .matches(it -> !it.verdict().isGood());
        told.clear();
        assertThat(obligations(verified(false))).singleElement().matches(ObligationReport::cached);
        assertThat(told).contains("small groups: across Sink: values sink");
    }

    /** Valid, but refuted among the few integers that a small group has: it stands for a wrong proof. */
    private static Sequent provedAndRefuted() {
        Function holds = Function.of("holds", List.of(Sort.INT), Sort.BOOL, Role.PARAMETER);
        Term number = Terms.apply(Function.of("number", List.of(), Sort.INT, Role.PARAMETER));
        Var any = Var.fresh("any", Sort.INT);
        return new Sequent(
                "planted",
                List.of(new Labelled("always", Terms.forAll(any, Terms.apply(holds, any)))),
                new Labelled("next", Terms.apply(holds, Terms.add(number, Terms.integer(1)))));
    }

    @Test
    void a_counterexample_overrules_a_quick_proof_whether_it_is_new_or_stored() {
        assertOverruled();
        assertOverruled();
    }

    private void assertOverruled() {
        RoundSystem system = Reader.create().read(protocol).system().orElseThrow();
        ProofObligation planted = new ProofObligation(
                ProofObligation.Kind.FOLLOWS,
                "planted",
                "planted",
                system.rounds().get(0).where(),
                0,
                List.of(provedAndRefuted()),
                List.of(),
                OperationOrigin.STATEMENT,
                List.of());
        AtomicBoolean wasProved = new AtomicBoolean();
        try (VerificationScheduler scheduler = new VerificationScheduler(1, (done, total, task) -> {})) {
            VerificationServices services = PlantedProofs.services(options, store, scheduler);
            ProofProblem<?> problem =
                    ProofProblem.of(protocol, system, system, new ProtocolCodeDigests(protocol), services);
            ObligationProver proofs =
                    new ObligationProver(problem, services, List.of(planted), (obligation, report) -> {});

            assertThat(proofs.attempt(() -> {}, all -> wasProved.set(true))).isEmpty();
        }
        assertThat(wasProved).isTrue();
        assertThat(new TaskResultCache(store, () -> false)
                        .ofProof(planted, options.proving(), Patience.WHOLE)
                        .find())
                .isEmpty();
    }

    @Test
    void a_glance_ahead_changes_neither_outcome_nor_effort() {
        RoundSystem system = Reader.create()
                .read(Protocol.of(Sinking::new, spec -> {
                    spec.property("few", g -> g.n() < 100);
                    spec.property("alone", g -> g.n() < 2);
                    spec.property("some", g -> g.count(p -> p.x > 0) <= g.n());
                }))
                .system()
                .orElseThrow();
        Prover prover = new Prover(options.proving());
        List<String> kinds = new ArrayList<>();
        for (ProofObligation obligation : new Session(system, prover).proofObligations()) {
            List<Sequent> sequent = obligation.alternatives();
            ProofSearch.Goal goal = new ProofSearch.Goal(prover, sequent.get(0));
            goal.glance();
            var ahead = goal.prove(prover.searched(sequent, 1).get(0), Patience.GLANCE);
            var inTurn = prover.prove(prover.searched(sequent, 1).get(0), Patience.GLANCE);

            assertThat(ahead).hasSameClassAs(inTurn);
            assertThat(ahead.effort()).isEqualTo(inTurn.effort());
            kinds.add(ahead.getClass().getSimpleName());
        }
        assertThat(kinds).containsExactly("Unknown", "Refuted", "Proved");
    }
}
