package dev.earshot.experiments.stall;

import dev.earshot.experiments.Key;
import dev.earshot.experiments.Setting;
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
 * Some outages, and after the last of them a stable network. Times are nanoseconds.
 *
 * @param least the delay of a link that is not slow
 * @param delays the fixed delay of each link, at sender * n + receiver
 * @param sync the time of a sync of a journal
 * @param inputs of p0, p1, …
 * @param quirks at most one for each process
 */
public record FaultSchedule(
        long least, List<Long> delays, long sync, List<Outage> outages, List<Object> inputs, List<Quirk> quirks) {
    /** Copies the lists. */
    public FaultSchedule {
        delays = List.copyOf(delays);
        outages = List.copyOf(outages);
        quirks = List.copyOf(quirks);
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

    /** The processes that have a quirk. */
    public PidSet quirky() {
        return quirks.stream().map(it -> PidSet.of(it.process())).reduce(PidSet.empty(), PidSet::or);
    }

    /** The processes that must get results: those that neither crash nor have a quirk. */
    public PidSet steady() {
        return PidSet.all(n()).minus(crashed()).minus(quirky());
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
        return new FaultSchedule(least, changed, sync, outages, inputs, quirks);
    }

    FaultSchedule withSync(long time) {
        return new FaultSchedule(least, delays, time, outages, inputs, quirks);
    }

    FaultSchedule withInputs(List<Object> others) {
        return new FaultSchedule(least, delays, sync, outages, others, quirks);
    }

    FaultSchedule without(Outage outage) {
        return new FaultSchedule(
                least,
                delays,
                sync,
                outages.stream().filter(it -> !it.equals(outage)).toList(),
                inputs,
                quirks);
    }

    FaultSchedule withoutQuirkOf(Pid process) {
        List<Quirk> kept =
                quirks.stream().filter(it -> !it.process().equals(process)).toList();
        return new FaultSchedule(least, delays, sync, outages, inputs, kept);
    }

    /** With this quirk, in place of the process's other faults. */
    FaultSchedule with(Quirk quirk) {
        List<Outage> others =
                outages.stream().filter(it -> !it.befalls(quirk.process())).toList();
        List<Quirk> all = new ArrayList<>(withoutQuirkOf(quirk.process()).quirks);
        all.add(quirk);
        return new FaultSchedule(least, delays, sync, others, inputs, all);
    }

    /** Without the outages that end, and with all crashes at the start. */
    FaultSchedule withOnlyLastingFaults() {
        List<Outage> crashes = of(Kind.CRASH).map(it -> it.during(0, 0)).toList();
        return new FaultSchedule(least, delays, sync, crashes, inputs, quirks);
    }

    /** With this outage, in place of those that it excludes. */
    FaultSchedule with(Outage outage) {
        Stream<Outage> kept = outages.stream().filter(it -> !outage.excludes(it) && !outage.equals(it));
        return outage.hasEffect() && quirky().stream().noneMatch(outage::befalls)
                ? new FaultSchedule(
                        least,
                        delays,
                        sync,
                        Stream.concat(kept, Stream.of(outage)).toList(),
                        inputs,
                        quirks)
                : this;
    }

    /** The keys of an experiment that give this schedule; those that it does not need are left out. */
    public Map<Key, String> texts() {
        Map<Key, String> texts = new EnumMap<>(Key.class);
        texts.put(Key.DELAY, delayText());
        of(Kind.CUT).forEach(it -> texts.merge(Key.PARTITION, it.text(), FaultSchedule::plus));
        of(Kind.PAUSE).forEach(it -> texts.merge(Key.PAUSE, it.text(), FaultSchedule::plus));
        of(Kind.CRASH, Kind.RESTART).forEach(it -> texts.merge(Key.CRASH, it.text(), FaultSchedule::plus));
        for (Quirk quirk : quirks) {
            Key key = switch (quirk.kind()) {
                case CLOCK -> Key.CLOCKS;
                case TIMEOUT -> Key.TIMEOUT;
                case RESTARTS -> Key.CRASH;
            };
            texts.merge(key, quirk.text(), FaultSchedule::plus);
        }
        boolean restarts = of(Kind.RESTART).findAny().isPresent()
                || quirks.stream().anyMatch(it -> it.kind() == Quirk.Kind.RESTARTS);
        if (sync > 0 || restarts) {
            texts.put(Key.JOURNAL, Outage.time(sync));
        }
        return texts;
    }

    /** The same as changes to a setting, whose clocks and timeouts stay for the processes without a quirk. */
    Map<Key, String> texts(Setting base) {
        Map<Key, String> texts = texts();
        texts.computeIfPresent(Key.TIMEOUT, (key, own) -> base.texts().get(key) + " + " + own);
        if (!Key.CLOCKS.byDefault().equals(base.texts().get(Key.CLOCKS))) {
            texts.computeIfPresent(Key.CLOCKS, (key, own) -> base.texts().get(key) + " + " + own);
        }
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
