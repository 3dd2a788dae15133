package dev.earshot.experiments;

import dev.earshot.runtime.notation.NamedValues;
import dev.earshot.runtime.notation.QuantityNormaliser;
import dev.earshot.runtime.text.DurationText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.stream.DoubleStream;
import org.jspecify.annotations.NullMarked;

/**
 * When the faults of a setting begin and end, its network changes, and its load takes a step. They are read from the values
 * of the keys, which are all that a stored study has. All times are in nanoseconds.
 */
@NullMarked
public final class NamedTimes {
    private static final List<Key> TIMED = List.of(Key.CRASH, Key.PAUSE, Key.PARTITION, Key.CHANGE_AT, Key.LOAD);

    /**
     * Something that happens to a run that is long enough.
     *
     * @param value the key and the part of its value, as in {@code crash: p0@1s}
     * @param nanos how long a run must last for it; the mean time until a recurring random fault
     * @param chance that it happens to a run of a given length
     */
    public record Event(String value, long nanos, DoubleUnaryOperator chance) {
        /** The time as users write it. */
        public String time() {
            return DurationText.of(Duration.ofNanos(nanos));
        }
    }

    private final List<Event> events = new ArrayList<>();
    private final long duration;
    private final int n;
    private long last;

    private NamedTimes(Function<Key, String> values) {
        String given = values.apply(Key.DURATION);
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

    private List<Event> read(Key key, String part) {
        String value = key.word() + ": " + part;
        String[] whatAndWhen = part.split("@", 2);
        String[] times = whatAndWhen.length == 2 ? whatAndWhen[1].split("\\.\\.", 2) : new String[] {"0s"};
        long from = nanos(times[0]);
        NamedValues call = NamedValues.of(whatAndWhen[0]);
        if (call.is("random", 2)) {
            return List.of(recurring(value, call.span(0, "every").toNanos(), key == Key.PARTITION ? 1 : n));
        } else if (call.is("uniform", 2)) {
            return List.of(begins(
                    value, call.span(0, "least").toNanos(), call.span(1, "most").toNanos()));
        } else if (call.is("alternating", 2)) {
            from = call.span(0, "before").toNanos();
        } else if (call.is("restarts", 3)) {
            from = WaitLimit.sum(from, call.span(1, "up").toNanos());
        } else if (key == Key.CHANGE_AT && part.matches("[0-9.].*")) {
            from = nanos(part);
        }
        Event beginning = begins(value, from, from);
        if (times.length == 1) {
            return List.of(beginning);
        }
        long until = nanos(times[1]);
        last = Math.max(last, until);
        // an outage may outlast a run, but the end of a step is a further step
        return key == Key.LOAD
                ? List.of(beginning, new Event(value, until, length -> proposing(length) >= until ? 1 : 0))
                : List.of(beginning);
    }

    private static long nanos(String text) {
        return QuantityNormaliser.parse(text.strip(), NamedValues::span).toNanos();
    }

    /** Something begins at a time that is drawn uniformly between these two. */
    private Event begins(String value, long least, long most) {
        last = Math.max(last, most);
        return new Event(value, most, length -> {
            double passed = proposing(length) - (double) least;
            return most == 0 ? 1 : passed <= 0 ? 0 : Math.min(1, passed / (double) (most - least));
        });
    }

    private Event recurring(String value, long every, int places) {
        return new Event(value, every, length -> -StrictMath.expm1(-places * proposing(length) / Math.max(1, every)));
    }

    /** What begins after the duration meets only the instances that are left over. */
    private double proposing(double length) {
        return duration == 0 ? length : Math.min(length, (double) duration);
    }

    /** The duration; 0 if there is none. */
    public long duration() {
        return duration;
    }

    /** The last of the times and the duration; 0 if there is none. A recurring random fault names no time. */
    public long last() {
        return last;
    }

    /** The first event that has its own time after the start of a run. */
    Optional<Event> firstTimed() {
        return events.stream()
                .filter(event -> event.nanos() > 0 && event.chance().applyAsDouble((double) event.nanos() + 1) == 1)
                .min(Comparator.comparingLong(Event::nanos));
    }

    /**
     * The latest event that these runs are too short for. A random event counts as reached if the number of runs that are
     * expected to meet it rounds to at least one.
     *
     * @param lengths how long each run lasted
     * @param weight for how many runs each of them stands
     */
    public Optional<Event> unreached(double[] lengths, double weight) {
        return events.stream()
                .filter(event ->
                        weight * DoubleStream.of(lengths).map(event.chance()).sum() < 0.5)
                .max(Comparator.comparingLong(Event::nanos));
    }

    /** The latest event that cannot happen to a run of this length. */
    public Optional<Event> beyond(double length) {
        return unreached(new double[] {length}, Double.MAX_VALUE);
    }
}
