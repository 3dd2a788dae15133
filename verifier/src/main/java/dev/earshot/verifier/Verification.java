package dev.earshot.verifier;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Proofs.Decision;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Report.ObligationReport;
import dev.earshot.verifier.counterexample.Counterexamples;
import dev.earshot.verifier.counterexample.Culprits;
import dev.earshot.verifier.counterexample.SampledRuns;
import dev.earshot.verifier.diagnosis.ReportNotes;
import dev.earshot.verifier.independence.Readings;
import dev.earshot.verifier.obligation.Obligation;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.obligation.Premises;
import dev.earshot.verifier.session.BranchNotes;
import dev.earshot.verifier.session.Scheduler;
import dev.earshot.verifier.session.Session;
import dev.earshot.verifier.session.SmallestGroups;
import dev.earshot.verifier.session.Workers;
import dev.earshot.verifier.smt.Outcome;
import dev.earshot.verifier.smt.Prover;
import dev.earshot.verifier.store.ProtocolCode;
import dev.earshot.verifier.store.Results;
import dev.earshot.verifier.store.StoredRun;
import dev.earshot.verifier.transition.GoodRounds;
import dev.earshot.verifier.transition.StatedClaim;
import dev.earshot.verifier.transition.TransitionSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * The graph of the tasks that decide the claims of one protocol.
 *
 * <pre>
 * proofs, small groups ──┬─ all proved ───────────────────────────────────→ branches, runs, exploration ─→ verdicts
 * first exploration ─────┴─ else: runs against claims → proofs that are left → advice → more runs ───────↗
 * </pre>
 *
 * <p>The proofs start on the guess that no run breaks a claim. If one does, they are cancelled and their results are
 * dropped, finished or not. So the verdicts do not depend on which task ends first.
 *
 * @param <P> the processes
 */
@NullMarked
final class Verification<P extends RoundProcess<?, ?>> {
    /** How long proofs may keep the first exploration waiting for a thread. */
    private static final Duration HEAD_START = Duration.ofSeconds(2);

    private final Protocol<P> protocol;
    private final TransitionSystem read;
    private final TransitionSystem system;
    private final ProtocolCode code;
    private final Options options;
    private final Results results;
    private final Scheduler scheduler;
    private final Progress progress;
    private final Instances<P> instances;
    private final Culprits culprits;
    private final Prover prover;
    private final Session session;
    private final List<Obligation> obligations;

    /** The refuted claims and decided obligations that were reported; a task may run again after a cancellation. */
    private final Set<Object> reported = ConcurrentHashMap.newKeySet();

    private Optional<Advice> earlyAdvice = Optional.empty();
    private boolean hasToldAll;

    /** The verdicts, the runs that they met, and what a reader should know besides. */
    record Verdicts(
            Map<Obligation, Decision> decided,
            List<ClaimReport> claims,
            List<Report.Explored> explored,
            List<String> notes) {}

    /**
     * That no run of the first exploration breaks a claim.
     *
     * @param largest the largest group that the budget let it enter
     */
    private record Unbroken(int largest) {}

    /**
     * A verification that has not begun.
     *
     * @param read the protocol as its code says it
     * @param system what is to be proved
     */
    Verification(
            Protocol<P> protocol,
            TransitionSystem read,
            TransitionSystem system,
            ProtocolCode code,
            Options options,
            Results results,
            Scheduler scheduler,
            Progress progress) {
        this.protocol = protocol;
        this.read = read;
        this.system = system;
        this.code = code;
        this.options = options;
        this.results = results;
        this.scheduler = scheduler;
        this.progress = progress;
        this.culprits = new Culprits(read);
        Instances<P> made = Instances.of(protocol);
        this.instances = new Instances<>(values -> withReading(made.loader().load(values)), made.parameters());
        this.prover = scheduler.prover(options.proving());
        SmallestGroups groups = results.of(
                        SmallestGroups.class, () -> List.of(new Premises(system).constraints(), options.proving()))
                .orElse(() -> SmallestGroups.of(prover, system));
        this.session = new Session(system, prover, groups);
        this.obligations = session.obligations();
    }

    /** Parameters are read as symbols, so one reading serves the explorer for all their values. */
    private Protocol<P> withReading(Protocol<P> instance) {
        Readings.offer(instance, Optional.of(read));
        return instance;
    }

