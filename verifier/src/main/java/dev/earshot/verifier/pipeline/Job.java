package dev.earshot.verifier.pipeline;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.account.Wording;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Accounting;
import dev.earshot.verifier.Backend;
import dev.earshot.verifier.Inferred;
import dev.earshot.verifier.Internals;
import dev.earshot.verifier.Liveness;
import dev.earshot.verifier.Options;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.SecondOpinion;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.ClosingRule;
import dev.earshot.verifier.bytecode.Reading;
import dev.earshot.verifier.composition.Composition;
import dev.earshot.verifier.counterexample.UnreadCode;
import dev.earshot.verifier.diagnosis.ReportNotes;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.routine.RoutineInvariants;
import dev.earshot.verifier.session.Memo;
import dev.earshot.verifier.session.Scheduler;
import dev.earshot.verifier.session.Workers;
import dev.earshot.verifier.smt.Certificate;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.store.ProtocolCode;
import dev.earshot.verifier.store.Results;
import dev.earshot.verifier.transition.RoundSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Supplier;

/**
 * One verification, from the class files to the report.
 *
 * @param <P> the processes
 */
final class Job<P extends RoundProcess<?, ?>> {
    private final long start = System.nanoTime();
    private final Protocol<P> protocol;
    private final String className;
    private final Set<String> claims;
    private final Backend.Setup setup;
    private final Options options;
    private final Scheduler scheduler;
    private final Results results;
    private final ProtocolCode code;
    /** The proofs for a second solver, with those of the parts. */
    private final Map<ProofObligation, Certificate> proofs = new LinkedHashMap<>();

    private final List<ClosingRule> rules = new ArrayList<>();

    private List<String> restsOn = List.of();
    private boolean isPart;

    /** A verification of these claims, or of all if none is named. */
    Job(Protocol<P> protocol, Set<String> claims, Backend.Setup setup, Scheduler scheduler) {
        this.protocol = protocol;
        this.className = protocol.type().getName();
        this.claims = claims;
        this.setup = setup;
        this.options = setup.options();
        this.scheduler = scheduler;
        this.results = new Results(setup.store(), () -> scheduler.isCancelled() || scheduler.stoppedByClock() > 0);
        this.code = new ProtocolCode(protocol);
    }

    Translation<P> translation(Reading reading) {
        return new Translation<>(protocol, reading, code, options, results, scheduler);
    }

    Report report() {
        // the solver is loaded while the code is read
        Future<Prover> loading = scheduler.workers().start(() -> {
            results.prepare();
            return scheduler.prover(options.proving());
        });
        Reading reading = setup.reader().readWithRules(protocol, rules::add);
        Prover prover = Workers.result(loading);
        if (reading.system().isEmpty()) {
            return unread(reading);
        }
        Composition composed =
                Composition.of(protocol, reading.system().orElseThrow().model(), this::ofPart);
        restsOn = composed.notes();
        RoundSystem whole = composed.system();
        RoundSystem asked = claims.isEmpty() ? whole : whole.withClaims(claims);
        RoundSystem system = withRoutine(RoutineInvariants.of(setup.reader(), protocol, asked), prover);
        // the parts have had all random cases on the same code; the solver still makes one for each branch that is
        // missed
        Translation<P> translation = system.settled().size() < 2
                ? translation(reading)
                : new Translation<>(
                        protocol,
                        reading,
                        code,
                        options.validating((int) ((options.validationCases() + 3L) / 4)),
                        results,
                        scheduler);
        Verdicts verdicts;
        Context<P> stated;
        SavedLemmas<P> saved;
        try {
            stated = new Context<>(
                    protocol, reading.read().orElseThrow().model(), system, code, results, scheduler, setup);
            boolean infers = setup.inference() == Backend.Inference.PROVE;
            saved = new SavedLemmas<>(stated, whole, setup.lemmas().filter(any -> infers));
            Context<P> context = infers ? saved.entry().find().map(stated::with).orElse(stated) : stated;
            verdicts = new Verification<>(context, translation, saved).verdicts();
        } catch (AssertionError e) {
            // if the code was misread, report that error, since it caused this one
            translation.await();
            throw e;
        }
        return assembled(reading, stated, saved, verdicts, translation.await(), prover);
    }

