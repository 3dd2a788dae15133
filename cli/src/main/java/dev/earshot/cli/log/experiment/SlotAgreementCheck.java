package dev.earshot.cli.log.experiment;

import dev.earshot.log.data.LogBatch;
import dev.earshot.log.slot.SlotObserver;
import dev.earshot.specs.PidSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Watches that all members apply the same batch in a slot, since the log takes a protocol's claims on trust. */
final class SlotAgreementCheck implements SlotObserver {
    private final Map<Long, LogBatch> applied = new HashMap<>();

    /** The first slot in which they did not. */
    OptionalLong brokenIn = OptionalLong.empty();

    @Override
    public void committed(String log, long slot, LogBatch value, boolean own) {
        LogBatch first = applied.computeIfAbsent(
                slot, none -> new LogBatch(value.time(), value.nonce(), value.proposer(), List.of()));
        if (!first.equals(value) && brokenIn.isEmpty()) {
            brokenIn = OptionalLong.of(slot);
        }
    }

    @Override
    public void started(String log, long slot, int n, int process, Object input) {}

    @Override
    public void resumed(String log, long slot, int process, int round) {}

    @Override
    public void closed(String log, long slot, int process, int round, PidSet heard, @Nullable Object[] state) {}
}
