package dev.earshot.log.replay;

import dev.earshot.log.data.LogBatch;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The events of all members in one slot. It keeps the first that contradicts the others, since observers must not throw. */
final class RecordedSlot {
    final String log;
    final long number;
    final SortedMap<Integer, DurableSteps> processes = new TreeMap<>();

    /** The values that members have applied, each with the first that did. */
    final Map<LogBatch, String> applied = new LinkedHashMap<>();

    int n;

    @Nullable
    String contradiction;

    RecordedSlot(String log, long number) {
        this.log = log;
        this.number = number;
    }

    void started(String member, int size, int process, Object input) {
        if (n != 0 && n != size) {
            contradict("member " + member + " counts " + size + " processes, and another " + n);
            return;
        }
        n = size;
        if (!processes.containsKey(process) && of(member) == null) {
            processes.put(process, new DurableSteps(member, process, input));
            return;
        }
        DurableSteps steps = begun(member, process);
        if (steps != null && steps.durable >= 0) {
            contradict(steps + " starts again, but had round " + steps.durable + " on disk");
        } else if (steps != null) {
            steps.startAgain(input);
        }
    }

    void resumed(String member, int process, int round) {
        DurableSteps steps = begun(member, process);
        if (steps != null && round > steps.lasting.size()) {
            contradict(steps + " resumes in round " + round + ", which it never reached");
        } else if (steps != null && round < steps.durable) {
            contradict(steps + " resumes in round " + round + ", but had round " + steps.durable + " on disk");
        } else if (steps != null) {
            steps.resume(round);
        }
    }

    void closed(String member, int process, int round, DurableSteps.Step step) {
        DurableSteps steps = begun(member, process);
        if (steps != null && round != steps.lasting.size()) {
            contradict(steps + " closes round " + round + ", but is in round " + steps.lasting.size());
        } else if (steps != null) {
            steps.lasting.add(step);
        }
    }

    void committed(String member, LogBatch value, boolean own) {
        applied.putIfAbsent(value, member);
        DurableSteps steps = of(member);
        if (own && steps == null) {
            contradict("member " + member + " applies a decision of its own, but has no process");
        } else if (own) {
            steps.applied.add(value);
        }
    }

    private @Nullable DurableSteps begun(String member, int process) {
        DurableSteps steps = of(member);
        if (steps == null || steps.process != process) {
            contradict("member " + member + " acts as process " + process + ", but these have started: "
                    + processes.values());
            return null;
        }
        return steps;
    }

    private @Nullable DurableSteps of(String member) {
        for (DurableSteps steps : processes.values()) {
            if (steps.member.equals(member)) {
                return steps;
            }
        }
        return null;
    }

    private void contradict(String what) {
        contradiction = contradiction == null ? what : contradiction;
    }
}
