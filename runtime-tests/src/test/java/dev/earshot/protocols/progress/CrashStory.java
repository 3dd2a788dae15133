package dev.earshot.protocols.progress;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A way in which all but the live processes crash. Instances start at intervals of 100 ms.
 *
 * @param lines the faults, as lines of an experiment
 * @param start when the first instance starts
 * @param deadline when the live processes must have reached the goal in every instance
 */
@NullMarked
record CrashStory(List<String> lines, Duration start, int instances, Duration deadline) {
    static final Duration INTERVAL = Duration.ofMillis(100);

    /** Messages overtake each other. */
    private static final String DELAY = "delay: uniform(1ms, 10ms)";

    private static final int LOAD = 40;
    private static final Duration PROMPT = Duration.ofSeconds(5);
    private static final Duration AFTER_HEALING = Duration.ofSeconds(15);

    /** The others are dead from the start, and the instances start when they are suspected. */
    static CrashStory dead(int n, PidSet live, boolean isLoaded) {
        Duration start = Duration.ofSeconds(2);
        int instances = isLoaded ? LOAD : 1;
        return new CrashStory(
                List.of(crash(n, live, "0ms"), DELAY),
                start,
                instances,
                start.plus(INTERVAL.multipliedBy(instances)).plus(PROMPT));
    }

    /** The same in rounds that all wait for their timeout, and so are perfect. */
    static CrashStory perfect(int n, PidSet live) {
        return new CrashStory(
                List.of(crash(n, live, "0ms"), "close: timeout-only"), Duration.ZERO, 1, Duration.ofMinutes(10));
    }

    /** The stories in which the network fails for a while, and then heals. */
    static List<CrashStory> outages(int n, PidSet live, boolean isLoaded) {
        PidSet all = PidSet.all(n);
        PidSet doomed = all.minus(live);
        List<CrashStory> stories = new ArrayList<>();
        if (live.size() > 1) {
            PidSet side = first(live, live.size() / 2);
            String split = names(side, " ") + " | " + names(all.minus(side), " ");
            stories.add(healed(crash(n, live, "0ms"), Stream.of(split), 5, isLoaded ? LOAD : 1));
            // longer than a waiting algorithm can repeat its rounds
            stories.add(healed(crash(n, live, "0ms"), Stream.of(split), 200, 1));
        }
        // the doomed run ahead, are heard by a few of the live ones, and crash when the network heals
        String late = crash(n, live, "7999ms");
        for (int hearing = 0; hearing < Math.min(3, live.size()) && !doomed.isEmpty(); hearing++) {
            stories.add(healed(late, Stream.of(cut(live, live), cut(doomed, live.minus(first(live, hearing)))), 8, 1));
        }
        SplittableRandom random = new SplittableRandom(live.toString().hashCode());
        double density = random.nextDouble(0.2, 0.8);
        Stream<String> links = all.stream()
                .map(p -> cut(PidSet.of(p), setOf(all.stream().filter(q -> random.nextDouble() < density))));
        stories.add(healed(late, links, 8, 1));
        return stories;
    }

    /** The same story, judged only for whether it stalls. */
    CrashStory withoutHurry() {
        return new CrashStory(lines, start, instances, deadline.plusSeconds(120));
    }

    private static CrashStory healed(String crash, Stream<String> cuts, int seconds, int instances) {
        String partition = cuts.filter(it -> !it.isEmpty())
                .map(it -> it + "@0ms.." + seconds + "s")
                .collect(Collectors.joining(" + "));
        return new CrashStory(
                List.of(crash, "partition: " + (partition.isEmpty() ? "none" : partition), DELAY),
                Duration.ZERO,
                instances,
                AFTER_HEALING.plusSeconds(seconds));
    }

    private static String crash(int n, PidSet live, String time) {
        return "crash: "
                + (live.size() == n ? "none" : names(PidSet.all(n).minus(live), "@" + time + " + ") + "@" + time);
    }

    /** Empty if that names no link. */
    private static String cut(PidSet from, PidSet to) {
        return to.isEmpty() || from.or(to).size() == 1 ? "" : "cut(" + names(from, " ") + " -> " + names(to, " ") + ")";
    }

    private static PidSet first(PidSet processes, int count) {
        return setOf(processes.stream().limit(count));
    }

    private static PidSet setOf(Stream<Pid> processes) {
        return processes.reduce(PidSet.empty(), PidSet::with, PidSet::or);
    }

    private static String names(PidSet processes, String separator) {
        return processes.stream().map(Object::toString).collect(Collectors.joining(separator));
    }
}
