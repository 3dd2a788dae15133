package dev.earshot.cli.run;

import dev.earshot.experiments.Key;
import dev.earshot.experiments.MeasuredWindow;
import dev.earshot.experiments.NamedTimes;
import dev.earshot.experiments.Setting;
import dev.earshot.experiments.SettingTraits;
import dev.earshot.experiments.TimedEvent;
import dev.earshot.experiments.run.RealRun;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/** What {@code run} and {@code simulate} say of an event outside the {@link MeasuredWindow} of a run. They have no warm-up. */
@NullMarked
final class UnmetEvent {
    private UnmetEvent() {}

    /**
     * The line on a fault, a change or a trace that came after some run had ended; empty if there is none.
     *
     * @param lengths of all runs, in nanoseconds
     */
    static Optional<String> line(Function<Key, String> options, List<SettingTraits.Trace> traces, List<Long> lengths) {
        List<MeasuredWindow> windows = lengths.stream()
                .map(length -> new MeasuredWindow(0, (double) length))
                .toList();
        return MeasuredWindow.miss(NamedTimes.of(options).events(traces), windows, 1)
                .map(miss -> ended(lengths, miss.nanos()) + tooEarly(miss));
    }

    /** The same for a run in real time. Where instances follow each other, its window ends with the last proposal. */
    static Optional<String> line(Setting setting, RealRun.Watched run) {
        return line(setting::value, setting.traces(), List.of(run.nanos()))
                .or(() -> MeasuredWindow.miss(
                                NamedTimes.of(setting::value).events(setting.traces()), List.of(run.window()), 1)
                        .map(miss -> "the last instance began by "
                                + SimulatedTotals.millis((long) run.window().end()) + tooEarly(miss)));
    }

    private static String tooEarly(MeasuredWindow.Miss miss) {
        return ", too early for '" + miss.event().value() + "'; a run must last longer than " + miss.time() + ", so "
                + (miss.event().isTrace() ? TimedEvent.START_OF_TRACE : "name an earlier time")
                + ", or give a study such a duration";
    }

    private static String ended(List<Long> lengths, long due) {
        List<Long> early = lengths.stream().filter(length -> length <= due).toList();
        String some = early.size() == lengths.size() ? "all runs" : early.size() + " of " + lengths.size() + " runs";
        return (lengths.size() == 1 ? "the run" : some) + " ended by "
                + SimulatedTotals.millis(early.isEmpty() ? due : Collections.max(early));
    }
}
