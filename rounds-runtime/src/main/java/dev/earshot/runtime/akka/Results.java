package dev.earshot.runtime.akka;

import dev.earshot.runtime.akka.Decisions.Outcome;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.specs.Pid;
import java.util.Optional;

/** The outcomes of one instance in compact form; each process writes its own slot. */
final class Results {
    private final Object[] values;
    /** The round, counted from 1; 0 for none; below that, -1 - q if it was learned from q. */
    private final int[] rounds;

    /** The output of a process whose code threw later. */
    private record Both(Object output, ProcessFailure failure) {}

    Results(int n) {
        this.values = new Object[n];
        this.rounds = new int[n];
    }

    int n() {
        return values.length;
    }

    void output(int process, int round, Object value) {
        values[process] = value;
        rounds[process] = round + 1;
    }

    void learned(int process, int from, Object value) {
        values[process] = value;
        rounds[process] = -1 - from;
    }

    void failed(int process, ProcessFailure failure) {
        values[process] = rounds[process] == 0 ? failure : new Both(values[process], failure);
    }

    /** Whether no process has told anything but that it was absent. */
    boolean isEmpty() {
        for (Object value : values) {
            if (value != null) {
                return false;
            }
        }
        return true;
    }

    /** Whether the code of a process threw. */
    boolean hasFailure() {
        for (Object value : values) {
            if (value instanceof ProcessFailure || value instanceof Both) {
                return true;
            }
        }
        return false;
    }

    /** What the process put out or learned; null if it has no result. */
    Object value(int process) {
        return rounds[process] == 0 ? null : values[process] instanceof Both both ? both.output() : values[process];
    }

    @SuppressWarnings("unchecked")
    <O> Outcome<O> outcome(int process) {
        Object value = values[process];
        int round = rounds[process];
        if (round == 0) {
            return new Outcome<>(Optional.empty(), -1, Optional.empty(), Optional.ofNullable((ProcessFailure) value));
        }
        Optional<Pid> learnedFrom = round > 0 ? Optional.empty() : Optional.of(Pid.of(-1 - round));
        return value instanceof Both both
                ? new Outcome<>(Optional.of((O) both.output()), round - 1, learnedFrom, Optional.of(both.failure()))
                : new Outcome<>(Optional.of((O) value), Math.max(0, round) - 1, learnedFrom, Optional.empty());
    }
}
