package library;

import dev.earshot.runtime.notation.Policies;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.policy.Timeouts;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/** Asks the elastic timeout and the default ones. It returns a line for each result. */
public final class Stretching implements Callable<List<String>> {
    @Override
    @SuppressWarnings("deprecation")
    public List<String> call() {
        List<String> lines = new ArrayList<>();
        TimeoutPolicy elastic = TimeoutPolicy.elastic(Duration.ofMillis(100), 2, Duration.ofSeconds(2));
        Timeouts timeouts = elastic.forProcess(3, 4);
        lines.add("calm " + millis(timeouts, 0) + " " + millis(timeouts, 1) + " " + millis(timeouts, 9));
        for (int round = 0; round < 100; round++) {
            timeouts.observed(round % 4, Duration.ofMillis(150).toNanos());
        }
        lines.add("stretched " + (millis(timeouts, 0) > 150));
        lines.add("parsed " + Policies.timeout("elastic(100ms, factor 2, cap 2s)").equals(elastic));
        lines.add("former default " + Policies.timeout(Policies.USUAL_TIMEOUT));
        // a later release may choose another default
        lines.add("default waits " + (Policies.timeout(Policies.defaultTimeout()).forProcess(3, 4).nanos(0, 0) > 0));
        return lines;
    }

    private static long millis(Timeouts timeouts, int expired) {
        return Duration.ofNanos(timeouts.nanos(0, expired)).toMillis();
    }
}
