package dev.earshot.log.store;

import dev.earshot.log.data.Batch;
import dev.earshot.log.data.Config;
import java.util.List;

/** What a log appends to its {@link Store}. An entry is obsolete once its log has a snapshot of its slot or a later one. */
public sealed interface Entry {
    long slot();

    /** The log was founded with this configuration. */
    record Founded(long lineage, Config config) implements Entry {
        @Override
        public long slot() {
            return 0;
        }
    }

    /** The state of this member's process at the start of a round; it refers to the values by their position. */
    @SuppressWarnings("ArrayRecordComponent")
    record Voted(long slot, int round, byte[] state, List<Batch> values) implements Entry {}

    /** The slot has decided this value. These entries are in the order of their slots. */
    record Chosen(long slot, Batch value) implements Entry {}
}
