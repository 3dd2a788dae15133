package dev.earshot.log.replay;

import dev.earshot.log.data.LogBatch;
import dev.earshot.log.protocol.SlotPaxos;
import dev.earshot.log.slot.SlotObserver;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.specs.PidSet;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The slot events of all members of a run. Only the order of each member's own events matters. For one thread. */
public final class Recording {
    /** What replays count, so that a test can tell that it was not vacuous. */
    public enum Count {
        SLOTS,
        /** States that were compared. */
        STATES,
        /** Slots with a value that was applied. */
        APPLIED,
        /** Slots in which a process closed a round beyond the first phase. */
        LATER_PHASES,
        /** Steps that a crash undid. */
        UNDONE_STEPS,
        /** Uses of the first exception: another process heard a proposal from an undone start. */
        ESCAPED_PROPOSALS,
        /** Uses of the second exception. */
        FORGOTTEN_DECISIONS
    }

    private record Key(String log, long slot) {}

    private final Map<Key, RecordedSlot> slots = new LinkedHashMap<>();

    /** The observer for any start of this member. */
    public SlotObserver observer(String member) {
        return new SlotObserver() {
            @Override
            public void started(String log, long slot, int n, int process, Object input) {
                slot(log, slot).started(member, n, process, withoutContent(input));
            }

            @Override
            public void resumed(String log, long slot, int process, int round) {
                slot(log, slot).resumed(member, process, round);
            }

            @Override
            public void closed(String log, long slot, int process, int round, PidSet heard, @Nullable Object[] state) {
                slot(log, slot)
                        .closed(member, process, round, new DurableSteps.Step(heard, Arrays.asList(state.clone())));
            }

            @Override
            public void committed(String log, long slot, LogBatch value, boolean own) {
                slot(log, slot).committed(member, value, own);
            }
        };
    }

    /** The lock-step semantics takes only immutable values. A protocol sees no more of a batch than its name. */
    private static Object withoutContent(Object input) {
        if (input instanceof SlotPaxos.Input<?> both) {
            return new SlotPaxos.Input<>(withoutContent(both.first()), withoutContent(both.later()));
        }
        LogBatch batch = (LogBatch) input;
        return new LogBatch(batch.time(), batch.nonce(), batch.proposer(), List.of());
    }

    private RecordedSlot slot(String log, long slot) {
        return slots.computeIfAbsent(new Key(log, slot), key -> new RecordedSlot(log, slot));
    }

    /**
     * Replays each slot, and adds to the counts.
     *
     * @throws Mismatch for the first slot that is no run of the protocol
     */
    public void replay(SlotProtocol protocol, Map<Count, Long> counts) {
        for (RecordedSlot slot : slots.values()) {
            new SlotReplay<>(protocol.protocol(), slot, counts).run();
        }
    }
}
