package dev.earshot.verifier.pipeline;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.Internals;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.diagnosis.ReportNotes;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.obligation.Obligation;
import dev.earshot.verifier.obligation.Obligations;
import dev.earshot.verifier.obligation.ProofObligation;
import dev.earshot.verifier.pipeline.Proofs.Decision;
import dev.earshot.verifier.runs.RunSearches;
import dev.earshot.verifier.session.BranchNotes;
import dev.earshot.verifier.session.Workers;
import dev.earshot.verifier.store.StoredRun;
import dev.earshot.verifier.transition.GuidedClaim;
import dev.earshot.verifier.transition.RoundChain;
import dev.earshot.verifier.transition.StatedClaim;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The tasks that follow the obligations. While one of these is open, they get little or nothing.
 *
 * @param <P> the processes
 */
final class SideTasks<P extends RoundProcess<?, ?>> {
    private final Context<P> context;
    private final Map<ProofObligation, Decision> decided;
    private final boolean isAllProved;
    /** The cross-checks, if they could be queued before the verdicts are known. */
    private final Optional<CrossChecks<P>> early;

    private final Map<String, Future<Optional<Trace>>> reaching = new LinkedHashMap<>();
    private final Map<String, Future<Optional<Trace>>> starting = new LinkedHashMap<>();
    private final Optional<BranchNotes> branches;

    /** Queues them. */
    SideTasks(Context<P> context, Map<ProofObligation, Decision> decided, boolean isAllProved) {
        this.context = context;
        this.decided = decided;
        this.isAllProved = isAllProved;
        this.early = isAllProved && !context.obligations.isEmpty() && !context.scheduler.isCancelled()
                ? Optional.of(new CrossChecks<>(
                        context,
                        Proved.of(Stream.concat(
                                        context.system.claims().stream().map(GuidedClaim::name),
                                        context.system.terminations().stream().map(RoundChain::name))
                                .toList())))
                : Optional.empty();
        for (GuidedClaim claim : context.system.claims()) {
            if (claim.kind() == StatedClaim.Kind.REACHABLE) {
                reaching.put(claim.name(), search(claim.name(), runs -> runs.reaching(claim, isAllProved)));
            }
        }
        for (RoundChain chain : context.system.terminations()) {
            if (chain.start().isPresent()
                    && isProved(
                            decided, each -> each.isFoundation() || each.claim().equals(chain.name()))) {
                starting.put(chain.name(), search(chain.name(), runs -> runs.starting(chain)));
            }
        }
        // the branches of a sequence are those of its parts
        this.branches = context.system.settled().isEmpty()
                        && isAllProved
                        && !context.obligations.isEmpty()
                        && !context.options.quick()
                ? Optional.of(
                        new BranchNotes(context.session, context.options.proving(), context.results, context.scheduler))
                : Optional.empty();
    }

    /** The search is given no other claim, so no other is in its key. */
    private Future<Optional<Trace>> search(String claim, Function<RunSearches<P>, Optional<Trace>> search) {
        return context.scheduler.later(
                "runs: " + claim,
                () -> StoredRun.of(
                        context.results.of(
                                StoredRun.class, () -> List.of(context.ofRuns(context.system, claim), isAllProved)),
                        context.instances.loader()::load,
                        () -> search.apply(context.searches(
                                Context.only(context.system, claim), () -> false, (name, run) -> {}))));
    }

