package dev.earshot.log.store;

import dev.earshot.log.data.BatchFormat;
import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.data.MembershipConfig;
import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.MalformedException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Entries as bytes. A value that its log and slot have had before is written without its parts. That needs no care at
 * the end of a segment: entries of one slot become obsolete together.
 */
final class WalEntryFormat {
    private static final byte FOUNDED = 0;
    private static final byte VOTED = 1;
    private static final byte CHOSEN = 2;
    private static final byte WHOLE = 0;
    private static final byte REPEATED = 1;
    private static final int FIXED = 32;

    /** By log and slot, the values that the segments have. To forget one only costs writing it again. */
    private final Map<String, NavigableMap<Long, List<LogBatch>>> written = new HashMap<>();

    void write(String log, WalEntry entry, WalBlock block) {
        ByteBuffer out = block.reserve(FIXED + Character.BYTES * log.length()).put((byte) log.length());
        for (int i = 0; i < log.length(); i++) {
            out.putChar(log.charAt(i));
        }
        int start = out.putLong(entry.slot()).putInt(0).position();
        if (entry instanceof WalEntry.Founded founded) {
            out.put(FOUNDED).putLong(founded.lineage());
            write(MembershipConfig.CODEC.bytes(founded.config()), block);
        } else if (entry instanceof WalEntry.Voted voted) {
            out.put(VOTED).putInt(voted.round()).putInt(voted.values().size());
            write(voted.state(), block);
            for (LogBatch value : voted.values()) {
                write(value, known(log, entry.slot()), block);
            }
        } else if (entry instanceof WalEntry.Chosen chosen) {
            out.put(CHOSEN);
            write(chosen.value(), known(log, entry.slot()), block);
            forget(log, entry.slot() - LogLimits.WINDOW);
        }
        out = block.reserve(0);
        out.putInt(start - Integer.BYTES, out.position() - start);
        block.slots.merge(log, entry.slot(), Math::max);
    }

    private static void write(byte[] bytes, WalBlock block) {
        block.reserve(Integer.BYTES + bytes.length).putInt(bytes.length).put(bytes);
    }

    private static void write(LogBatch value, List<LogBatch> known, WalBlock block) {
        boolean isNew = !known.contains(value) && known.add(value);
        LogBatch stored = isNew ? value : new LogBatch(value.time(), value.nonce(), value.proposer(), List.of());
        BatchFormat.write(stored, block.reserve(1 + BatchFormat.size(stored)).put(isNew ? WHOLE : REPEATED));
    }

    /** Reads the entries of a block that no snapshot covers, and notes the highest slot of each log among them. */
    void read(
            ByteBuffer in,
            SnapshotStore snapshots,
            SyncPointTable marks,
            Map<String, List<WalEntry>> entries,
            Map<String, Long> slots) {
        while (in.hasRemaining()) {
            char[] name = new char[Byte.toUnsignedInt(in.get())];
            for (int i = 0; i < name.length; i++) {
                name[i] = in.getChar();
            }
            String log = new String(name);
            long slot = in.getLong();
            ByteBuffer body = part(in);
            if (slot == SyncPointTable.SLOT) {
                marks.readEntry(body);
            } else if (slot > snapshots.slot(log)) {
                entries.computeIfAbsent(log, any -> new ArrayList<>()).add(entry(slot, body, known(log, slot)));
                slots.merge(log, slot, Math::max);
            }
        }
    }

    private static WalEntry entry(long slot, ByteBuffer in, List<LogBatch> known) {
        return switch (in.get()) {
            case FOUNDED ->
                new WalEntry.Founded(in.getLong(), MembershipConfig.CODEC.read(ByteReader.ofOwn(bytes(in))));
            case VOTED -> {
                int round = in.getInt();
                int count = in.getInt();
                byte[] state = bytes(in);
                List<LogBatch> values = new ArrayList<>();
                while (values.size() < count) {
                    values.add(value(in, known));
                }
                yield new WalEntry.Voted(slot, round, state, values);
            }
            case CHOSEN -> new WalEntry.Chosen(slot, value(in, known));
            default -> throw new MalformedException("an entry is of an unknown kind");
        };
    }

    private static LogBatch value(ByteBuffer in, List<LogBatch> known) {
        boolean isWhole = in.get() == WHOLE;
        LogBatch value = BatchFormat.readBatch(in);
        if (isWhole) {
            known.add(value);
        } else if (!known.contains(value)) {
            throw new MalformedException("an entry repeats the value " + value + ", which no segment has");
        }
        return known.get(known.indexOf(value));
    }

    private static ByteBuffer part(ByteBuffer in) {
        int length = in.getInt();
        ByteBuffer part = in.slice(in.position(), length);
        in.position(in.position() + length);
        return part;
    }

    private static byte[] bytes(ByteBuffer in) {
        ByteBuffer part = part(in);
        byte[] bytes = new byte[part.remaining()];
        part.get(bytes);
        return bytes;
    }

    private List<LogBatch> known(String log, long slot) {
        return written.computeIfAbsent(log, any -> new TreeMap<>()).computeIfAbsent(slot, any -> new ArrayList<>(1));
    }

    /** Lets go of the values of a log up to this slot. */
    void forget(String log, long slot) {
        NavigableMap<Long, List<LogBatch>> slots = written.get(log);
        while (slots != null && !slots.isEmpty() && slots.firstKey() <= slot) {
            slots.pollFirstEntry();
        }
    }
}
