package dev.earshot.verifier;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.loading.Specifications;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.counterexample.Culprits;
import dev.earshot.verifier.obligation.Obligation;
import dev.earshot.verifier.routine.RoutineInvariants;
import dev.earshot.verifier.session.Session;
import dev.earshot.verifier.session.Workers;
import dev.earshot.verifier.smt.Certificate;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.smt.Settings;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.transition.TransitionSystem;
import dev.earshot.verifier.validation.Validator;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;

/**
 * Verifies protocols: reads the compiled code and its claims, proves the claims for every n, and shows an executed run
 * for each false claim.
 */
public final class Verifier {
    private final Options options;
    private final Progress progress;
    private final Reader reader;
    private final ProofStore store;
    private final Prover prover;
    private final Prover searcher;
    private final Optional<SecondSolver> second;

    /** A verifier with the usual options, quoting sources where builds customarily keep them. */
    public Verifier() {
        this(Options.usual(), Progress.none(), Reader.create(), ProofStore.none());
    }

    /** A verifier with these options that proves everything anew. */
    public Verifier(Options options, Progress progress, Reader reader) {
        this(options, progress, reader, ProofStore.none());
    }

    /** A verifier with these options that reuses the proofs in the store. */
    public Verifier(Options options, Progress progress, Reader reader, ProofStore store) {
        this(options, progress, reader, store, Optional.empty());
    }

    /**
     * A verifier with these options that reuses the proofs in the store.
     *
     * @deprecated use {@link #Verifier(Options, Progress, Reader, ProofStore)}
     */
    @Deprecated(since = "0.2.0")
    public Verifier(Options options, Progress progress, Reader reader, dev.earshot.verifier.ProofStore store) {
        this(options, progress, reader, store.current());
    }

    /** A verifier that proves everything anew and asks a second solver about every proof. */
    public Verifier(Options options, Progress progress, Reader reader, SecondSolver second) {
        this(options, progress, reader, ProofStore.none(), Optional.of(second));
    }

    private Verifier(
            Options options, Progress progress, Reader reader, ProofStore store, Optional<SecondSolver> second) {
        this.options = options;
        this.second = second;
        this.store = store;
        this.progress = progress;
        this.reader = reader;
        this.prover = new Prover(options.proving());
        Settings proving = options.proving();
        this.searcher = new Prover(
                new Settings(proving.attempts(), options.running(), proving.nMin(), proving.nCheck(), proving.nMax()));
    }

    /**
     * Verifies all claims of the protocol.
     *
     * @throws Disagreement if a run among two or three processes breaks a claim that was proved
     * @throws AssertionError if Earshot contradicts itself: an error of the verifier, not of the protocol
     */
    public Report verify(Protocol<?> protocol) {
        return verified(protocol, Set.of());
    }

    /**
     * Verifies some of the protocol's claims, and the invariants that they depend on.
     *
     * @param claims their names
     * @throws IllegalArgumentException if it has no claim or termination of such a name
     * @throws Disagreement if a run among two or three processes breaks a claim that was proved
     * @throws AssertionError if Earshot contradicts itself: an error of the verifier, not of the protocol
     */
    public Report verify(Protocol<?> protocol, Set<String> claims) {
        for (String claim : claims) {
            Spec<?> spec = protocol.spec();
            if (spec.claims().stream().noneMatch(it -> it.name().equals(claim))
                    && spec.terminations().stream().noneMatch(it -> it.name().equals(claim))) {
                throw new IllegalArgumentException(protocol.name() + " has no claim \"" + claim + "\"");
            }
        }
        return verified(protocol, claims);
    }

    /** Makes running verifications end soon, with unknown for what is not decided; callable from any thread. */
    public void cancel() {
        prover.cancel();
        searcher.cancel();
    }

    /**
     * Compares a reading with the running code, as every verification does.
     *
     * @return what the comparison left open, as notes
     * @throws AssertionError if they differ: an error of the reader, not of the protocol
     */
    public List<String> validate(Protocol<?> protocol, Reading reading) {
        return compared(protocol, reading).notes();
    }

    private <P extends RoundProcess<?, ?>> Report verified(Protocol<P> protocol, Set<String> claims) {
        long start = System.nanoTime();
        Reading reading = reader.read(protocol);
        String className = protocol.type().getName();
        if (reading.system().isEmpty()) {
            List<Report.Refusal> refusals = reading.refusals().stream()
                    .map(refusal -> new Report.Refusal(Proofs.place(className, refusal.where()), refusal.toString()))
                    .toList();
            return report(
                    protocol,
                    List.of(),
                    "",
                    refusals,
                    List.of(),
                    List.of(),
                    Report.Validation.NONE,
                    List.of(),
                    Optional.empty(),
                    start);
        }
        try (Workers workers = new Workers(options.threads(), progress::at)) {
            return judged(protocol, reading, claims, workers, start);
        }
    }

