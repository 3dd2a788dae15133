package dev.earshot.log.session;

import dev.earshot.log.data.ChunkAnswers;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.data.RequestChunk;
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

    /** An answer of this size is given in any case. A batch has too few of them to matter. */
    private static final int SMALL = 256;

    private static final class Known {
        final ArrayDeque<CachedAnswers> unacknowledged = new ArrayDeque<>();
        long number;
        long slot;
    }

    /** Writes a table as it was when this was made. */
    public interface Capture {
        void writeTo(DataOutputStream out) throws IOException;
    }

    private record Frozen(long id, long number, long slot, List<CachedAnswers> answers) {}

    /** In the order of their last applied chunks. */
    private final Map<Long, Known> sessions = new LinkedHashMap<>();

    /** The last slot in which an evicted session was used. A session that was born later is not among them. */
    private long evictedThrough = -1;

    private long bytes;

    /** The weight of the answers that this member keeps, and its bound. Neither affects the replicated state. */
    private long held;

    private final long memory;

    /** A table that keeps about so many bytes of answers. */
    public SessionTable(long memory) {
        this.memory = memory;
    }

    /** Whether it has all answers, as snapshots of format 1 must. */
    public boolean isWhole() {
        return held == bytes;
    }

    /** Judges a chunk, and changes nothing. */
    public Verdict judge(RequestChunk chunk) {
        Known known = sessions.get(chunk.session());
        if (known == null && chunk.born() < evictedThrough) {
            return Verdict.EVICTED;
        }
        long next = known == null ? 1 : known.number + 1;
        return chunk.number() == next ? Verdict.NEXT : chunk.number() < next ? Verdict.REPEATED : Verdict.EARLY;
    }

    /** The answers to a chunk that was applied, unless its session has acknowledged them. */
    public @Nullable ChunkAnswers answersTo(RequestChunk chunk) {
        Known known = sessions.get(chunk.session());
        if (known != null) {
            for (CachedAnswers answers : known.unacknowledged) {
                if (answers.number() == chunk.number()) {
                    return answers.of(chunk.session());
                }
            }
        }
        return null;
    }

    /**
     * Begins to apply the next chunk of a session in this slot.
     *
     * @param index that of its first command
     */
    public Answering begin(RequestChunk chunk, long slot, long index) {
        Known known = Objects.requireNonNullElseGet(sessions.remove(chunk.session()), Known::new);
        while (!known.unacknowledged.isEmpty()
                && known.unacknowledged.getFirst().number() <= chunk.acknowledged()) {
            count(known.unacknowledged.removeFirst(), -1);
        }
        known.number = chunk.number();
        known.slot = slot;
        return new Answering(chunk, known, index);
    }

    private ChunkAnswers keep(RequestChunk chunk, Known known, CachedAnswers answers) {
        known.unacknowledged.add(answers);
        count(answers, 1);
        sessions.put(chunk.session(), known);
        while (sessions.size() > LogLimits.SESSIONS || (bytes > LogLimits.ANSWERS && sessions.size() > 1)) {
            Iterator<Known> oldest = sessions.values().iterator();
            Known evicted = oldest.next();
            oldest.remove();
            evictedThrough = evicted.slot;
            evicted.unacknowledged.forEach(each -> count(each, -1));
        }
        return answers.of(chunk.session());
    }

    /** Takes the answers to a chunk. The caller has the loop, since a callback would put the state machine beyond the JIT's inlining. */
    public final class Answering {
        private final RequestChunk chunk;
        private final Known known;
        private final long index;
        private final byte[][] answers;
        private int count;
        private long weight;
        private long kept;
        private boolean mayShed = true;

        private Answering(RequestChunk chunk, Known known, long index) {
            this.chunk = chunk;
            this.known = known;
            this.index = index;
            answers = new byte[chunk.commands().length][];
        }

        /** Takes the answer to the next command. */
        public void add(byte[] answer) {
            long own = answer.length + (long) LogLimits.OVERHEAD;
            if (mayShed && held + kept + own > memory) {
                mayShed = shed(known.slot, memory / 2 - kept - own);
            }
            boolean fits = held + kept + own <= memory || answer.length <= SMALL || held + kept == 0;
            answers[count++] = fits ? answer : ChunkAnswers.OMITTED;
            weight += own;
            kept += fits ? own : 0;
        }

        /** All commands are answered. */
        public ChunkAnswers end() {
            return keep(chunk, known, new CachedAnswers(chunk.number(), index, count, weight, kept, answers));
        }
    }

    /** Drops the answers of sessions that were last used before the slot, down to this weight, and says whether it got there. */
    private boolean shed(long slot, long most) {
        for (Known known : sessions.values()) {
            if (held <= most || known.slot == slot) {
                break;
            }
            for (int left = known.unacknowledged.size(); left > 0; left--) {
                CachedAnswers answers = known.unacknowledged.removeFirst();
                held -= answers.held();
                known.unacknowledged.add(answers.shed());
            }
        }
        return held <= most;
    }

    private void count(CachedAnswers answers, long sign) {
        bytes += sign * answers.weight();
        held += sign * answers.held();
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
        for (CachedAnswers answers : session.answers()) {
            answers.write(out);
        }
    }

    /** Replaces the table by one that was written. */
    public void restore(DataInputStream in) throws IOException {
        sessions.clear();
        bytes = 0;
        held = 0;
        evictedThrough = in.readLong();
        for (int left = in.readInt(); left > 0; left--) {
            long id = in.readLong();
            Known known = new Known();
            known.number = in.readLong();
            known.slot = in.readLong();
            for (int chunks = in.readInt(); chunks > 0; chunks--) {
                CachedAnswers answers = CachedAnswers.read(in, memory - held);
                known.unacknowledged.add(answers);
                count(answers, 1);
            }
            sessions.put(id, known);
        }
    }
}
