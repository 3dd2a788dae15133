package dev.earshot.log.session;

import dev.earshot.log.data.Answers;
import dev.earshot.log.data.Chunk;
import dev.earshot.log.data.Limits;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The sessions as the log knows them. The table is part of the replicated state, and of each snapshot. */
public final class SessionTable {
    /** What becomes of a chunk. */
    public enum Verdict {
        /** It is the next of its session, and is applied. */
        NEXT,
        /** It was applied before. */
        REPEATED,
        /** An earlier one is missing; the session will repeat both. */
        EARLY,
        /** Its session may have been evicted, so the table cannot tell. */
        EVICTED
    }

    private static final class Known {
        final ArrayDeque<Answers> unacknowledged = new ArrayDeque<>();
        long number;
        long slot;
    }

    /** Writes a table as it was when this was made. */
    public interface Capture {
        void writeTo(DataOutputStream out) throws IOException;
    }

    private record Frozen(long id, long number, long slot, List<Answers> answers) {}

    /** In the order of their last applied chunks. */
    private final Map<Long, Known> sessions = new LinkedHashMap<>();

    /** The last slot in which an evicted session was used. A session that was born later is not among them. */
    private long evictedThrough = -1;

    private long bytes;

    /** Judges a chunk, and changes nothing. */
    public Verdict judge(Chunk chunk) {
        Known known = sessions.get(chunk.session());
        if (known == null && chunk.born() < evictedThrough) {
            return Verdict.EVICTED;
        }
        long next = known == null ? 1 : known.number + 1;
        return chunk.number() == next ? Verdict.NEXT : chunk.number() < next ? Verdict.REPEATED : Verdict.EARLY;
    }

    /** The answers to a chunk that was applied, unless its session has acknowledged them. */
    public @Nullable Answers answersTo(Chunk chunk) {
        Known known = sessions.get(chunk.session());
        if (known != null) {
            for (Answers answers : known.unacknowledged) {
                if (answers.number() == chunk.number()) {
                    return answers;
                }
            }
        }
        return null;
    }

    /** Notes that the next chunk of a session was applied in this slot. */
    public void applied(Chunk chunk, long slot, Answers answers) {
        Known known = Objects.requireNonNullElseGet(sessions.remove(chunk.session()), Known::new);
        while (!known.unacknowledged.isEmpty()
                && known.unacknowledged.getFirst().number() <= chunk.acknowledged()) {
            bytes -= weight(known.unacknowledged.removeFirst());
        }
        known.number = chunk.number();
        known.slot = slot;
        known.unacknowledged.add(answers);
        bytes += weight(answers);
        sessions.put(chunk.session(), known);
        while (sessions.size() > Limits.SESSIONS || (bytes > Limits.ANSWERS && sessions.size() > 1)) {
            Iterator<Known> oldest = sessions.values().iterator();
            Known evicted = oldest.next();
            oldest.remove();
            evictedThrough = evicted.slot;
            evicted.unacknowledged.forEach(each -> bytes -= weight(each));
        }
    }

    private static long weight(Answers answers) {
        long weight = 0;
        for (byte[] answer : answers.answers()) {
            weight += answer.length + Limits.OVERHEAD;
        }
        return weight;
    }

    /** Captures the table, for another thread to write. */
    public Capture capture() {
        long evicted = evictedThrough;
        List<Frozen> all = new ArrayList<>();
        sessions.forEach((id, it) -> all.add(new Frozen(id, it.number, it.slot, List.copyOf(it.unacknowledged))));
        return out -> {
            out.writeLong(evicted);
            out.writeInt(all.size());
            for (Frozen session : all) {
                write(session, out);
            }
        };
    }

    private static void write(Frozen session, DataOutputStream out) throws IOException {
        out.writeLong(session.id());
        out.writeLong(session.number());
        out.writeLong(session.slot());
        out.writeInt(session.answers().size());
        for (Answers answers : session.answers()) {
            out.writeLong(answers.number());
            out.writeLong(answers.index());
            out.writeInt(answers.answers().length);
            for (byte[] answer : answers.answers()) {
                out.writeInt(answer.length);
                out.write(answer);
            }
        }
    }

    /** Replaces the table by one that was written. */
    public void restore(DataInputStream in) throws IOException {
        sessions.clear();
        bytes = 0;
        evictedThrough = in.readLong();
        for (int left = in.readInt(); left > 0; left--) {
            long id = in.readLong();
            Known known = new Known();
            known.number = in.readLong();
            known.slot = in.readLong();
            for (int chunks = in.readInt(); chunks > 0; chunks--) {
                Answers answers = new Answers(id, in.readLong(), in.readLong(), new byte[in.readInt()][]);
                for (int i = 0; i < answers.answers().length; i++) {
                    answers.answers()[i] = in.readNBytes(in.readInt());
                }
                known.unacknowledged.add(answers);
                bytes += weight(answers);
            }
            sessions.put(id, known);
        }
    }
}
