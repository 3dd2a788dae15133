package dev.earshot.cli.run;

import dev.earshot.experiments.Setting;
import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.experiments.stall.StallDiagnosis;
import dev.earshot.runtime.akka.ClaimBrokenException;
import dev.earshot.runtime.akka.Decisions;
import dev.earshot.runtime.akka.NobodyLeftException;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.monitor.BrokenRun;
import dev.earshot.runtime.monitor.Looked;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.runtime.monitor.UnfinishedRun;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.StateFields;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

/** Sums the outcomes of a run's instances as they end, on any thread. */
final class InstanceCounts {
    private final Map<String, Integer> results = new TreeMap<>();
    private final IntSummaryStatistics rounds = new IntSummaryStatistics();
    private Decisions<Object> first;
    private BrokenRun broken;
    private ProcessFailure failure;
    private Decisions<Object> failing;
    private Looked looked = Looked.NOTHING;
    private ResultOrigins origins = ResultOrigins.NONE;
    private PidSet remembering = PidSet.empty();
    private long remembered;
    private RunRecord unfinished;
    private PidSet down = PidSet.empty();
    private Throwable unexpected;
    private String unwatched;
    private boolean stuck;
    private int begun;
    private int decided;

    /** An instance has begun. */
    synchronized void begin() {
        begun++;
    }

    /** An instance has ended, with the one or with the other. */
    synchronized void add(Decisions<Object> decisions, Throwable thrown) {
        Throwable cause = thrown instanceof CompletionException ? thrown.getCause() : thrown;
        if (cause instanceof ClaimBrokenException claim) {
            broken = broken == null ? claim.run() : broken;
        } else if (cause == null) {
            add(decisions);
        } else if (cause instanceof UnfinishedRun run) {
            unfinished(run.record());
        } else if (!(cause instanceof CancellationException || cause instanceof NobodyLeftException)) {
            fail(cause);
        }
    }

    /** An instance had no decisions. */
    synchronized void unfinished(RunRecord record) {
        // the one that got furthest shows most
        if (unfinished == null || record.rounds() > unfinished.rounds()) {
            unfinished = record;
        }
    }

    /** These processes had crashed when the run ended. */
    synchronized void down(PidSet processes) {
        down = processes;
    }

    /** Why an instance was not decided; nothing if the run ended for another reason. */
    synchronized List<String> whyUndecided(Setting setting) {
        return unfinished == null || isOver() || stuck
                ? List.of()
                : StallDiagnosis.of(
                        setting.protocol(),
                        setting,
                        unfinished,
                        PidSet.all(unfinished.n()).minus(down));
    }

    /** What became of an instance cannot be told, because of this. */
    synchronized void fail(Throwable thrown) {
        unexpected = unexpected == null ? thrown : unexpected;
    }

    private void add(Decisions<Object> decisions) {
        Optional<ProcessFailure> thrown = decisions.outcomes().stream()
                .flatMap(outcome -> outcome.failure().stream())
                .findFirst();
        if (thrown.isPresent()) {
            if (failure == null) {
                failure = thrown.get();
                failing = decisions;
            }
            return;
        }
        if (first == null || decisions.instance() < first.instance()) {
            first = decisions;
        }
        decided++;
        origins = origins.plus(ResultOrigins.of(decisions));
        PidSet ofUnknownOrigin = ResultOrigins.ofUnknownOrigin(decisions);
        remembering = remembering.or(ofUnknownOrigin);
        remembered += ofUnknownOrigin.size();
        String values =
                decisions.values().stream().map(StateFields::show).sorted().collect(Collectors.joining(" and "));
        results.merge(values.isEmpty() ? "nothing" : values, 1, Integer::sum);
        decisions.outcomes().stream()
                .mapToInt(outcome -> outcome.round() + 1)
                .filter(count -> count > 0)
                .max()
                .ifPresent(rounds::accept);
    }

    /** A process did not stop. */
    synchronized void stuck() {
        stuck = true;
    }

    synchronized boolean isStuck() {
        return stuck;
    }

    /** Whether there is no use in going on: a claim is refuted, or something went wrong. */
    synchronized boolean isOver() {
        return broken != null || failure != null || unexpected != null;
    }

    /** How many instances have begun. */
    synchronized int begun() {
        return begun;
    }

    /** How many instances have their decisions. */
    synchronized int decided() {
        return decided;
    }

    /** In how many instances each result was decided, by what it looks like. */
    synchronized Map<String, Integer> results() {
        return new TreeMap<>(results);
    }

    /** Where the results of the decided instances came from, except those that were {@link #remembered}. */
    synchronized ResultOrigins origins() {
        return origins;
    }

    /** How many results members gave from memory, which does not hold where they came from. */
    synchronized long remembered() {
        return remembered;
    }

    /** The processes of which it is known that all their results were told. */
    synchronized PidSet onlyTold() {
        return origins.onlyTold().minus(remembering);
    }

    /** After how many rounds the last process of an instance had its result. */
    synchronized IntSummaryStatistics rounds() {
        IntSummaryStatistics copy = new IntSummaryStatistics();
        copy.combine(rounds);
        return copy;
    }

    /** The first instance that has its decisions. */
    synchronized Optional<Decisions<Object>> first() {
        return Optional.ofNullable(first);
    }

    /** The first run in which a claim was false. */
    synchronized Optional<BrokenRun> broken() {
        return Optional.ofNullable(broken);
    }

    /** What the code of a round threw. */
    synchronized Optional<ProcessFailure> failure() {
        return Optional.ofNullable(failure);
    }

    /** What all did in the first instance in which the code of a round threw. */
    synchronized Optional<RunRecord> failing() {
        return Optional.ofNullable(failing).flatMap(Decisions::record);
    }

    /** How much the claims were checked; to be called at the end. */
    synchronized void looked(Looked at) {
        looked = at;
    }

    synchronized Looked looked() {
        return looked;
    }

    /** What nobody expected: a bug, or that the code of a claim threw. */
    synchronized Optional<Throwable> unexpected() {
        return Optional.ofNullable(unexpected);
    }

    /** Nobody has watched the claims; this says what was looked at instead. */
    synchronized void unwatched(String instead) {
        unwatched = instead;
    }

    synchronized Optional<String> unwatched() {
        return Optional.ofNullable(unwatched);
    }
}
