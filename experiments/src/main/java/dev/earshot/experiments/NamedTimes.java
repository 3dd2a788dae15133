package dev.earshot.experiments;

import dev.earshot.runtime.notation.NamedValues;
import dev.earshot.runtime.notation.QuantityNormaliser;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * When the faults of a setting begin and end, its network changes, and its load takes a step. They are read from the values
 * of the keys, which are all that a stored study has. All times are in nanoseconds.
 */
@NullMarked
public final class NamedTimes {
    private static final List<Key> TIMED = List.of(Key.CRASH, Key.PAUSE, Key.PARTITION, Key.CHANGE_AT, Key.LOAD);

    private final Function<Key, String> values;
    private final List<TimedEvent> events = new ArrayList<>();
    private final long duration;
    private final int n;
    private long last;

    private NamedTimes(Function<Key, String> values) {
        String given = values.apply(Key.DURATION);
        this.values = values;
        this.duration = given.equals(Key.DURATION.byDefault()) ? 0 : nanos(given);
        this.n = Integer.parseInt(values.apply(Key.N).strip());
        this.last = duration;
        for (Key key : TIMED) {
            for (String part : values.apply(key).split("\\+(?![^(]*\\))", -1)) {
                events.addAll(QuantityNormaliser.parse(part.strip(), text -> read(key, text)));
            }
        }
    }

    /** Of the setting with these values. A form that this Earshot does not know names no time. */
    public static NamedTimes of(Function<Key, String> values) {
        return new NamedTimes(values);
    }

    private List<TimedEvent> read(Key key, String part) {
        String value = key.word() + ": " + part;
        String[] whatAndWhen = part.split("@", 2);
        String[] times = whatAndWhen.length == 2 ? whatAndWhen[1].split("\\.\\.", 2) : new String[] {"0s"};
        long from = nanos(times[0]);
        long until = times.length == 1 ? Long.MAX_VALUE : named(nanos(times[1]));
        NamedValues call = NamedValues.of(whatAndWhen[0]);
        if (call.is("random", 2)) {
            return List.of(TimedEvent.random(value, call.span(0, "every").toNanos(), key == Key.PARTITION ? 1 : n));
        } else if (call.is("uniform", 2)) {
            long least = call.span(0, "least").toNanos();
            long most = named(call.span(1, "most").toNanos());
            return least < most ? List.of(TimedEvent.between(value, least, most)) : once(value, most);
        } else if (call.is("alternating", 2)) {
            long before = named(call.span(0, "before").toNanos());
            long period = WaitLimit.sum(before, call.span(1, "later").toNanos());
            return List.of(TimedEvent.periodic(value, before, period, until));
        } else if (call.is("restarts", 3)) {
            long up = call.span(1, "up").toNanos();
            long period = WaitLimit.sum(up, call.span(2, "down").toNanos());
            return List.of(TimedEvent.periodic(value, named(WaitLimit.sum(from, up)), period, until));
        } else if (key == Key.CHANGE_AT && part.matches("[0-9.].*")) {
            return once(value, named(nanos(part)));
        }
        List<TimedEvent> found = new ArrayList<>(once(value, named(from)));
        if (times.length == 2) {
            // the end of a step is a further step, unless the load ends with it
            boolean isStep = key == Key.LOAD && until != duration;
            found.add(isStep ? TimedEvent.at(value, until) : TimedEvent.ending(value, until));
        }
        return found;
    }

    /** What holds from the start of a run is no event. */
    private static List<TimedEvent> once(String value, long time) {
        return time == 0 ? List.of() : List.of(TimedEvent.at(value, time));
    }

    private long named(long time) {
        last = Math.max(last, time);
        return time;
    }

    private static long nanos(String text) {
        return QuantityNormaliser.parse(text.strip(), NamedValues::span).toNanos();
    }

    /** The duration; 0 if there is none. */
    public long duration() {
        return duration;
    }

    /** The last of the times and the duration; 0 if there is none. A recurring random fault names no time. */
    public long last() {
        return last;
    }

    /** The events that the values name, and the changes of these traces. */
    public List<TimedEvent> events(List<SettingTraits.Trace> traces) {
        List<TimedEvent> all = new ArrayList<>(events);
        traces.forEach(it -> all.add(TimedEvent.of(it.key().word() + ": " + values.apply(it.key()), it.changes())));
        return all;
    }
}
