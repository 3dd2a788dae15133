package dev.earshot.verifier.pipeline.proof;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.explore.independence.TranslationCache;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.runs.RunSearches;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.prove.cache.ProtocolCodeDigests;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.session.SmallestGroups;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.refute.Counterexamples;
import dev.earshot.verifier.refute.Culprits;
import dev.earshot.verifier.refute.Instances;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * One transition system with its obligations. Lemmas make another problem; what all problems of a verification share
 * is in its {@link VerificationServices}.
 *
 * @param read the protocol as its code says it
 * @param system what is to be proved, with the lemmas
 * @param instances the protocol with other values of its parameters
 * @param culprits tell the part of a claim that is false
 * @param prover that of the session
 * @param session what the solver has found out about the system so far
 * @param <P> the processes
 */
public record ProofProblem<P extends RoundProcess<?, ?>>(
        Protocol<P> protocol,
        RoundSystem read,
        RoundSystem system,
        ProtocolCodeDigests code,
        InferredLemmas lemmas,
        Instances<P> instances,
        Culprits culprits,
        Prover prover,
        Session session,
        List<ProofObligation> obligations) {

    /** Generates the obligations of a system without inferred lemmas. */
    public static <P extends RoundProcess<?, ?>> ProofProblem<P> of(
            Protocol<P> protocol,
            RoundSystem read,
            RoundSystem system,
            ProtocolCodeDigests code,
            VerificationServices services) {
        Settings proving = services.options().proving();
        Instances<P> instances = withReading(Instances.of(protocol), read);
        Prover prover = services.scheduler().prover(proving);
        SmallestGroups groups = services.results()
                .of(SmallestGroups.class, () -> List.of(new Premises(system).constraints(), proving))
                .orElse(() -> SmallestGroups.of(prover, system));
        Session session = new Session(system, prover, groups);
        return new ProofProblem<>(
                protocol,
                read,
                system,
                code,
                InferredLemmas.NONE,
                instances,
                new Culprits(read),
                prover,
                session,
                session.proofObligations());
    }

    /** Parameters are read as symbols, so one reading serves the explorer for all their values. */
    private static <P extends RoundProcess<?, ?>> Instances<P> withReading(Instances<P> made, RoundSystem read) {
        return new Instances<>(
                values -> {
                    Protocol<P> instance = made.loader().load(values);
                    TranslationCache.offer(instance, Optional.of(read));
                    return instance;
                },
                made.parameters());
    }

    /** The problem in which these lemmas are claimed too. */
    public ProofProblem<P> with(InferredLemmas inferred, VerificationServices services) {
        RoundSystem stronger = inferred.addedTo(system);
        Prover own = services.scheduler().prover(services.options().proving());
        Session about = session.about(stronger, own);
        return new ProofProblem<>(
                protocol, read, stronger, code, inferred, instances, culprits, own, about, about.proofObligations());
    }

    /** The name of the protocol's class, as places in reports have it. */
    public String className() {
        return protocol.type().getName();
    }

    /** Whether the goal of the obligation is a lemma of inference, and not a claim of the author. */
    public boolean isInferred(ProofObligation obligation) {
        return lemmas.isGoalOf(obligation, system);
    }

    /** What executes its counterexamples. No code can evaluate an inferred goal. */
    Optional<Counterexamples<?>> executor(ProofObligation obligation) {
        return isInferred(obligation)
                ? Optional.empty()
                : Optional.of(new Counterexamples<>(instances.loader(), system));
    }

    /** The verdict on a claim that this run breaks. */
    public Verdict.Refuted refutedBy(Trace run) {
        return new Verdict.Refuted(run, ObligationProver.parts(culprits, className(), run));
    }

    /** These decisions of some obligations, with all others open. */
    public ObligationDecisions withOthersOpen(ObligationDecisions some) {
        ObligationVerdicts verdicts = new ObligationVerdicts(session, className());
        Map<ProofObligation, ObligationDecision> all = new LinkedHashMap<>();
        for (ProofObligation each : obligations) {
            ObligationReport open = verdicts.report(
                    each, ObligationVerdicts.unknown("it was not checked"), 0, System.nanoTime(), false);
            all.put(
                    each,
                    new ObligationDecision(
                            open,
                            Optional.empty(),
                            Optional.empty(),
                            false,
                            ObligationDecision.InSmallGroups.NOT_APPLICABLE));
        }
        all.putAll(some.byObligation());
        return new ObligationDecisions(all, some.areProofsTried());
    }

    /** The inputs of a search for runs that concerns one claim. */
    public List<?> ofRuns(RoundSystem form, String claim, Options options) {
        return List.of(
                code.ofRuns(),
                code.ofStatement(claim),
                only(form, claim),
                session.groups(),
                options.searching(),
                List.of(options.runningInAll(), options.largestRun(), options.phases(), options.states()));
    }

    /** The system without its other claims. */
    public static RoundSystem only(RoundSystem form, String claim) {
        return form.withClaims(Set.of(claim)).withInvariants(Set.of(claim));
    }

    /** Searches for runs of the system that have not begun, and end with the verification. */
    public RunSearches<P> searches(RoundSystem of, VerificationServices services, BiConsumer<String, Trace> told) {
        return new RunSearches<>(protocol, instances, of, session.groups(), services, told);
    }
}
