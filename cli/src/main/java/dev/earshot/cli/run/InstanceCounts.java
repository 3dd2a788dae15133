package dev.earshot.cli.run;

import dev.earshot.experiments.Setting;
import dev.earshot.experiments.outcome.ResultOrigins;
import dev.earshot.experiments.stall.StallDiagnosis;
import dev.earshot.runtime.akka.ClaimBrokenException;
import dev.earshot.runtime.akka.Decisions;
import dev.earshot.runtime.akka.NobodyLeftException;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.monitor.BrokenRun;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.runtime.monitor.UnfinishedRun;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.StateFields;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

/** Sums the outcomes of a run's instances as they end, on any thread. */
class InstanceCounts extends InstanceTotals {
    private Decisions<Object> first;
    private BrokenRun broken;
    private ProcessFailure failure;
    private Decisions<Object> failing;
    private PidSet remembering = PidSet.empty();
    private long remembered;
    private RunRecord unfinished;
    private PidSet down = PidSet.empty();
    private Throwable unexpected;
    private String unwatched;
    private boolean stuck;
    private int begun;

    /** An instance has begun. */
    public synchronized void begin() {
        begun++;
    }

    /** An instance has ended, with the one or with the other. */
    public synchronized void add(Decisions<Object> decisions, Throwable thrown) {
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
    public synchronized void unfinished(RunRecord record) {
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
        PidSet ofUnknownOrigin = ResultOrigins.ofUnknownOrigin(decisions);
        remembering = remembering.or(ofUnknownOrigin);
        remembered += ofUnknownOrigin.size();
        String values =
                decisions.values().stream().map(StateFields::show).sorted().collect(Collectors.joining(" and "));
        OptionalInt rounds = decisions.outcomes().stream()
                .mapToInt(outcome -> outcome.round() + 1)
                .filter(count -> count > 0)
                .max();
        addEnded(Optional.of(values.isEmpty() ? "nothing" : values), rounds, ResultOrigins.of(decisions));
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

    /** How many results members gave from memory, which does not hold where they came from. {@link #origins} lacks them. */
    synchronized long remembered() {
        return remembered;
    }

    /** The processes of which it is known that all their results were told. */
    synchronized PidSet onlyTold() {
        return origins().onlyTold().minus(remembering);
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

    /** Nobody has watched the claims; this says what was looked at instead. */
    synchronized void unwatched(String instead) {
        unwatched = instead;
    }

    synchronized Optional<String> unwatched() {
        return Optional.ofNullable(unwatched);
    }
}
