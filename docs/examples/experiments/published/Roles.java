import dev.earshot.runtime.model.Context;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.policy.Timeouts;
import java.time.Duration;

/**
 * A follower waits from {@code low} to {@code high}. A candidate waits from {@code candidate} to twice that, times the
 * growth for each election that it has lost in a row. With a candidate's time of 0, it waits like a follower.
 */
public record Roles(Duration low, Duration high, Duration candidate, double growth, Context context)
        implements TimeoutPolicy {
    @Override
    public Timeouts forProcess(int n, int roundsPerPhase) {
        return new Timeouts() {
            private int lost;

            @Override
            public long nanos(int kind, int expired) {
                boolean isCandidate = context.coordinates();
                context.recordEvent("candidacies", isCandidate);
                lost = isCandidate ? lost + 1 : 0;
                if (!isCandidate || candidate.isZero()) {
                    return context.uniform(low.toNanos(), high.toNanos());
                }
                long least = (long) (candidate.toNanos() * Math.pow(growth, lost - 1));
                return context.uniform(least, 2 * least);
            }
        };
    }
}
