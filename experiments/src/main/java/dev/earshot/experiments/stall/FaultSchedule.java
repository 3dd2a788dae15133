package dev.earshot.experiments.stall;

import dev.earshot.experiments.Key;
import dev.earshot.experiments.stall.Outage.Kind;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * A schedule of one instance: some outages, and after the last of them a stable network. Times are nanoseconds.
 *
 * @param least the delay of a link that is not slow
 * @param delays the fixed delay of each link, at sender * n + receiver
 * @param sync the time of a sync of a journal
 * @param inputs of p0, p1, …
 */
public record FaultSchedule(long least, List<Long> delays, long sync, List<Outage> outages, List<Object> inputs) {
    /** Copies the lists. */
    public FaultSchedule {
        delays = List.copyOf(delays);
        outages = List.copyOf(outages);
        // an algorithm without inputs has nulls
        inputs = Collections.unmodifiableList(new ArrayList<>(inputs));
    }

    /** The number of processes. */
    public int n() {
        return inputs.size();
    }

    /** How long messages take from one process to another. */
    public long delay(int from, int to) {
        return delays.get(from * n() + to);
    }

    /** When the last outage ends. */
    public long stableAt() {
        return outages.stream().mapToLong(Outage::until).max().orElse(0);
    }

    /** The processes that crash for good. */
    public PidSet crashed() {
        return of(Kind.CRASH).map(Outage::processes).reduce(PidSet.empty(), PidSet::or);
    }

    private Stream<Outage> of(Kind... kinds) {
        return outages.stream().filter(it -> List.of(kinds).contains(it.kind()));
    }

    FaultSchedule withDelays(PidSet senders, PidSet receivers, long delay) {
        List<Long> changed = new ArrayList<>(delays);
        for (Pid from : senders) {
            for (Pid to : receivers.without(from)) {
                changed.set(from.index() * n() + to.index(), delay);
            }
        }
        return new FaultSchedule(least, changed, sync, outages, inputs);
    }

    FaultSchedule withSync(long time) {
        return new FaultSchedule(least, delays, time, outages, inputs);
    }

    FaultSchedule withInputs(List<Object> others) {
        return new FaultSchedule(least, delays, sync, outages, others);
    }

    FaultSchedule without(Outage outage) {
        return new FaultSchedule(
                least,
                delays,
                sync,
                outages.stream().filter(it -> !it.equals(outage)).toList(),
                inputs);
    }

    /** With this outage, in place of those that it excludes. */
    FaultSchedule with(Outage outage) {
        Stream<Outage> kept = outages.stream().filter(it -> !outage.excludes(it) && !outage.equals(it));
        return outage.hasEffect()
                ? new FaultSchedule(
                        least,
                        delays,
                        sync,
                        Stream.concat(kept, Stream.of(outage)).toList(),
                        inputs)
                : this;
    }

    /**
     * The keys of an experiment that give this schedule; those that it does not need are left out.
     *
     * @param patience how long the run goes on once the network is stable
     */
    public Map<Key, String> texts(long patience) {
        Map<Key, String> texts = new EnumMap<>(Key.class);
        texts.put(Key.DELAY, delayText());
        of(Kind.CUT).forEach(it -> texts.merge(Key.PARTITION, it.text(), FaultSchedule::plus));
        of(Kind.PAUSE).forEach(it -> texts.merge(Key.PAUSE, it.text(), FaultSchedule::plus));
        of(Kind.CRASH, Kind.RESTART).forEach(it -> texts.merge(Key.CRASH, it.text(), FaultSchedule::plus));
        if (sync > 0 || of(Kind.RESTART).findAny().isPresent()) {
            texts.put(Key.JOURNAL, Outage.time(sync));
        }
        texts.put(Key.LIMIT, Outage.time(stableAt() + patience));
        return texts;
    }

    private static String plus(String one, String other) {
        return one + " + " + other;
    }

    private String delayText() {
        StringJoiner text = new StringJoiner(" + ").add(Outage.time(least));
        for (int from = 0; from < n(); from++) {
            Map<Long, PidSet> receivers = new TreeMap<>();
            for (int to = 0; to < n(); to++) {
                if (delay(from, to) != least) {
                    receivers.merge(delay(from, to), PidSet.of(Pid.of(to)), PidSet::or);
                }
            }
            String sender = Pid.of(from) + " -> ";
            receivers.forEach((delay, slow) -> text.add(sender + Outage.names(slow) + " " + Outage.time(delay)));
        }
        return text.toString();
    }
}
