package dev.earshot.runtime.akka;

import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.monitor.Recorder;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.StateFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The outcome of one instance: for each process, the result that it output or learned from another, or why it has none.
 *
 * @param <O> the results
 */
public final class Decisions<O> {
    private final long instance;
    private final Results results;
    private final Optional<RunRecord> record;
    private final Set<RuntimeRule> help;
    private final PidSet sidelined;

    /**
     * The outcome at one process.
     *
     * @param value the result, if it has one
     * @param round the round after which it was put out, counted from 0; -1 if it was not
     * @param learnedFrom the process that told the result after the others had left the instance
     * @param failure what the code of a round threw
     */
    public record Outcome<O>(
            Optional<O> value, int round, Optional<Pid> learnedFrom, Optional<ProcessFailure> failure) {
        /** The outcome of a process that has reported nothing. */
        public static <O> Outcome<O> none() {
            return new Outcome<>(Optional.empty(), -1, Optional.empty(), Optional.empty());
        }
    }

    Decisions(long instance, Results results, Optional<RunRecord> record) {
        this(instance, results, record, Set.of(), PidSet.empty());
    }

    private Decisions(
            long instance, Results results, Optional<RunRecord> record, Set<RuntimeRule> help, PidSet sidelined) {
        this.help = help;
        this.sidelined = sidelined;
        this.instance = instance;
        this.results = results;
        this.record = record;
    }

    /** The number of the instance. */
    public long instance() {
        return instance;
    }

    /** The outcome at the process. */
    public Outcome<O> of(Pid p) {
        return results.outcome(p.index());
    }

    /** The outcomes at p0, p1, … */
    public List<Outcome<O>> outcomes() {
        List<Outcome<O>> outcomes = new ArrayList<>();
        for (int p = 0; p < results.n(); p++) {
            outcomes.add(results.outcome(p));
        }
        return outcomes;
    }

    /**
     * The results that processes put out, learned or remember, each once, in the order of the processes. They are
     * compared by content and string form, not by the {@code equals} of an author's class.
     */
    @SuppressWarnings("unchecked")
    public List<O> values() {
        List<O> values = new ArrayList<>(1);
        for (int p = 0; p < results.n(); p++) {
            Object value = results.value(p);
            if (value != null && !holds(values, value)) {
                values.add((O) value);
            }
        }
        return values;
    }

    private static boolean holds(List<?> values, Object own) {
        for (Object value : values) {
            if (isSame(value, own)) {
                return true;
            }
        }
        return false;
    }

    /** Nearly always it is one object, which was sent to all. */
    private static boolean isSame(Object left, Object right) {
        return left == right
                || !Content.differ(left, right)
                        && (left != null && left.equals(right)
                                || StateFields.show(left).equals(StateFields.show(right)));
    }

    /**
     * The common result of all processes that have one.
     *
     * @throws IllegalStateException if no process has one, or two have different ones
     */
    public O value() {
        List<O> values = values();
        if (values.isEmpty()) {
            Optional<ProcessFailure> failure =
                    outcomes().stream().flatMap(it -> it.failure().stream()).findFirst();
            throw new IllegalStateException(
                    "instance " + instance + " has no result: "
                            + failure.map(Throwable::getMessage).orElse("no process produced an output"),
                    failure.orElse(null));
        }
        if (values.size() > 1) {
            throw new IllegalStateException("instance " + instance + " has different results "
                    + values.stream().map(StateFields::show).toList());
        }
        return values.get(0);
    }

    /** The record of the run, if it was recorded. */
    public Optional<RunRecord> record() {
        return record;
    }

    /**
     * The rules that overrode the policy of some process. They are known only of a recorded instance.
     *
     * @hidden
     */
    @Internal
    public Set<RuntimeRule> help() {
        return help;
    }

    /**
     * The members that some process sidelined. They are known only of a recorded instance.
     *
     * @hidden
     */
    @Internal
    public PidSet sidelined() {
        return sidelined;
    }

    /**
     * The same outcomes, with what the recorder has seen.
     *
     * @hidden
     */
    @Internal
    public Decisions<O> recordedBy(Recorder<?> recorder) {
        return new Decisions<>(
                instance, results, Optional.of(recorder.record()), recorder.help(), recorder.sidelined());
    }

    @Override
    public String toString() {
        List<String> shown = new ArrayList<>();
        for (int p = 0; p < results.n(); p++) {
            Outcome<O> outcome = results.outcome(p);
            shown.add("p" + p + ": "
                    + outcome.failure()
                            .map(Throwable::getMessage)
                            .orElse(outcome.value()
                                    .map(value -> StateFields.show(value)
                                            + (outcome.round() >= 0 ? " in round " + outcome.round() : " learned"))
                                    .orElse("nothing")));
        }
        return "instance " + instance + " " + shown;
    }

    /** The outcomes of p0, p1, … as reported by processes in other JVMs. */
    public static <O> Decisions<O> of(long instance, List<Outcome<O>> outcomes, Optional<RunRecord> record) {
        Results results = new Results(outcomes.size());
        for (int i = 0; i < outcomes.size(); i++) {
            int p = i;
            Outcome<O> it = outcomes.get(p);
            it.value()
                    .ifPresent(value -> it.learnedFrom()
                            .ifPresentOrElse(
                                    from -> results.learned(p, from.index(), value),
                                    () -> results.output(p, it.round(), value)));
            it.failure().ifPresent(failure -> results.failed(p, failure));
        }
        return new Decisions<>(instance, results, record);
    }
}