    /**
     * Runs the graph.
     *
     * @param translation has other tasks for the threads that the proofs leave idle
     * @throws Disagreement if a run breaks a claim that was proved
     */
    Verdicts verdicts(Translation<P> translation) {
        Runnable crossChecks = () -> translation.start(system, obligations);
        Guess guess = new Guess();
        Optional<Map<Obligation, Decision>> attempted = options.quick() ? Optional.empty() : guess.attempt(crossChecks);
        if (attempted.isPresent() && isProved(attempted.get(), each -> true)) {
            Side side = new Side(attempted.get(), true);
            return side.verdicts(guess.crossCheck());
        }
        crossChecks.run();
        RunSearches<P> runs = guess.firstRuns();
        Proofs<P> anew = proofs(prover);
        boolean passesSmallGroups =
                guess.isCancelled() ? runs.broken().isEmpty() && anew.refuted().isEmpty() : attempted.isPresent();
        if (passesSmallGroups) {
            runs.sample(SampledRuns.Stage.THOROUGH, () -> false);
        }
        // the guess counts only if it has done just what would have been done after these runs
        boolean counts =
                !guess.isCancelled() && (attempted.isEmpty() || runs.broken().isEmpty());
        Proofs<P> proofs = counts ? guess.proofs : anew;
        Map<Obligation, Decision> decided = attempted.filter(any -> counts).orElseGet(() -> {
            runs.beforeProofs(obligations, proofs.refuted(), proofs::remainder);
            return proofs.decide(runs.broken().keySet());
        });
        tellAll(decided);
        runs.afterProofs(failed(decided), proofs::remainder, () -> adviseEarly(decided));
        return new Side(decided, runs.broken().isEmpty() && isProved(decided, each -> true)).verdicts(runs);
    }

    /** Advises while no run breaks a claim, and returns whether that has shown that none can. */
    private boolean adviseEarly(Map<Obligation, Decision> decided) {
        if (options.quick() || scheduler.isCancelled()) {
            return false;
        }
        List<ClaimReport> claims =
                new Conclusions(system, protocol, decided, Map.of(), Set.of(), false, culprits).claims();
        Advice begun = advice(claims, decided);
        earlyAdvice = Optional.of(begun);
        begun.giveEarly(claims, claim -> {
            if (!scheduler.isCancelled()) {
                progress.advised(claim);
            }
        });
        return begun.lacksOnlyInvariants();
    }

    private Advice advice(List<ClaimReport> claims, Map<Obligation, Decision> decided) {
        Map<Obligation, Outcome> outcomes = new LinkedHashMap<>();
        decided.forEach((obligation, decision) -> decision.outcome()
                .filter(any -> !decision.isProved())
                .ifPresent(outcome -> outcomes.put(obligation, outcome)));
        return new Advice(claims, protocol, session, prover, options, obligations, outcomes);
    }

    /** The first proofs and the first runs, side by side. */
    private final class Guess {
        private final Prover own = scheduler.prover(options.proving());
        private final Proofs<P> proofs = proofs(own);
        private final RunSearches<P> runs = searches(this::isDropped, this::refuted);
        private final FutureTask<Map<String, Unbroken>> exploring = scheduler.task("first runs", this::explore);

        private volatile boolean isAttempting;
        private volatile boolean isConfirmed;
        /** Whether a proof has failed, so that all claims have to be explored. */
        private volatile boolean hasFailed;
        /** Whether the exploration leaves out claims that an earlier one has covered. */
        private volatile boolean isPartial;

        /** The decisions, unless a small group has a counterexample. */
        Optional<Map<Obligation, Decision>> attempt(Runnable crossChecks) {
            isAttempting = true;
            own.beforeLongAttempts(this::doubt);
            scheduler.atTheLatest(HEAD_START, exploring);
            Optional<Map<Obligation, Decision>> decided = proofs.attempt(
                    () -> {
                        scheduler.queue(exploring);
                        crossChecks.run();
                    },
                    proved -> {
                        // from here on a run against a claim contradicts a proof, and must not cancel it
                        isAttempting = false;
                        isConfirmed = true;
                        tellAll(proved);
                    });
            isAttempting = false;
            return decided;
        }

        /** A claim that resists the short attempts is often false in a large group, and sampling is the cheaper test. */
        private synchronized void doubt() {
            if (isAttempting) {
                exploring.run();
                Workers.result(exploring);
                runs.sample(SampledRuns.Stage.THOROUGH, () -> false);
            }
        }

        private void refuted(String claim, Trace run) {
            if (isAttempting) {
                own.cancel();
            }
            tell(claim, run);
        }

        private boolean isDropped() {
            return hasFailed && isPartial;
        }

