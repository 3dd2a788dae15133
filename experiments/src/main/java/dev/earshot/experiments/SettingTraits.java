package dev.earshot.experiments;

import dev.earshot.experiments.latency.DelayTrait;
import dev.earshot.experiments.latency.TraceChanges;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What checks and statistics need to know of a setting's timeouts, rules and delays. Each row stores it, in the column
 * {@code traits} of {@code docs/formats/experiment.md}, since a stored study may have lost its classes and files.
 *
 * @param firstTimeout that of the first round of p0, in nanoseconds; 0 if it is unknown
 * @param traces those that the runs must meet whole
 */
@NullMarked
public record SettingTraits(Learning learning, long firstTimeout, Set<DelayTrait> delays, List<Trace> traces) {
    private static final String VERSION = "s1";

    private static final List<Key> WITH_DELAYS = List.of(Key.DELAY, Key.LATER_DELAY, Key.JOURNAL);

    /** A trace that the value of a key replays. */
    public record Trace(Key key, TraceChanges changes) {}

    /** Copies the collections. */
    public SettingTraits {
        Set<DelayTrait> ordered = EnumSet.noneOf(DelayTrait.class);
        ordered.addAll(delays);
        delays = Collections.unmodifiableSet(ordered);
        traces = List.copyOf(traces);
    }

    /** Of a setting that can be run. */
    static SettingTraits of(Setting setting) {
        Function<Key, String> values = setting::value;
        Parameters parameters = setting.parameters();
        TimeoutProbe probe = new TimeoutProbe(
                parameters.policy().timeouts(),
                parameters.n(),
                parameters.protocol().roundOrder().perPhase());

        return new SettingTraits(
                probe.learning().or(Learning.ofRuntime(values)),
                probe.first(setting.isOnProcesses()),
                delays(values),
                setting.traces());
    }

    /** Of a setting whose rows do not store them, as far as its values tell without classes and files. */
    public static SettingTraits ofValues(Function<Key, String> values) {
        Learning ofRuntime = Learning.ofRuntime(values);
        return TimeoutProbe.ofBuiltIn(values)
                .map(it -> new SettingTraits(it.learning().or(ofRuntime), it.first(false), delays(values), List.of()))
                .orElseGet(() -> new SettingTraits(Learning.POSSIBLE, 0, delays(values), List.of()));
    }

    private static Set<DelayTrait> delays(Function<Key, String> values) {
        Set<DelayTrait> traits = EnumSet.noneOf(DelayTrait.class);
        WITH_DELAYS.stream()
                .map(values)
                .flatMap(LinkNotation::models)
                .forEach(model -> traits.addAll(Models.traits(model)));
        return traits;
    }

    /** Whether some delay has this trait. */
    public boolean has(DelayTrait trait) {
        return delays.contains(trait);
    }

    /** As in {@code s1 nothing 20000000 long_tail trace whole_trace delay=10/20/30}. */
    public String text() {
        StringJoiner text = new StringJoiner(" ").add(VERSION).add(word(learning));
        text.add(Long.toString(firstTimeout));
        delays.forEach(trait -> text.add(word(trait)));
        for (Trace trace : traces) {
            TraceChanges changes = trace.changes();
            text.add(trace.key().word() + "=" + changes.first() + "/" + changes.last() + "/" + changes.period());
        }
        return text.toString();
    }

    /**
     * Reads a {@link #text}.
     *
     * @throws NumberFormatException if it is none
     */
    public static SettingTraits parse(String text) {
        String[] words = text.split(" ", -1);
        if (words.length < 3 || !words[0].equals(VERSION)) {
            throw unreadable(text);
        }
        Set<DelayTrait> delays = EnumSet.noneOf(DelayTrait.class);
        List<Trace> traces = new ArrayList<>();
        for (String word : List.of(words).subList(3, words.length)) {
            String[] parts = word.split("[=/]", -1);
            if (parts.length == 4) {
                traces.add(new Trace(
                        Key.of(parts[0]).orElseThrow(() -> unreadable(word)),
                        new TraceChanges(
                                Long.parseLong(parts[1]), Long.parseLong(parts[2]), Long.parseLong(parts[3]))));
            } else {
                delays.add(named(word, DelayTrait.values()));
            }
        }
        return new SettingTraits(named(words[1], Learning.values()), Long.parseLong(words[2]), delays, traces);
    }

    private static String word(Enum<?> constant) {
        return constant.name().toLowerCase(Locale.ROOT);
    }

    private static <E extends Enum<E>> E named(String word, E[] all) {
        return Stream.of(all).filter(it -> word(it).equals(word)).findFirst().orElseThrow(() -> unreadable(word));
    }

    private static NumberFormatException unreadable(String text) {
        return new NumberFormatException("'" + text + "' is no trait of a setting");
    }
}
