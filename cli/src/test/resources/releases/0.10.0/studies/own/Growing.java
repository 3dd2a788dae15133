import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.policy.Timeouts;
import java.time.Duration;

public record Growing(Duration step) implements TimeoutPolicy {
    @Override
    public Timeouts forProcess(int n, int roundsPerPhase) {
        return (kind, expired) -> step.toNanos() * (1 + expired);
    }
}