        /** Explores the claims that the store does not have, and returns how far. */
        private Map<String, Unbroken> explore() {
            Set<String> claims = runs.open();
            Map<String, Unbroken> stored = new LinkedHashMap<>();
            if (!hasFailed) {
                claims.forEach(claim -> unbroken(claim).find().ifPresent(found -> stored.put(claim, found)));
            }
            isPartial = claims.removeAll(stored.keySet());
            // few claims tell fewer states apart, and would be explored further than all together
            int largest =
                    stored.values().stream().mapToInt(Unbroken::largest).max().orElse(Integer.MAX_VALUE);
            Unbroken found = new Unbroken(runs.explore(claims, largest));
            runs.sample(SampledRuns.Stage.BRIEF, () -> isConfirmed);
            return claims.stream().collect(Collectors.toMap(claim -> claim, claim -> found));
        }

        /** The first exploration as a cross-check of proofs. */
        RunSearches<P> crossCheck() {
            Map<String, Unbroken> explored = Workers.result(exploring);
            if (runs.broken().isEmpty()) {
                explored.forEach((claim, found) -> unbroken(claim).keep(found));
            }
            return runs;
        }

        /** The first exploration of all claims, whatever the store has: what it covers guides the later searches. */
        RunSearches<P> firstRuns() {
            hasFailed = true;
            exploring.run();
            Workers.result(exploring);
            if (!isPartial) {
                return runs;
            }
            RunSearches<P> again = searches(() -> false, Verification.this::tell);
            again.explore(again.open(), Integer.MAX_VALUE);
            again.sample(SampledRuns.Stage.BRIEF, () -> false);
            return again;
        }

        boolean isCancelled() {
            return own.isCancelled();
        }
    }

    private Results.Entry<Unbroken> unbroken(String claim) {
        return results.of(Unbroken.class, () -> ofRuns(read, claim));
    }

    /** The inputs of a search for runs that concerns one claim. */
    private List<?> ofRuns(TransitionSystem form, String claim) {
        return List.of(
                code.ofRuns(),
                code.ofStatement(claim),
                only(form, claim),
                session.groups(),
                options.searching(),
                List.of(options.runningInAll(), options.largestRun(), options.phases(), options.states()));
    }

    private static TransitionSystem only(TransitionSystem form, String claim) {
        return form.withClaims(Set.of(claim)).withInvariants(Set.of(claim));
    }

    private Proofs<P> proofs(Prover with) {
        return new Proofs<>(
                new Session(system, with, session.groups()),
                with,
                obligations,
                options,
                results,
                scheduler,
                new Counterexamples<>(instances.loader(), system),
                culprits,
                protocol.type().getName(),
                this::tell);
    }

    private RunSearches<P> searches(BooleanSupplier needless, BiConsumer<String, Trace> told) {
        return searches(system, needless, told);
    }

    private RunSearches<P> searches(TransitionSystem of, BooleanSupplier needless, BiConsumer<String, Trace> told) {
        return new RunSearches<>(
                protocol,
                instances,
                of,
                session.groups(),
                options,
                scheduler.prover(options.searching()),
                () -> scheduler.isCancelled() || needless.getAsBoolean(),
                told);
    }

    private void tell(String claim, Trace run) {
        if (reported.add(claim)) {
            progress.refuted(claim, run);
        }
    }

    private void tell(Obligation obligation, ObligationReport report) {
        if (reported.add(obligation)) {
            progress.decided(obligation.claim(), report);
        }
    }

    private void tellAll(Map<Obligation, Decision> decided) {
        if (!options.quick() && !scheduler.isCancelled() && !hasToldAll) {
            hasToldAll = true;
            progress.allDecided(decided.values().stream().map(Decision::report).toList());
        }
    }

    private static boolean isProved(Map<Obligation, Decision> decided, Predicate<Obligation> which) {
        return decided.entrySet().stream()
                .allMatch(
                        entry -> !which.test(entry.getKey()) || entry.getValue().isProved());
    }

    /** The obligations whose proof failed or that have a counterexample; they suggest that a run breaks a claim. */
    private Map<Obligation, ObligationReport> failed(Map<Obligation, Decision> decided) {
        Map<Obligation, ObligationReport> failed = new LinkedHashMap<>();
        decided.forEach((obligation, decision) -> failed.put(obligation, decision.report()));
        failed.values()
                .removeIf(each ->
                        each.verdict().isGood() || (options.quick() && each.verdict() instanceof Verdict.Unknown));
        return failed;
    }

    /** The tasks that follow the obligations. While one of these is open, they get little or nothing. */
    private final class Side {
        private final Map<Obligation, Decision> decided;
        private final boolean isAllProved;
        private final Meeting<P> meeting;
        private final Map<String, Future<Optional<Trace>>> reaching = new LinkedHashMap<>();
        private final Map<String, Future<Optional<Trace>>> starting = new LinkedHashMap<>();
        private final Optional<BranchNotes> branches;

