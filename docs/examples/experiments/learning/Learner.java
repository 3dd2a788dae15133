import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.runtime.policy.Timeouts;

// region learner
/** Waits a multiple of the longest time that such a round has recently needed. */
public record Learner(double margin) implements TimeoutPolicy {
    private static final long FIRST = 100_000_000;
    private static final long LEAST = 10_000_000;
    private static final long MOST = 2_000_000_000;
    private static final double DECAY = 0.9;

    @Override
    public Timeouts forProcess(int n, int roundsPerPhase) {
        return new Timeouts() {
            /** In nanoseconds, for each round of a phase; 0 until something is known. */
            final double[] peak = new double[roundsPerPhase];

            @Override
            public void observed(int kind, long nanos) {
                peak[kind] = Math.max(nanos, DECAY * peak[kind]);
            }

            @Override
            public void heard(int kind, int from, long nanos) {
                // a round that did without this sender will need it once another has crashed
                peak[kind] = Math.max(nanos, peak[kind]);
            }

            @Override
            public long nanos(int kind, int expired) {
                return peak[kind] == 0 ? FIRST : Math.max(LEAST, (long) (margin * peak[kind]));
            }

            @Override
            public long inRound(int round, int kind, int expired) {
                int phase = round / roundsPerPhase;
                return (long) Math.min(MOST, nanos(kind, expired) * Math.pow(1.5, phase));
            }
        };
    }
}
// endregion
