package dev.earshot.verifier.pipeline;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Backend;
import dev.earshot.verifier.Instances;
import dev.earshot.verifier.Internals;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.counterexample.Counterexamples;
import dev.earshot.verifier.counterexample.Culprits;
import dev.earshot.verifier.counterexample.Execution;
import dev.earshot.verifier.formula.structure.Structure;
import dev.earshot.verifier.independence.Readings;
import dev.earshot.verifier.obligation.Premises;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.pipeline.Proofs.Decision;
import dev.earshot.verifier.runs.RunSearches;
import dev.earshot.verifier.session.Scheduler;
import dev.earshot.verifier.session.Session;
import dev.earshot.verifier.session.SmallestGroups;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.store.ProtocolCode;
import dev.earshot.verifier.store.Results;
import dev.earshot.verifier.transition.RoundSystem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * What the tasks that decide the claims of one transition system share.
 *
 * @param <P> the processes
 */
final class Context<P extends RoundProcess<?, ?>> {
    final Protocol<P> protocol;
    final RoundSystem read;
    final RoundSystem system;
    final ProtocolCode code;
    final Options options;
    final Results results;
    final Scheduler scheduler;
    final Progress progress;
    final Backend.Inference inference;
    final Lemmas lemmas;
    final Instances<P> instances;
    final Culprits culprits;
    final Prover prover;
    final Session session;
    final List<ProofObligation> obligations;

    /** The refuted claims and decided obligations that were reported; a task may run again after a cancellation. */
    private final Set<Object> reported = ConcurrentHashMap.newKeySet();

    private boolean hasToldAll;

    /**
     * Generates the obligations.
     *
     * @param read the protocol as its code says it
     * @param system what is to be proved
     */
    Context(
            Protocol<P> protocol,
            RoundSystem read,
            RoundSystem system,
            ProtocolCode code,
            Results results,
            Scheduler scheduler,
            Backend.Setup setup) {
        this.protocol = protocol;
        this.read = read;
        this.system = system;
        this.code = code;
        this.options = setup.options();
        this.results = results;
        this.scheduler = scheduler;
        this.progress = setup.progress();
        this.inference = setup.inference();
        this.lemmas = Lemmas.NONE;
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

    private Context(Context<P> stated, Lemmas lemmas) {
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
        this.session = new Session(system, prover, stated.session.groups());
        this.obligations = session.proofObligations();
    }

    /** The same where these lemmas are claimed too. */
    Context<P> with(Lemmas inferred) {
        return new Context<>(this, inferred);
    }

    /** The entry of lemmas that prove everything, after no search has found a run against a claim. */
    Results.Entry<Lemmas> storedLemmas() {
        return results.of(
                Lemmas.class,
                () -> List.of(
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

    boolean isInferred(ProofObligation obligation) {
        return lemmas.isGoalOf(obligation, system);
    }

    private Execution execute(ProofObligation obligation, Structure model) {
        return isInferred(obligation)
                ? new Execution.Undefined("the solver has a counterexample to what was inferred")
                : new Counterexamples<>(instances.loader(), system).execute(obligation, model);
    }

    /** Parameters are read as symbols, so one reading serves the explorer for all their values. */
    private Protocol<P> withReading(Protocol<P> instance) {
        Readings.offer(instance, Optional.of(read));
        return instance;
    }

    /** The inputs of a search for runs that concerns one claim. */
    List<?> ofRuns(RoundSystem form, String claim) {
        return List.of(
                code.ofRuns(),
                code.ofStatement(claim),
                only(form, claim),
                session.groups(),
                Internals.searching(options),
                List.of(options.runningInAll(), options.largestRun(), options.phases(), options.states()));
    }

    static RoundSystem only(RoundSystem form, String claim) {
        return form.withClaims(Set.of(claim)).withInvariants(Set.of(claim));
    }

    Proofs proofs(Prover with) {
        return new Proofs(
                new Session(system, with, session.groups()),
                with,
                obligations,
                options,
                results,
                scheduler,
                this::execute,
                culprits,
                protocol.type().getName(),
                this::tell);
    }

    RunSearches<P> searches(RoundSystem of, BooleanSupplier needless, BiConsumer<String, Trace> told) {
        return new RunSearches<>(
                protocol,
                instances,
                of,
                session.groups(),
                options,
                scheduler.prover(Internals.searching(options)),
                () -> scheduler.isCancelled() || needless.getAsBoolean(),
                told);
    }

    void tellRefuted(String claim, Trace run) {
        if (reported.add(claim)) {
            progress.refuted(claim, run);
        }
    }

    private void tell(ProofObligation obligation, ObligationReport report) {
        if (reported.add(obligation)) {
            progress.decided(obligation.claim(), report);
        }
    }

    void tellAll(Map<ProofObligation, Decision> decided) {
        if (!options.quick() && !scheduler.isCancelled() && !hasToldAll) {
            hasToldAll = true;
            progress.allDecided(decided.values().stream().map(Decision::report).toList());
        }
    }
}
