package dev.earshot.runtime.journal;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.core.Persisted;
import dev.earshot.runtime.member.Recovered;
import dev.earshot.runtime.member.ResultStore;
import dev.earshot.runtime.member.UsedNumbers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** The journal state of one group, including the changes that are not yet written. */
final class GroupJournal {
    private static final int HAS_RESULT = 1;
    private static final int ENDED = 2;

    private static final class Entry {
        final long number;
        /** Of the last rounds; null when it has ended. */
        Deque<Object[]> states = new ArrayDeque<>(1);

        int round;
        Object result;
        int resultRound;
        /** After all others while there is no result. */
        long resultDate = Long.MAX_VALUE;

        boolean changed;
        int unwrittenStates;
        boolean unwrittenResult;

        Entry(long number) {
            this.number = number;
        }

        boolean isFetched() {
            return states.isEmpty() && resultRound == ResultStore.LEARNED;
        }
    }

    /** Reading evicts nothing from it, since the dates of results depend on the bar, which is known only afterwards. */
    final ResultStore past;

    private final int mostStates;
    private final Map<Long, Entry> live = new LinkedHashMap<>();
    private final List<Entry> changed = new ArrayList<>();
    private final ByteWriter scratch = new ByteWriter();
    private UsedNumbers used = new UsedNumbers();

    GroupJournal(int mostStates, ResultStore past) {
        this.mostStates = mostStates;
        this.past = past;
    }

    void state(long instance, int round, Object[] state) {
        Entry entry = changing(instance);
        entry.round = round;
        push(entry, state);
        entry.unwrittenStates++;
    }

    void result(long instance, int round, Object value) {
        Entry entry = changing(instance);
        setResult(entry, round, value);
        entry.unwrittenResult = true;
    }

    /** A resumed instance reports its result again, which keeps its date. */
    private void setResult(Entry entry, int round, Object value) {
        if (entry.result == null) {
            entry.resultDate = past.nextDate();
        }
        entry.result = value;
        entry.resultRound = round;
    }

    /** Whether it had a result. */
    boolean ended(long instance) {
        Entry entry = changing(instance);
        end(entry, entry.isFetched());
        past.evict();
        return entry.result != null;
    }

    private Entry changing(long number) {
        Entry entry = entry(number);
        if (!entry.changed) {
            entry.changed = true;
            changed.add(entry);
        }
        return entry;
    }

    private Entry entry(long number) {
        Entry entry = live.get(number);
        if (entry == null) {
            entry = new Entry(number);
            live.put(number, entry);
            used.add(number);
        }
        return entry;
    }

    private void push(Entry entry, Object[] state) {
        if (entry.states.size() == mostStates) {
            entry.states.removeFirst();
        }
        entry.states.addLast(state);
    }

    private void end(Entry entry, boolean isFetched) {
        live.remove(entry.number);
        entry.states = null;
        if (entry.result == null) {
            return;
        }
        if (isFetched) {
            past.addFetched(entry.number, entry.result);
        } else {
            past.add(entry.number, entry.result, entry.resultRound, entry.resultDate);
        }
    }

    private List<ResultStore.Stored> durableResults() {
        past.evict();
        return past.recent();
    }

    void writeChanges(JournalCodecs codecs, ByteWriter out) {
        out.writeNumber(past.givenUpTo());
        out.writeNumber(changed.size());
        for (Entry entry : changed) {
            write(entry, entry.unwrittenStates, entry.unwrittenResult, codecs, out);
            entry.changed = false;
            entry.unwrittenStates = 0;
            entry.unwrittenResult = false;
        }
        changed.clear();
    }

    /** Returns how many of the bytes are for the results of ended instances. */
    int writeAll(JournalCodecs codecs, ByteWriter out) {
        used.write(out);
        out.writeNumber(past.givenUpTo());
        int ofResults = 0;
        List<ResultStore.Stored> results = durableResults();
        out.writeNumber(results.size() + live.size());
        Deque<Entry> liveByDate = live.values().stream()
                .sorted(Comparator.comparingLong(entry -> entry.resultDate))
                .collect(Collectors.toCollection(ArrayDeque::new));
        for (ResultStore.Stored result : results) {
            while (!liveByDate.isEmpty() && liveByDate.getFirst().resultDate < result.date()) {
                write(liveByDate.removeFirst(), Integer.MAX_VALUE, true, codecs, out);
            }
            int before = out.size();
            out.writeNumber(result.number());
            out.writeByte(HAS_RESULT | ENDED);
            out.writeNumber(result.round());
            codecs.writeResult(result.value(), scratch, out);
            ofResults += out.size() - before;
        }
        liveByDate.forEach(entry -> write(entry, Integer.MAX_VALUE, entry.result != null, codecs, out));
        return ofResults;
    }

    private void write(Entry entry, int lastStates, boolean result, JournalCodecs codecs, ByteWriter out) {
        out.writeNumber(entry.number);
        out.writeByte((result ? HAS_RESULT : 0) | (entry.states == null ? ENDED : 0));
        if (result) {
            out.writeNumber(entry.resultRound);
            codecs.writeResult(entry.result, scratch, out);
        }
        if (entry.states == null) {
            return;
        }
        int left = entry.states.size();
        out.writeNumber(entry.round);
        out.writeNumber(Math.min(left, lastStates));
        for (Object[] state : entry.states) {
            if (left-- <= lastStates) {
                codecs.writeState(state, scratch, out);
            }
        }
    }

    /** Reads what {@link #writeAll} wrote, or {@link #writeChanges}. */
    void read(ByteReader in, boolean all, JournalHeader stored, JournalCodecs.Decoder decoder) {
        if (all) {
            used = UsedNumbers.read(in);
        }
        if (stored.hasArchive()) {
            past.giveUpTo(in.readNumber());
        }
        for (int entries = in.readLength(); entries > 0; entries--) {
            Entry entry = entry(in.readNumber());
            int flags = in.readChoice(HAS_RESULT | ENDED);
            if ((flags & HAS_RESULT) != 0) {
                setResult(entry, (int) in.readNumber(), decoder.result(in));
            }
            if ((flags & ENDED) != 0) {
                // a checkpoint lists its results by date
                end(entry, !all && entry.isFetched());
                continue;
            }
            entry.round = (int) in.readNumber();
            for (long left = in.readNumber(); left > 0; left--) {
                push(entry, decoder.state(in));
            }
        }
    }

    Recovered recovered() {
        Map<Long, Persisted> persisted = new TreeMap<>();
        live.forEach((number, it) ->
                persisted.put(number, new Persisted(it.round, List.copyOf(it.states), it.result, it.resultRound)));
        Map<Long, Object> results = new LinkedHashMap<>();
        durableResults().forEach(it -> results.put(it.number(), it.value()));
        return new Recovered(used.copy(), persisted, results);
    }
}
