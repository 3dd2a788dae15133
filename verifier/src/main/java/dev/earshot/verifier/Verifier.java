package dev.earshot.verifier;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.account.Account;
import dev.earshot.specs.account.Wording;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.counterexample.UnreadCode;
import dev.earshot.verifier.diagnosis.ReportNotes;
import dev.earshot.verifier.obligation.Obligation;
import dev.earshot.verifier.routine.RoutineInvariants;
import dev.earshot.verifier.session.Scheduler;
import dev.earshot.verifier.session.Workers;
import dev.earshot.verifier.smt.Certificate;
import dev.earshot.verifier.smt.Evidence;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.store.ProtocolCode;
import dev.earshot.verifier.store.Results;
import dev.earshot.verifier.transition.TransitionSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.function.Function;

/**
 * Verifies protocols: reads the compiled code and its claims, proves the claims for every n, and shows an executed run
 * for each false claim.
 */
public final class Verifier {
    private final Options options;
    private final Progress progress;
    private final Reader reader;
    private final ProofStore store;
    private final Optional<SecondSolver> second;
    private final Set<Scheduler> running = ConcurrentHashMap.newKeySet();
    private volatile boolean isCancelled;

    /** A verifier with the usual options, quoting sources where builds customarily keep them. */
    public Verifier() {
        this(Options.usual(), Progress.none(), Reader.create(), ProofStore.none());
    }

    /** A verifier with these options that proves everything anew. */
    public Verifier(Options options, Progress progress, Reader reader) {
        this(options, progress, reader, ProofStore.none());
    }

    /** A verifier with these options that reuses the results in the store. */
    public Verifier(Options options, Progress progress, Reader reader, ProofStore store) {
        this(options, progress, reader, store, Optional.empty());
    }

    /**
     * A verifier with these options that reuses the results in the store.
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
     * @param claims their names; {@code definedness} asks only that no operation fails
     * @throws IllegalArgumentException if it has no claim or termination of such a name
     * @throws Disagreement if a run among two or three processes breaks a claim that was proved
     * @throws AssertionError if Earshot contradicts itself: an error of the verifier, not of the protocol
     */
    public Report verify(Protocol<?> protocol, Set<String> claims) {
        for (String claim : claims) {
            if (!Accounting.isDefinedness(claim) && !Account.of(protocol.spec()).has(claim)) {
                throw new IllegalArgumentException(protocol.name() + " has no claim \"" + claim + "\"");
            }
        }
        return verified(protocol, claims);
    }

    /** Makes running verifications end soon, with unknown for what is not decided; callable from any thread. */
    public void cancel() {
        isCancelled = true;
        running.forEach(Scheduler::cancel);
    }

    /**
     * Compares a reading with the running code, as every verification does.
     *
     * @return what the comparison left open, as notes
     * @throws AssertionError if they differ: an error of the reader, not of the protocol
     */
    public List<String> validate(Protocol<?> protocol, Reading reading) {
        return scheduled(scheduler -> new Translation<>(
                        protocol, reading, new ProtocolCode(protocol), options, results(scheduler), scheduler)
                .await()
                .notes());
    }

    private <R> R scheduled(Function<Scheduler, R> work) {
        Scheduler scheduler = new Scheduler(options.threads(), progress::at);
        running.add(scheduler);
        try (scheduler) {
            if (isCancelled) {
                scheduler.cancel();
            }
            return work.apply(scheduler);
        } finally {
            running.remove(scheduler);
        }
    }

    private Results results(Scheduler scheduler) {
        return new Results(store, () -> scheduler.isCancelled() || scheduler.stoppedByClock() > 0);
    }

    private <P extends RoundProcess<?, ?>> Report verified(Protocol<P> protocol, Set<String> claims) {
        return scheduled(scheduler -> verified(protocol, claims, scheduler));
    }

