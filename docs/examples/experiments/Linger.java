import dev.earshot.runtime.policy.Synchroniser;
import java.time.Duration;

// region linger
/** Keeps a round open a little longer than needed, to hear more. */
public record Linger(Duration extra) implements Synchroniser {
    @Override
    public Pacer forInstance(Progress progress) {
        return new Pacer() {
            int asked = -1;
            int waited = -1;

            @Override
            public boolean closes() {
                int round = progress.round();
                if (asked < round && (progress.hasEnough() || progress.highest() > round)) {
                    asked = round;
                    progress.wakeAfter(extra.toNanos());
                }
                return waited == round || progress.hasTimedOut() || progress.highest() > round + 1;
            }

            @Override
            public void woken() {
                waited = asked;
            }
        };
    }
}
// endregion