    /** Waits for the tasks, and gives the open claims the advice. */
    Verdicts verdicts(RunSearches<P> runs, UnaryOperator<List<ClaimReport>> advice, List<String> searched) {
        Map<String, Trace> traces = new LinkedHashMap<>(runs.broken());
        for (GuidedClaim assumption : context.system.assumptions()) {
            if (Verification.failed(decided, context.options).keySet().stream()
                    .anyMatch(each -> each.kind() == Obligation.Kind.ENFORCED
                            && each.claim().equals(assumption.name()))) {
                runs.unenforced(assumption).ifPresent(trace -> traces.put(assumption.name(), trace));
            }
        }
        reaching.forEach((claim, run) -> Workers.result(run).ifPresent(trace -> traces.put(claim, trace)));
        Set<String> unreached = new LinkedHashSet<>(starting.keySet());
        unreached.removeIf(claim -> Workers.result(starting.get(claim)).isPresent());
        Conclusions conclusions = new Conclusions(
                context.system, context.protocol, decided, traces, unreached, isAllProved, context.culprits);
        runs.broken().forEach((claim, run) -> {
            if (conclusions.excludesRunsAgainst(claim)) {
                throw Internals.disagreement(
                        context.instances.loader().load(run.schedule().parameters()), claim, run);
            }
        });
        List<ClaimReport> claims = conclusions.claims();
        Optional<CrossChecks<P>> checks = crossChecks(claims);
        List<ClaimReport> advised = context.scheduler.isCancelled() ? claims : advice.apply(claims);
        CrossChecks.Done done =
                checks.map(CrossChecks::await).orElse(new CrossChecks.Done(List.of(), ReportNotes.NONE));
        List<String> notes = new ArrayList<>();
        if (!context.obligations.isEmpty()) {
            notes.addAll(Conclusions.constraints(context.system));
            notes.addAll(Conclusions.renamed(context.system));
            notes.addAll(weaknesses());
            context.system.terminations().stream()
                    .filter(chain -> runs.broken().containsKey(chain.name())
                            && chain.links().size() == 1
                            && chain.links().get(0).conditions().size() > 1)
                    .forEach(
                            chain -> notes.add(
                                    "\"" + chain.name()
                                            + "\" has one good round, since each then is one round; if its conditions are for successive rounds, put then() between them"));
        }
        return new Verdicts(
                decided,
                advised.stream().map(runs::withUnscheduled).toList(),
                done.explored(),
                ReportNotes.of(notes)
                        .and(branches.map(BranchNotes::await).orElse(ReportNotes.NONE))
                        .and(searched)
                        .andSelfChecks(unsearched())
                        .andSelfChecks(givenUp())
                        .and(done.notes()),
                context.lemmas,
                Optional.empty());
    }

    /** The cross-checks of the proved claims, if there is one. */
    private Optional<CrossChecks<P>> crossChecks(List<ClaimReport> claims) {
        List<String> proved = claims.stream()
                .filter(claim -> claim.verdict() instanceof Verdict.Proved)
                .map(ClaimReport::name)
                .toList();
        // only what is enforced can be proved of code that may throw
        boolean mayThrow = claims.stream()
                .anyMatch(claim -> claim.name().equals(Obligations.DEFINEDNESS) && !proved.contains(claim.name()));
        if (proved.isEmpty() || mayThrow || context.scheduler.isCancelled()) {
            return Optional.empty();
        }
        return early.or(() -> Optional.of(new CrossChecks<>(context, Proved.of(proved))));
    }

    /** A note if the bounded check of some obligations would have cost too much. */
    private List<String> unsearched() {
        boolean hasKeys = context.system.functions().stream()
                .anyMatch(it -> it.parameters().size() > 1 && it.parameters().contains(Sort.INT));
        long count = decided.keySet().stream()
                .filter(it -> hasKeys && it.alternatives().stream().limit(1).anyMatch(context.prover::narrows))
                .count();
        return count == 0
                ? List.of()
                : List.of("the bounded check tried at most four integers for " + count + " of " + decided.size()
                        + " obligations, which have too many combinations of keys");
    }

    /** A note if the bounded check of some proofs has not covered all small groups. */
    private List<String> givenUp() {
        long count = decided.values().stream()
                .filter(it -> it.isProved() && it.hasGap())
                .count();
        return count == 0
                ? List.of()
                : List.of("the bounded check gave up, or skipped large integers, for " + count + " of " + decided.size()
                        + " obligations, whose proofs stand without it");
    }

    /** Assumptions and conditions that are known to be possible in larger groups only. */
    private List<String> weaknesses() {
        List<String> notes = new ArrayList<>();
        decided.forEach((obligation, decision) -> decision.shown()
                .filter(how -> obligation.kind() == Obligation.Kind.POSSIBLE && Obligations.smallestGroup(how) > 1)
                .ifPresent(how -> notes.add("\"" + obligation.name() + "\" is known to be satisfiable only for some n: "
                        + how.goal().label())));
        return notes;
    }

    private static boolean isProved(Map<ProofObligation, Decision> decided, Predicate<ProofObligation> which) {
        return decided.entrySet().stream()
                .allMatch(
                        entry -> !which.test(entry.getKey()) || entry.getValue().isProved());
    }
}
