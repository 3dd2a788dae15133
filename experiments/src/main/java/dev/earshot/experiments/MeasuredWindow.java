package dev.earshot.experiments;

import dev.earshot.runtime.text.DurationText;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The part of a run in which an event is measured, with all instances that it hits. Every timed event must lie in the
 * window of every run. A warm-up of 990 ms, whose last instance ends at 1,020 ms, thus hides a crash at 1 s.
 *
 * @param start when the last instance of the warm-up ended, in nanoseconds; 0 without a warm-up
 * @param end the first time at which an event would come too late
 */
@NullMarked
public record MeasuredWindow(double start, double end) {

    /**
     * An event that is outside the window of some run.
     *
     * @param isInWarmUp whether it came before the window, and not after it
     * @param nanos by when the warm-up must end, or else for how long the runs must last
     */
    public record Miss(TimedEvent event, boolean isInWarmUp, long nanos) {
        /** That time as users write it. */
        public String time() {
            return DurationText.of(Duration.ofNanos(nanos));
        }
    }

    /**
     * The first event that a warm-up hides, or else the last one that comes too late. An event at a random time must also
     * be likely enough: the number of runs that are expected to meet it rounds to at least one.
     *
     * @param weight for how many runs each of the windows stands
     */
    public static Optional<Miss> miss(List<TimedEvent> events, List<MeasuredWindow> windows, double weight) {
        double latestStart =
                windows.stream().mapToDouble(MeasuredWindow::start).max().orElse(0);
        return events.stream()
                .filter(event -> event.isHiddenUntil(latestStart))
                .map(event -> new Miss(event, true, event.first()))
                .min(Comparator.comparingLong(Miss::nanos))
                .or(() -> events.stream()
                        .filter(event -> !isReached(event, windows, weight))
                        .map(event -> new Miss(event, false, event.advisedEnd(latestStart)))
                        .max(Comparator.comparingLong(Miss::nanos)));
    }

    private static boolean isReached(TimedEvent event, List<MeasuredWindow> windows, double weight) {
        return windows.isEmpty()
                || (windows.stream().allMatch(event::fitsBeforeEnd)
                        && weight * windows.stream().mapToDouble(event.chance()).sum() >= 0.5);
    }
}
