package dev.earshot.log.replay;

import dev.earshot.log.data.LogBatch;
import dev.earshot.specs.PidSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What one process did in one slot, through all its crashes. A crash undoes the steps after the last durable state.
 * Two kinds of undone steps are set aside, since the exceptions of ADR 0025 put them back into the run.
 */
final class DurableSteps {
    /** A round that the process closed, and its fields afterwards. */
    record Step(PidSet heard, List<@Nullable Object> state) {}

    /** An undone start in which the process proposed in the first phase. */
    record Proposal(Object input, Step collect) {}

    private static final int PROPOSE = 1;

    final String member;
    final int process;

    /** By round. */
    final List<Step> lasting = new ArrayList<>();

    /** By round: each was the only step that its crash undid. */
    final Map<Integer, List<Step>> undoneAlone = new HashMap<>();

    /** What the member has applied as this process's own decision. */
    final List<LogBatch> applied = new ArrayList<>();

    Object input;

    /** The latest. An earlier one cannot have left, or the process would not have proposed again. */
    @Nullable
    Proposal lostProposal;

    int undone;

    /** The last round that it is known to have had on disk, or -1. */
    int durable = -1;

    DurableSteps(String member, int process, Object input) {
        this.member = member;
        this.process = process;
        this.input = input;
    }

    void startAgain(Object newInput) {
        if (process == 0
                && lasting.size() > PROPOSE
                && lasting.get(PROPOSE).heard().contains(0)) {
            lostProposal = new Proposal(input, lasting.get(0));
        }
        input = newInput;
        undoFrom(0);
    }

    void resume(int round) {
        if (lasting.size() == round + 1) {
            undoneAlone.computeIfAbsent(round, none -> new ArrayList<>()).add(lasting.get(round));
        }
        durable = round;
        undoFrom(round);
    }

    private void undoFrom(int round) {
        undone += lasting.size() - round;
        lasting.subList(round, lasting.size()).clear();
    }

    @Override
    public String toString() {
        return "process " + process + " (member " + member + ")";
    }
}
