package dev.earshot.experiments;

import dev.earshot.runtime.core.RefusedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The keys that a study must name, because each of two plausible defaults would answer another question. */
@NullMarked
public final class RequiredKeys {
    private static final List<Function<Setting, Optional<String>>> DOUBTS =
            List.of(RequiredKeys::eventInWarmUp, RequiredKeys::partOfTrace);

    private RequiredKeys() {}

    /**
     * The keys that a study lacks for ranking its settings: its rules, and its warm-up unless nothing can learn.
     *
     * @param canLearn whether something in some setting can
     */
    public static List<Key> lackedByRanking(Predicate<Key> isNamed, BooleanSupplier canLearn) {
        return Stream.of(Key.RULES, Key.WARM_UP)
                .filter(key -> !isNamed.test(key) && (key == Key.RULES || canLearn.getAsBoolean()))
                .toList();
    }

    /**
     * Checks an experiment to which runs are to be added, whether it has some or not.
     *
     * @param isNamed whether the study names a key
     * @throws BadExperimentException if it lacks some, with the line to add for each
     */
    public static void check(Experiment experiment, Predicate<Key> isNamed) {
        List<String> problems = new ArrayList<>();
        List<Key> lacking = experiment.ranks()
                ? lackedByRanking(
                        isNamed, () -> firstWith(Learning.POSSIBLE, experiment).isPresent())
                : List.of();
        if (lacking.contains(Key.RULES)) {
            problems.add("the study ranks settings, which the runtime may help unequally, and names no rules; add"
                    + " 'rules: plain' to measure the rounds alone, or 'rules: default' for a deployed group");
        }
        if (lacking.contains(Key.WARM_UP)) {
            problems.add("the study ranks settings whose rules, timeouts, suspicions or leader can adapt during a run"
                    + nameWarmUp(experiment));
        } else if (!isNamed.test(Key.WARM_UP)) {
            firstWith(Learning.TIMEOUT, experiment)
                    .map(it -> "the timeout " + it.value(Key.TIMEOUT) + " learns anew in each run")
                    .ifPresent(reason -> problems.add(reason + nameWarmUp(experiment)));
        }
        for (Function<Setting, Optional<String>> doubt : DOUBTS) {
            experiment.settings().stream()
                    .flatMap(setting -> doubt.apply(setting).stream())
                    .findFirst()
                    .ifPresent(problems::add);
        }
        if (!problems.isEmpty()) {
            throw new BadExperimentException(problems);
        }
    }

    private static String nameWarmUp(Experiment experiment) {
        String settled = experiment.settings().stream()
                .flatMap(setting -> hiddenUntil(Double.POSITIVE_INFINITY, setting).stream())
                .min((one, other) -> Long.compare(one.nanos(), other.nanos()))
                .map(first -> "'warm-up' with a time well below " + first.time())
                .orElse("a line such as 'warm-up: 3s'");
        return ", and no warm-up is named; add " + settled
                + " to measure a group that has settled, or 'warm-up: none' to measure its cold start";
    }

    /** The first setting that learns at least so much. */
    private static Optional<Setting> firstWith(Learning learning, Experiment experiment) {
        try {
            return experiment.settings().stream()
                    .filter(setting -> setting.traits().learning().compareTo(learning) >= 0)
                    .findFirst();
        } catch (RefusedException e) {
            throw new BadExperimentException(List.of(String.valueOf(e.getMessage())));
        }
    }

    /** The first event that runs of any length miss, if their warm-up ends at this time. */
    private static Optional<MeasuredWindow.Miss> hiddenUntil(double start, Setting setting) {
        List<TimedEvent> events = NamedTimes.of(setting::value).events(List.of());
        return MeasuredWindow.miss(events, List.of(new MeasuredWindow(start, Double.POSITIVE_INFINITY)), 1)
                .filter(MeasuredWindow.Miss::isInWarmUp);
    }

    /** A warm-up lasts beyond its time, and one that is counted may last for any time in a slow setting. */
    private static Optional<String> eventInWarmUp(Setting setting) {
        RunDesign design = setting.workload().design();
        boolean isCounted = design.warmInstances() > 0;
        if (!design.hasWarmUp()) {
            return Optional.empty();
        }
        return hiddenUntil(isCounted ? Double.POSITIVE_INFINITY : (double) design.warmNanos() + 1, setting)
                .map(miss -> (isCounted
                                ? "the warm-up is a number of instances, so '"
                                : "the warm-up is too long, so '")
                        + miss.event().value() + "' may fall into it and go unmeasured; "
                        + (miss.nanos() == 0 ? "name a later time" : "give 'warm-up' as a time below " + miss.time())
                        + ", or 'warm-up: none'");
    }

    /** Only a duration says in advance that the runs meet all of a trace. */
    private static Optional<String> partOfTrace(Setting setting) {
        RunDesign design = setting.workload().design();
        List<MeasuredWindow> planned =
                List.of(new MeasuredWindow((double) design.warmNanos(), (double) design.duration()));
        return Key.WITH_CONTENT.stream()
                .flatMap(key -> setting.contents(key).stream())
                .flatMap(file -> file.changes().stream()
                        .map(changes -> TimedEvent.of(file.file().orElseThrow().name(), changes)))
                .flatMap(trace -> MeasuredWindow.miss(List.of(trace), planned, 1).stream())
                .findFirst()
                .map(miss -> miss.event().value() + " changes until " + miss.time()
                        + (design.warmNanos() > miss.event().first() ? ", counted with the warm-up" : "")
                        + ", which a run may not reach; give a longer 'duration', or " + TimedEvent.START_OF_TRACE);
    }
}
