package dev.earshot.log.slot;

import dev.earshot.log.data.LogBatch;
import dev.earshot.specs.PidSet;
import org.jspecify.annotations.Nullable;

/** Is told each step of this member's processes, so that slots can be replayed in lock-step. */
public interface SlotObserver {
    /**
     * The process began a slot in round 0. After a crash it may begin the slot again.
     *
     * @param process its number among the n voters of the slot
     */
    void started(String log, long slot, int n, int process, Object input);

    /** After a crash, the process went on at the start of this round, in the state that it had stored. */
    void resumed(String log, long slot, int process, int round);

    /** The process left a round with the messages of these senders, and its fields had these values afterwards. */
    void closed(String log, long slot, int process, int round, PidSet heard, @Nullable Object[] state);

    /** The member applied the value: because its own process decided it, or because another member told it. */
    void committed(String log, long slot, LogBatch value, boolean own);
}