    private <P extends RoundProcess<?, ?>> Report judged(
            Protocol<P> protocol, Reading reading, Set<String> claims, Workers workers, long start) {
        TransitionSystem whole = reading.system().orElseThrow();
        TransitionSystem asked = claims.isEmpty() ? whole : whole.withClaims(claims);
        TransitionSystem system = RoutineInvariants.added(reader, protocol, asked, prover);
        TransitionSystem read = reading.read().orElseThrow();
        Future<Compared> comparing = workers.start(() -> compared(protocol, reading));
        Judgement<P> judgement = new Judgement<>(
                protocol, new Session(system, prover), options, searcher, workers, progress, store, new Culprits(read));
        Judgement.Verdicts verdicts;
        try {
            verdicts = judgement.verdicts();
        } catch (AssertionError e) {
            // if the code was misread, report that error, since it caused this one
            Workers.result(comparing);
            throw e;
        }
        Compared compared = Workers.result(comparing);
        List<String> notes = new ArrayList<>(reading.notes());
        notes.addAll(RoutineInvariants.notes(system));
        notes.addAll(compared.notes());
        notes.addAll(verdicts.notes());
        notes.addAll(Specifications.leftOut(protocol.type()));
        leftOut(whole, system).ifPresent(notes::add);
        Optional<SecondOpinion> opinion =
                second.map(solver -> opinion(workers, solver, judgement.proofs(), verdicts.decided()));
        stoppedByClock().ifPresent(notes::add);
        List<Report.RoundReport> rounds = system.rounds().stream()
                .map(round -> new Report.RoundReport(
                        round.name(), Proofs.place(protocol.type().getName(), round.where())))
                .toList();
        return report(
                protocol,
                rounds,
                system.print(),
                List.of(),
                verdicts.claims(),
                notes,
                compared.validation(),
                verdicts.explored(),
                opinion,
                start);
    }

    /** A note on how many claims were left out, if any. */
    private static Optional<String> leftOut(TransitionSystem whole, TransitionSystem asked) {
        int count = whole.claims().size()
                + whole.terminations().size()
                - asked.claims().size()
                - asked.terminations().size();
        return count == 0
                ? Optional.empty()
                : Optional.of(
                        "only some claims were asked for, and the invariants, on which they rest: nothing is said of "
                                + count + (count == 1 ? " other claim" : " others"));
    }

    /** How what was read was compared with the running code, and what a reader should know of that. */
    private record Compared(Report.Validation validation, List<String> notes) {}

    private <P extends RoundProcess<?, ?>> Compared compared(Protocol<P> protocol, Reading reading) {
        TransitionSystem system = reading.system().orElseThrow();
        TransitionSystem read = reading.read().orElseThrow();
        Validator<P> validator = new Validator<>(protocol, read, reading.constants(), options.validationSeed());
        validator.runRandom(options.validationCases());
        Validator<P> ofProved = Validator.uncovered(protocol, system, reading.constants(), options.validationSeed());
        ofProved.runRandom(options.validationCases());
        List<String> notes = new ArrayList<>();
        int skipped =
                Math.max(validator.result().impossible(), ofProved.result().impossible());
        if (2 * skipped > options.validationCases()) {
            notes.add(skipped + " of " + options.validationCases() + " random cases were not compared with the running"
                    + " code, since a constructor does not accept their values; more cases make up for that");
        }
        Forms.compare(prover, read, system, notes);
        Report.Validation validation = new BranchCases(searcher, read, validator).run();
        notes.addAll(validation.notes());
        return new Compared(validation, notes);
    }

    /** A note that checks timed out, if any did. */
    private Optional<String> stoppedByClock() {
        int stopped = prover.stoppedByClock() + searcher.stoppedByClock();
        return stopped == 0
                ? Optional.empty()
                : Optional.of("the clock ended " + stopped + (stopped == 1 ? " check" : " checks")
                        + " of the solver before the effort allowed was used, as this machine is slow: what is unknown"
                        + " here may be decided on a faster one");
    }

    private SecondOpinion opinion(
            Workers workers, SecondSolver solver, Proofs<?> proofs, Map<Obligation, ObligationReport> decided) {
        List<Obligation> proved = decided.keySet().stream()
                .filter(obligation -> decided.get(obligation).verdict() instanceof Verdict.Proved)
                .toList();
        List<SecondOpinion.Opinion> opinions = workers.all(
                proved,
                obligation -> "second solver: " + obligation.name(),
                obligation -> opinion(
                        solver, obligation, proofs.certificate(obligation).orElseThrow()));
        return new SecondOpinion(solver.name(), opinions);
    }

    private SecondOpinion.Opinion opinion(SecondSolver solver, Obligation obligation, Certificate certificate) {
        try {
            return SecondOpinion.of(solver, obligation.name(), prover.evidence(certificate));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the verification was interrupted", e);
        }
    }

    private Report report(
            Protocol<?> protocol,
            List<Report.RoundReport> rounds,
            String relations,
            List<Report.Refusal> refusals,
            List<Report.ClaimReport> claims,
            List<String> notes,
            Report.Validation validation,
            List<Report.Explored> explored,
            Optional<SecondOpinion> opinion,
            long start) {
        Map<String, String> environment = new LinkedHashMap<>();
        environment.put("classes", protocol.identity());
        environment.put("origin", protocol.origin());
        environment.put("solver", Prover.version());
        environment.put(
                "seed", Integer.toString(options.proving().attempts().get(0).seed()));
        environment.put("java", System.getProperty("java.version"));
        return new Report(
                protocol.name(),
                protocol.type().getName(),
                rounds,
                relations,
                refusals,
                claims,
                notes,
                validation,
                explored,
                prover.stoppedByClock() + searcher.stoppedByClock(),
                environment,
                opinion,
                Duration.ofNanos(System.nanoTime() - start));
    }
}
