package dev.earshot.verifier.pipeline.proof;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.explore.independence.TranslationCache;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.runs.RunSearches;
import dev.earshot.verifier.pipeline.setup.InferenceMode;
import dev.earshot.verifier.pipeline.setup.VerificationSetup;
import dev.earshot.verifier.prove.cache.ProtocolCodeDigests;
import dev.earshot.verifier.prove.cache.TaskResultCache;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Session;
import dev.earshot.verifier.prove.session.SmallestGroups;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.refute.Counterexamples;
import dev.earshot.verifier.refute.Culprits;
import dev.earshot.verifier.refute.Instances;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/**
 * What the tasks that decide the claims of one transition system share.
 *
 * @param <P> the processes
 */
public final class ObligationContext<P extends RoundProcess<?, ?>> {
    public final Protocol<P> protocol;
    public final RoundSystem read;
    public final RoundSystem system;
    public final ProtocolCodeDigests code;
    public final Options options;
    public final TaskResultCache results;
    public final VerificationScheduler scheduler;
    public final Progress progress;
    public final InferenceMode inference;
    public final InferredLemmas lemmas;
    public final Instances<P> instances;
    public final Culprits culprits;
    public final Prover prover;
    public final Session session;
    public final List<ProofObligation> obligations;

    /** The refuted claims and decided obligations that were reported; a task may run again. */
    private final Set<Object> reported = ConcurrentHashMap.newKeySet();

    private boolean hasToldAll;

    /**
     * Generates the obligations.
     *
     * @param read the protocol as its code says it
     * @param system what is to be proved
     */
    public ObligationContext(
            Protocol<P> protocol,
            RoundSystem read,
            RoundSystem system,
            ProtocolCodeDigests code,
            TaskResultCache results,
            VerificationScheduler scheduler,
            VerificationSetup setup) {
        this.protocol = protocol;
        this.read = read;
        this.system = system;
        this.code = code;
        this.options = setup.options();
        this.results = results;
        this.scheduler = scheduler;
        this.progress = setup.progress();
        this.inference = setup.inference();
        this.lemmas = InferredLemmas.NONE;

        this.culprits = new Culprits(read);
        Instances<P> made = Instances.of(protocol);
        this.instances = new Instances<>(values -> withReading(made.loader().load(values)), made.parameters());
        this.prover = scheduler.prover(options.proving());
        SmallestGroups groups = results.of(
                        SmallestGroups.class, () -> List.of(new Premises(system).constraints(), options.proving()))
                .orElse(() -> SmallestGroups.of(prover, system));
        this.session = new Session(system, prover, groups);
        this.obligations = session.proofObligations();
    }

    private ObligationContext(ObligationContext<P> stated, InferredLemmas lemmas) {
        this.protocol = stated.protocol;
        this.read = stated.read;
        this.code = stated.code;
        this.options = stated.options;
        this.results = stated.results;
        this.scheduler = stated.scheduler;
        this.progress = stated.progress;
        this.inference = stated.inference;
        this.culprits = stated.culprits;
        this.instances = stated.instances;
        this.lemmas = lemmas;

        this.system = lemmas.addedTo(stated.system);
        this.prover = scheduler.prover(options.proving());
        this.session = stated.session.about(system, prover);
        this.obligations = session.proofObligations();
    }

    /** The context of the system in which these lemmas are claimed too. */
    public ObligationContext<P> with(InferredLemmas inferred) {
        return new ObligationContext<>(this, inferred);
    }

    /** The entry of lemmas that prove everything, as they were found with this lemma file. */
    public TaskResultCache.Entry<InferredLemmas> storedLemmas(String lemmaFile) {
        return results.of(
                InferredLemmas.class,
                () -> List.of(
                        lemmaFile,
                        code.ofAll(),
                        read,
                        system,
                        options.proving(),
                        options.running(),
                        List.of(
                                options.runningInAll(),
                                options.runningTogether(),
                                options.largestRun(),
                                options.phases(),
                                options.states(),
                                options.validationSeed())));
    }

    /** Whether the goal of the obligation is a lemma of inference, and not a claim of the author. */
    public boolean isInferred(ProofObligation obligation) {
        return lemmas.isGoalOf(obligation, system);
    }

    private Optional<Counterexamples<?>> executor(ProofObligation obligation) {
        return isInferred(obligation)
                ? Optional.empty()
                : Optional.of(new Counterexamples<>(instances.loader(), system));
    }

    /** Parameters are read as symbols, so one reading serves the explorer for all their values. */
    private Protocol<P> withReading(Protocol<P> instance) {
        TranslationCache.offer(instance, Optional.of(read));
        return instance;
    }

    /** The inputs of a search for runs that concerns one claim. */
    public List<?> ofRuns(RoundSystem form, String claim) {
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

    /** A prover for the obligations that reports each decision as progress. */
    public ObligationProver proofs(Prover with) {
        return proofs(with, obligations, this::tell);
    }

    /** A prover for the obligations of these claims alone. */
    public ObligationProver proofsOf(Set<String> claims) {
        return proofs(
                prover,
                obligations.stream()
                        .filter(each -> claims.contains(each.claim()))
                        .toList(),
                this::tell);
    }

    /** The decisions of such a prover, with all other obligations open. */
    public ObligationDecisions withOthersOpen(ObligationDecisions some) {
        ObligationVerdicts verdicts =
                new ObligationVerdicts(session, protocol.type().getName());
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
        return new ObligationDecisions(all);
    }

    /** Proofs from lemmas that may be given up, so nobody is told of them. */
    public ObligationProver trial() {
        return proofs(prover, obligations, (obligation, report) -> {});
    }

    private ObligationProver proofs(
            Prover with, List<ProofObligation> wanted, BiConsumer<ProofObligation, ObligationReport> told) {
        return new ObligationProver(
                session.about(system, with),
                with,
                wanted,
                options,
                inference == InferenceMode.PROVE,
                results,
                scheduler,
                this::executor,
                culprits,
                protocol.type().getName(),
                told);
    }

    /** Searches for runs of the system that have not begun, and end with the verification. */
    public RunSearches<P> searches(RoundSystem of, BiConsumer<String, Trace> told) {
        return new RunSearches<>(
                protocol,
                instances,
                of,
                session.groups(),
                options,
                inference == InferenceMode.PROVE && !options.quick(),
                scheduler.prover(options.searching(), Attempt.Stage.RUNS),
                scheduler::isCancelled,
                told);
    }

    /** Reports as progress that a run breaks the claim, once. */
    public void tellRefuted(String claim, Trace run) {

        if (reported.add(claim)) {
            progress.refuted(claim, run);
        }
    }

    private void tell(ProofObligation obligation, ObligationReport report) {

        if (reported.add(obligation)) {
            progress.decided(obligation.claim(), report);
        }
    }

    /** Reports as progress that all obligations are decided, once. */
    public void tellAll(ObligationDecisions decisions) {
        if (!options.quick() && !scheduler.isCancelled() && !hasToldAll) {
            hasToldAll = true;
            Map<ProofObligation, ObligationDecision> decided = decisions.byObligation();
            decided.forEach((obligation, decision) -> tell(obligation, decision.report()));
            progress.allDecided(
                    decided.values().stream().map(ObligationDecision::report).toList());
        }
    }
}
