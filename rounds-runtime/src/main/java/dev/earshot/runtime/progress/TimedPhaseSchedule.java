package dev.earshot.runtime.progress;

import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.lockstep.Protocol;

/**
 * Which rounds are timed once an instance has fallen back. It depends only on the round's number, so all processes
 * agree. Quick phases and a block of timed ones alternate: for LastVoting with n = 3, phases 0 to 2 are quick, 3 to 10
 * are timed, 11 to 13 are quick, and so on.
 *
 * @param quick the phases between two blocks: a turn for each coordinator
 * @param timed the phases of a block
 */
public record TimedPhaseSchedule(RoundOrder order, int quick, int timed) {
    /** Processes fall into step during the first two phases of a block, and quick ones may cut its last phase short. */
    private static final int SPARE = 3;

    /** Blocks in which each coordinator can begin the longest good phases that the algorithm states. */
    public static TimedPhaseSchedule of(Protocol<?> protocol, int n) {
        RoundOrder order = protocol.roundOrder();
        int goodRounds = protocol.spec().terminations().stream()
                .mapToInt(it -> it.links().size())
                .max()
                .orElse(0);
        int goodPhases = (goodRounds + order.perPhase() - 1) / order.perPhase();
        return new TimedPhaseSchedule(order, Math.max(2, n), n + Math.max(2, goodPhases) + SPARE);
    }

    /** Whether the round lies in a block. */
    public boolean contains(int round) {
        return order.phase(round) % (quick + timed) >= quick;
    }

    /** The number of rounds in a block. */
    long blockRounds() {
        return (long) timed * order.perPhase();
    }

    /** The number of rounds from the start of one block to the start of the next. */
    public long period() {
        return (long) (quick + timed) * order.perPhase();
    }
}