    private Report ofPart(Protocol<?> part) {
        Job<?> job = new Job<>(
                part,
                Set.of(),
                new Backend.Setup(
                        options,
                        Progress.none(),
                        setup.reader(),
                        setup.store(),
                        setup.second(),
                        setup.inference(),
                        setup.lemmas()),
                scheduler);
        job.isPart = true;
        Report report = job.report();
        proofs.putAll(job.proofs);
        return report;
    }

    private Report unread(Reading reading) {
        List<Report.Refusal> refusals = reading.refusals().stream()
                .map(refusal -> new Report.Refusal(Internals.place(className, refusal.where()), refusal.toString()))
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
                environment(),
                Optional.empty(),
                Duration.ofNanos(System.nanoTime() - start));
    }

    private Report assembled(
            Reading reading,
            Context<P> stated,
            SavedLemmas<P> saved,
            Verdicts verdicts,
            Translation.Compared compared,
            Prover prover) {
        RoundSystem system = stated.system;
        List<String> notes = new ArrayList<>(Wording.replaced(protocol));
        if (verdicts.claims().isEmpty() && claims.stream().anyMatch(Accounting::isDefinedness)) {
            notes.add("the code has no operation that can fail, so definedness needs no proof");
        }
        leftOut(reading.system().orElseThrow().model(), system).ifPresent(notes::add);
        boolean proves = verdicts.claims().stream().anyMatch(it -> it.verdict() instanceof Verdict.Proved);
        List<String> unscaled = proves && !scheduler.isCancelled()
                ? new Miniatures(setup, results, scheduler).validate(protocol, code)
                : List.of();
        setup.second().ifPresent(any -> proofs.putAll(certificates(verdicts)));
        Optional<SecondOpinion> opinion = setup.second()
                .filter(any -> !isPart)
                .map(solver -> Internals.opinion(scheduler.workers(), solver, prover, proofs));
        int stopped = scheduler.stoppedByClock();
        stoppedByClock(stopped).ifPresent(notes::add);
        List<ClaimReport> decided =
                doubt(opinion).map(why -> unproved(verdicts.claims(), why)).orElse(verdicts.claims());
        revocable(decided).ifPresent(notes::add);
        notes.addAll(saved.close(
                verdicts, claims.isEmpty() && !options.quick() && doubt(opinion).isEmpty()));
        List<Liveness> liveness =
                isPart ? List.of() : new LivenessTasks(stated, verdicts.lemmas(), rules).of(decided, className);
        return new Report(
                protocol.name(),
                className,
                system.rounds().stream()
                        .map(round -> new Report.RoundReport(round.name(), Internals.place(className, round.where())))
                        .toList(),
                system.print(),
                List.of(),
                Accounting.claims(protocol, claims, decided, inferred(verdicts, system), liveness),
                ReportNotes.of(restsOn)
                        .and(reading.notes())
                        .and(RoutineInvariants.notes(system))
                        .andSelfChecks(compared.notes())
                        .andSelfChecks(beyondSmallGroups(compared.validation()))
                        .andSelfChecks(unscaled)
                        .and(verdicts.notes())
                        .and(notes)
                        .view(),
                compared.validation(),
                verdicts.explored(),
                stopped,
                environment(),
                opinion,
                Duration.ofNanos(System.nanoTime() - start));
    }

    private Optional<Inferred> inferred(Verdicts verdicts, RoundSystem system) {
        return verdicts.lemmas().isEmpty() && verdicts.open().isEmpty()
                ? Optional.empty()
                : Optional.of(new Inferred(
                        verdicts.lemmas().statements(),
                        verdicts.lemmas().rounds(system),
                        verdicts.open(),
                        withoutInference(protocol, claims, setup)));
    }

    /** Static, so that a report holds on to no solver. */
    private static Supplier<Report> withoutInference(Protocol<?> protocol, Set<String> claims, Backend.Setup setup) {
        Verifier verifier =
                new Verifier(setup.options(), Progress.none(), setup.reader(), setup.store()).inferring(false);
        Memo<Set<String>, Report> once = new Memo<>(asked -> verifier.verify(protocol, asked));
        return () -> once.of(claims);
    }

    /** Which routine invariants were chosen. They have obligations like any other, so the choice is not trusted. */
    private record Chosen(List<String> invariants) {}

    private RoundSystem withRoutine(RoutineInvariants routine, Prover prover) {
        return routine.with(
                routine.isNeedless()
                        ? List.of()
                        : results.of(
                                        Chosen.class,
                                        () -> List.of(routine.system(), routine.guesses(), options.proving()))
                                .orElse(() -> new Chosen(routine.chosen(prover)))
                                .invariants());
    }

    /** Why no proof counts: a cross-check may have been cut short, or one has shown a fault of Earshot or a solver. */
    private Optional<String> doubt(Optional<SecondOpinion> opinion) {
        return scheduler.isCancelled()
                ? Optional.of("cancelled, perhaps before the cross-checks ended")
                : opinion.filter(it -> it.count(SecondOpinion.Outcome.CONTRADICTED) > 0)
                        .map(any -> "the second solver contradicts a proof, so none is relied on");
    }

    private static List<ClaimReport> unproved(List<ClaimReport> claims, String why) {
        Verdict unknown = new Verdict.Unknown(why, Optional.empty(), "");
        return claims.stream()
                .map(it -> it.verdict() instanceof Verdict.Proved
                        ? new ClaimReport(it.name(), it.kind(), it.where(), unknown, it.scope(), it.obligations())
                        : it)
                .toList();
    }

    private static List<String> beyondSmallGroups(Report.Validation validation) {
        return validation.nowhere() == 0
                ? List.of()
                : List.of(validation.nowhere() + " of " + validation.ways() + " branch outcomes were not covered by"
                        + " translation validation, and no state of up to 3 processes with small integers takes them");
    }

    /** A note if agreement is proved of outputs that may change; engines put out the first. */
    private Optional<String> revocable(List<ClaimReport> decided) {
        Class<?> agreement = Consensus.agreement().getClass();
        return protocol.spec().claims().stream()
                .filter(claim -> claim instanceof Claim.OfState<P> state && agreement.isInstance(state.claim()))
                .filter(claim -> !isPart && !protocol.spec().agreesOnOutput())
                .filter(claim -> decided.stream()
                        .anyMatch(it -> it.name().equals(claim.name()) && it.verdict() instanceof Verdict.Proved))
                .findFirst()
                .map(claim -> "\"" + claim.name() + "\" compares the outputs of one round, so results can still differ"
                        + " if an output changes; claim Consensus.irrevocability() as well");
    }

    /** A note on how many claims were left out, if any. */
    private static Optional<String> leftOut(RoundSystem whole, RoundSystem asked) {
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

    private Map<String, String> environment() {
        Map<String, String> environment = new LinkedHashMap<>();
        environment.put("classes", protocol.identity());
        environment.put("origin", protocol.origin());
        environment.put("solver", Prover.version());
        environment.put(
                "seed", Integer.toString(options.proving().attempts().get(0).seed()));
        environment.put("java", System.getProperty("java.version"));
        return environment;
    }

    /** Beside a second solver no proof is from a store, so each has its certificate. */
    private static Map<ProofObligation, Certificate> certificates(Verdicts verdicts) {
        Map<ProofObligation, Certificate> proved = new LinkedHashMap<>();
        verdicts.decided().forEach((obligation, decision) -> {
            if (decision.isProved()) {
                proved.put(obligation, ((Outcome.Proved) decision.outcome().orElseThrow()).certificate());
            }
        });
        return proved;
    }
}
