package dev.earshot.experiments;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.model.ModelContext;
import dev.earshot.runtime.policy.Timeouts;
import dev.earshot.runtime.text.DurationText;
import dev.earshot.specs.Pid;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The keys that a study must name, because each of two plausible defaults would answer another question. */
@NullMarked
public final class RequiredKeys {
    /** What to do about a comparison of timeouts that names no rules. */
    public static final String NAME_RULES =
            "add 'rules: plain' to measure the timeouts alone, or 'rules: default' for a deployed group";

    /** The methods of {@link Timeouts} that return nothing: they only tell it what has happened. */
    private static final List<Method> FEEDBACK = Stream.of(Timeouts.class.getMethods())
            .filter(method -> method.getReturnType() == void.class)
            .toList();

    private static final List<Function<Setting, Optional<String>>> DOUBTS =
            List.of(RequiredKeys::eventInWarmUp, RequiredKeys::partOfTrace);

    private RequiredKeys() {}

    /**
     * Checks an experiment that can be run.
     *
     * @param isNamed whether the study names a key
     * @throws BadExperimentException if it lacks some, with the line to add for each
     */
    public static void check(Experiment experiment, Predicate<Key> isNamed) {
        List<String> problems = new ArrayList<>();
        List<String> timeouts = experiment.axes().getOrDefault(Key.TIMEOUT, List.of());
        if (timeouts.size() > 1 && !isNamed.test(Key.RULES)) {
            problems.add(
                    "the study compares timeouts, which the runtime may override, and names no rules; " + NAME_RULES);
        }
        // a study that only leaves the timeout at its default is not one of that policy
        if (!timeouts.equals(List.of(Key.TIMEOUT.byDefault())) && !isNamed.test(Key.WARM_UP)) {
            firstThatLearns(experiment)
                    .ifPresent(
                            timeout -> problems.add(
                                    "the timeout " + timeout
                                            + " learns anew in each run, and the study names no warm-up; add one such as"
                                            + " 'warm-up: 20' or 'warm-up: 2s' to measure what it has learned, or 'warm-up: 0' to measure its cold start"));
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

    private static NamedTimes times(Setting setting) {
        return NamedTimes.of(key -> setting.texts().getOrDefault(key, key.byDefault()));
    }

    /** A slow setting takes longer for the same count, so its warm-up can hide what the others have to bear. */
    private static Optional<String> eventInWarmUp(Setting setting) {
        return setting.parameters().design().warmInstances() == 0
                ? Optional.empty()
                : times(setting)
                        .firstTimed()
                        .map(event -> "the warm-up is a number of instances, so '" + event.value() + "' may fall into"
                                + " it and go unmeasured; give 'warm-up' as a time below " + event.time());
    }

    private static Optional<String> partOfTrace(Setting setting) {
        return Stream.of(Key.DELAY, Key.LATER_DELAY)
                .flatMap(key -> setting.contents(key).stream())
                .filter(trace -> trace.lastChange() > 0
                        && trace.lastChange() >= times(setting).duration())
                .findFirst()
                .map(trace -> trace.file().orElseThrow().name() + " changes until "
                        + DurationText.of(Duration.ofNanos(trace.lastChange()))
                        + ", which a run may not reach; give a longer 'duration', or add the option 'start random'"
                        + " to begin anywhere in the trace, or 'start first' to measure its beginning");
    }

    private static Optional<String> firstThatLearns(Experiment experiment) {
        Set<List<Object>> seen = new HashSet<>();
        for (Setting setting : experiment.settings()) {
            String timeout = setting.texts().getOrDefault(Key.TIMEOUT, "");
            Parameters parameters = setting.parameters();
            if (seen.add(List.of(timeout, parameters.n(), parameters.protocol().name())) && learns(parameters)) {
                return Optional.of(timeout);
            }
        }
        return Optional.empty();
    }

    private static boolean learns(Parameters parameters) {
        int n = parameters.n();
        int roundsPerPhase = parameters.protocol().roundOrder().perPhase();
        try {
            return IntStream.range(0, n)
                    .mapToObj(p -> parameters
                            .policy()
                            .timeouts()
                            .forProcess(ModelContext.alone(0, Pid.of(p), n), roundsPerPhase))
                    .anyMatch(timeouts -> FEEDBACK.stream().anyMatch(method -> overrides(timeouts, method)));
        } catch (RefusedException e) {
            throw new BadExperimentException(List.of(String.valueOf(e.getMessage())));
        }
    }

    private static boolean overrides(Timeouts timeouts, Method method) {
        return !List.of(timeouts.getClass().getMethods()).contains(method);
    }
}
