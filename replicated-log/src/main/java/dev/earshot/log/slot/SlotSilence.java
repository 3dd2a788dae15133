package dev.earshot.log.slot;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Who has said that it sends nothing to this member's process, in the rounds of a slot that are not over.
 *
 * <p>That only ends a wait. It begins no slot and no phase, and adds nobody to a heard-of set. So it need not be durable: if
 * its sender restarts and then has a message for the round, that message is merely lost.
 */
final class SlotSilence {
    private final NavigableMap<Integer, PidSet> byRound = new TreeMap<>();

    void add(int round, int from) {
        byRound.merge(round, PidSet.of(Pid.of(from)), PidSet::or);
    }

    /** Whether anybody has said so in the round. */
    boolean isIn(int round) {
        return !byRound.isEmpty() && byRound.containsKey(round);
    }

    /** Those that have answered in the round, with a message or with silence. */
    PidSet answered(int round, Mailbox<?> messages) {
        return messages.senders().or(byRound.getOrDefault(round, PidSet.empty()));
    }

    void forgetThrough(int round) {
        if (!byRound.isEmpty()) {
            byRound.headMap(round, true).clear();
        }
    }
}