    private <P extends RoundProcess<?, ?>> Report verified(
            Protocol<P> protocol, Set<String> claims, Scheduler scheduler) {
        long start = System.nanoTime();
        Results results = results(scheduler);
        // the solver is loaded while the code is read
        Future<Prover> loading = scheduler.workers().start(() -> {
            results.prepare();
            return scheduler.prover(options.proving());
        });
        Reading reading = reader.read(protocol);
        Prover prover = Workers.result(loading);
        String className = protocol.type().getName();
        if (reading.system().isEmpty()) {
            List<Report.Refusal> refusals = reading.refusals().stream()
                    .map(refusal -> new Report.Refusal(Proofs.place(className, refusal.where()), refusal.toString()))
                    .toList();
            UnreadCode searched = UnreadCode.search(protocol, claims, scheduler::isCancelled);
            return new Report(
                    protocol.name(),
                    className,
                    List.of(),
                    "",
                    refusals,
                    Accounting.unread(protocol, claims, searched.runs()),
                    List.of(searched.note()),
                    Report.Validation.NONE,
                    List.of(),
                    0,
                    environment(protocol),
                    Optional.empty(),
                    Duration.ofNanos(System.nanoTime() - start));
        }
        TransitionSystem whole = reading.system().orElseThrow();
        TransitionSystem asked = claims.isEmpty() ? whole : whole.withClaims(claims);
        TransitionSystem system = withRoutine(RoutineInvariants.of(reader, protocol, asked), prover, results);
        ProtocolCode code = new ProtocolCode(protocol);
        Translation<P> translation = new Translation<>(protocol, reading, code, options, results, scheduler);
        Verification.Verdicts verdicts;
        try {
            verdicts = new Verification<>(
                            protocol, reading.read().orElseThrow(), system, code, options, results, scheduler, progress)
                    .verdicts(translation);
        } catch (AssertionError e) {
            // if the code was misread, report that error, since it caused this one
            translation.await();
            throw e;
        }
        Translation.Compared compared = translation.await();
        List<String> notes = new ArrayList<>(Wording.replaced(protocol));
        if (verdicts.claims().isEmpty() && claims.stream().anyMatch(Accounting::isDefinedness)) {
            notes.add("the code has no operation that can fail, so definedness needs no proof");
        }
        leftOut(whole, system).ifPresent(notes::add);
        Optional<SecondOpinion> opinion =
                second.map(solver -> opinion(scheduler.workers(), solver, prover, verdicts.decided()));
        stoppedByClock(scheduler.stoppedByClock()).ifPresent(notes::add);
        return new Report(
                protocol.name(),
                className,
                system.rounds().stream()
                        .map(round -> new Report.RoundReport(round.name(), Proofs.place(className, round.where())))
                        .toList(),
                system.print(),
                List.of(),
                Accounting.claims(
                        protocol, claims, scheduler.isCancelled() ? unchecked(verdicts.claims()) : verdicts.claims()),
                ReportNotes.joined(List.of(
                        reading.notes(),
                        RoutineInvariants.notes(system),
                        ReportNotes.onSelfChecks(compared.notes()),
                        verdicts.notes(),
                        notes)),
                compared.validation(),
                verdicts.explored(),
                scheduler.stoppedByClock(),
                environment(protocol),
                opinion,
                Duration.ofNanos(System.nanoTime() - start));
    }

    /** Which routine invariants were chosen. They have obligations like any other, so the choice is not trusted. */
    private record Chosen(List<String> invariants) {}

    private TransitionSystem withRoutine(RoutineInvariants routine, Prover prover, Results results) {
        return routine.with(
                routine.isNeedless()
                        ? List.of()
                        : results.of(
                                        Chosen.class,
                                        () -> List.of(routine.system(), routine.guesses(), options.proving()))
                                .orElse(() -> new Chosen(routine.chosen(prover)))
                                .invariants());
    }

    /** A cancellation may have cut a cross-check short, and no claim is proved without all of them. */
    private static List<ClaimReport> unchecked(List<ClaimReport> claims) {
        Verdict unknown = new Verdict.Unknown("cancelled, perhaps before the cross-checks ended", Optional.empty(), "");
        return claims.stream()
                .map(it -> it.verdict() instanceof Verdict.Proved
                        ? new ClaimReport(it.name(), it.kind(), it.where(), unknown, it.scope(), it.obligations())
                        : it)
                .toList();
    }

    /** A note on how many claims were left out, if any. */
    private static Optional<String> leftOut(TransitionSystem whole, TransitionSystem asked) {
        int count = whole.claims().size()
                + whole.terminations().size()
                - asked.claims().size()
                - asked.terminations().size();
        return count == 0
                ? Optional.empty()
                : Optional.of("only the selected claims and the invariants were verified, and not " + count
                        + (count == 1 ? " other claim" : " others"));
    }

    /** A note that checks timed out, if any did. */
    private static Optional<String> stoppedByClock(int stopped) {
        return stopped == 0
                ? Optional.empty()
                : Optional.of("the clock ended " + stopped + (stopped == 1 ? " check" : " checks")
                        + " of the solver before the effort allowed was used, as this machine is slow: what is unknown"
                        + " here may be decided on a faster one");
    }

    private static SecondOpinion opinion(
            Workers workers, SecondSolver solver, Prover prover, Map<Obligation, Proofs.Decision> decided) {
        List<Obligation> proved = decided.keySet().stream()
                .filter(obligation -> decided.get(obligation).isProved())
                .toList();
        // no proof is from a store, so each has its certificate
        List<SecondOpinion> opinions = workers.all(
                proved,
                obligation -> "second solver: " + obligation.name(),
                obligation -> opinion(
                        solver,
                        prover,
                        obligation,
                        ((Outcome.Proved) decided.get(obligation).outcome().orElseThrow()).certificate()));
        return SecondOpinion.joined(solver.name(), opinions);
    }

    private static SecondOpinion opinion(
            SecondSolver solver, Prover prover, Obligation obligation, Certificate certificate) {
        try {
            return SecondOpinion.of(solver, obligation.name(), Evidence.of(prover, certificate));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("the verification was interrupted", e);
        }
    }

    private Map<String, String> environment(Protocol<?> protocol) {
        Map<String, String> environment = new LinkedHashMap<>();
        environment.put("classes", protocol.identity());
        environment.put("origin", protocol.origin());
        environment.put("solver", Prover.version());
        environment.put(
                "seed", Integer.toString(options.proving().attempts().get(0).seed()));
        environment.put("java", System.getProperty("java.version"));
        return environment;
    }
}
