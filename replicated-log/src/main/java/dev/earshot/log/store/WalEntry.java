package dev.earshot.log.store;

import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.MembershipConfig;
import java.util.List;

/** What a log appends to its {@link LogStore}. An entry is obsolete once its log has a snapshot of its slot or a later one. */
public sealed interface WalEntry {
    long slot();

    /** The log was founded with this configuration. */
    record Founded(long lineage, MembershipConfig config) implements WalEntry {
        @Override
        public long slot() {
            return 0;
        }
    }

    /** The state of this member's process at the start of a round; it refers to the values by their position. */
    @SuppressWarnings("ArrayRecordComponent")
    record Voted(long slot, int round, byte[] state, List<LogBatch> values) implements WalEntry {}

    /** The slot has decided this value. These entries are in the order of their slots. */
    record Chosen(long slot, LogBatch value) implements WalEntry {}
}