        /** Queues them. */
        Side(Map<Obligation, Decision> decided, boolean isAllProved) {
            this.decided = decided;
            this.isAllProved = isAllProved;
            this.meeting =
                    new Meeting<>(instances, options.states(), results, () -> List.of(code.ofAll(), read), scheduler);
            if (isAllProved && !obligations.isEmpty()) {
                meeting.start();
            }
            for (StatedClaim claim : system.claims()) {
                if (claim.kind() == StatedClaim.Kind.REACHABLE) {
                    reaching.put(claim.name(), search(claim.name(), runs -> runs.reaching(claim, isAllProved)));
                }
            }
            for (GoodRounds chain : system.terminations()) {
                if (chain.start().isPresent()
                        && isProved(
                                decided,
                                each -> each.isFoundation() || each.claim().equals(chain.name()))) {
                    starting.put(chain.name(), search(chain.name(), runs -> runs.starting(chain)));
                }
            }
            this.branches = isAllProved && !obligations.isEmpty() && !options.quick()
                    ? Optional.of(new BranchNotes(session, options.proving(), results, scheduler))
                    : Optional.empty();
        }

        /** The search is given no other claim, so no other is in its key. */
        private Future<Optional<Trace>> search(String claim, Function<RunSearches<P>, Optional<Trace>> search) {
            return scheduler.later(
                    "runs: " + claim,
                    () -> StoredRun.of(
                            results.of(StoredRun.class, () -> List.of(ofRuns(system, claim), isAllProved)),
                            instances.loader()::load,
                            () -> search.apply(searches(only(system, claim), () -> false, (name, run) -> {}))));
        }

        Verdicts verdicts(RunSearches<P> runs) {
            Map<String, Trace> traces = new LinkedHashMap<>(runs.broken());
            for (StatedClaim assumption : system.assumptions()) {
                if (failed(decided).keySet().stream()
                        .anyMatch(each -> each.kind() == Obligation.Kind.ENFORCED
                                && each.claim().equals(assumption.name()))) {
                    runs.unenforced(assumption).ifPresent(trace -> traces.put(assumption.name(), trace));
                }
            }
            reaching.forEach((claim, run) -> Workers.result(run).ifPresent(trace -> traces.put(claim, trace)));
            Set<String> unreached = new LinkedHashSet<>(starting.keySet());
            unreached.removeIf(claim -> Workers.result(starting.get(claim)).isPresent());
            Conclusions conclusions =
                    new Conclusions(system, protocol, decided, traces, unreached, isAllProved, culprits);
            runs.broken().forEach((claim, run) -> {
                if (conclusions.excludesRunsAgainst(claim)) {
                    throw new Disagreement(
                            instances.loader().load(run.schedule().parameters()), claim, run);
                }
            });
            List<ClaimReport> claims = conclusions.claims();
            if (claims.stream().anyMatch(Meeting::isProved)) {
                meeting.start();
            }
            List<ClaimReport> advised = scheduler.isCancelled()
                    ? claims
                    : earlyAdvice
                            .filter(it -> it.fits(claims))
                            .orElseGet(() -> advice(claims, decided))
                            .advised(claims);
            List<Report.Explored> explored = meeting.of(claims);
            List<String> notes = new ArrayList<>();
            if (!obligations.isEmpty()) {
                notes.addAll(Conclusions.constraints(system));
                notes.addAll(Conclusions.renamed(system));
                notes.addAll(weaknesses());
            }
            return new Verdicts(
                    decided,
                    advised.stream().map(runs::withUnscheduled).toList(),
                    explored,
                    ReportNotes.joined(List.of(
                            notes,
                            branches.map(BranchNotes::await).orElse(List.of()),
                            runs.notes(),
                            ReportNotes.onSelfChecks(
                                    Meeting.note(explored).stream().toList()))));
        }

        /** Assumptions and conditions that are known to be possible in larger groups only. */
        private List<String> weaknesses() {
            List<String> notes = new ArrayList<>();
            decided.forEach((obligation, decision) -> decision.shown()
                    .filter(how -> obligation.kind() == Obligation.Kind.POSSIBLE && Obligations.smallestGroup(how) > 1)
                    .ifPresent(how ->
                            notes.add("\"" + obligation.name() + "\" is known to be satisfiable only for some n: "
                                    + how.goal().label())));
            return notes;
        }
    }
}
