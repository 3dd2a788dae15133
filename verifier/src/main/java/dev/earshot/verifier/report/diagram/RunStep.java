package dev.earshot.verifier.report.diagram;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.List;
import java.util.Optional;

/**
 * One round with the state after it, or the start of a run.
 *
 * @param round counted from 1; at the start, the number of rounds before it
 * @param name that of the round's class; empty at the start, and where it is unknown
 * @param phase the value of {@code phase()} when the round begins, or in the first state; -1 if it is unknown
 * @param heardOf empty at the start
 * @param coordinators those of a {@code CoordinatedProcess}, and those that the code asked for
 * @param coordinatorNumbers what was passed to {@code rotating} for them, ascending
 * @param cells by process
 * @param truths one for each claim and assumption, in one order for all steps; none if they were not asked for
 */
public record RunStep(
        int round,
        String name,
        int phase,
        boolean startsPhase,
        Optional<HeardOfSets> heardOf,
        PidSet coordinators,
        List<Integer> coordinatorNumbers,
        List<ProcessStep> cells,
        List<ClaimEvaluation> truths) {
    /** What became of the message from one process to another. */
    public enum Fate {
        /** It arrived as it was sent. */
        DELIVERED,
        /** It was sent, and the sender is not in the heard-of set. */
        LOST,
        /** It arrived with another content. */
        ALTERED,
        /** The sender is in the heard-of set, and sent nothing. */
        SILENT,
        /** The sender is not in the heard-of set, and sent nothing. */
        ABSENT
    }

    /** Copies the lists. */
    public RunStep {
        coordinatorNumbers = List.copyOf(coordinatorNumbers);
        cells = List.copyOf(cells);
        truths = List.copyOf(truths);
    }

    /** What one process sent to another. */
    public Optional<String> message(Pid from, Pid to) {
        for (ProcessStep.Sent sent : cells.get(from.index()).sent()) {
            if (sent.to().contains(to)) {
                return Optional.of(sent.text());
            }
        }
        return Optional.empty();
    }

    /** What arrived in its place, if the message was altered. */
    public Optional<String> arrived(Pid from, Pid to) {
        for (HeardOfSets.Altered one : heardOf.map(HeardOfSets::altered).orElse(List.of())) {
            if (one.sender().equals(from) && one.receiver().equals(to)) {
                return Optional.of(ValueFormatter.text(one.message()));
            }
        }
        return Optional.empty();
    }

    /** What became of it. */
    public Fate fate(Pid from, Pid to) {
        boolean heard = heardOf.isPresent() && heardOf.get().heard(to, from) && !hasStopped(to);
        if (message(from, to).isEmpty()) {
            return heard ? Fate.SILENT : Fate.ABSENT;
        }
        return !heard ? Fate.LOST : arrived(from, to).isPresent() ? Fate.ALTERED : Fate.DELIVERED;
    }

    /** Whether the process took no part in this round of an observed run. */
    boolean hasStopped(Pid p) {
        return heardOf.isPresent() && heardOf.get().stopped().contains(p);
    }

    /** Those whose message to the process had this fate. */
    PidSet senders(Pid to, Fate fate) {
        PidSet senders = PidSet.empty();
        for (ProcessStep from : cells) {
            if (fate(from.process(), to) == fate) {
                senders = senders.with(from.process());
            }
        }
        return senders;
    }
}
