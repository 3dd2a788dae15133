package dev.earshot.experiments.run;

import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundProcess;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Counts the rounds that the processes of one instance closed, and why. */
final class RoundCounts<P extends RoundProcess<?, ?>> implements RunObserver<P> {
    private final long[] causes = new long[Cause.values().length];
    private final int[] executed;
    private long heard;
    /** For each round, how many processes closed it by their timeout; it ends after the last such round or later. */
    private int[] timeouts = new int[0];

    private final Set<RuntimeRule> help = EnumSet.noneOf(RuntimeRule.class);
    private PidSet sidelined = PidSet.empty();

    RoundCounts(int n) {
        this.executed = new int[n];
    }

    static <P extends RoundProcess<?, ?>> RoundCounts<P> of(RunRecord record) {
        RoundCounts<P> counts = new RoundCounts<>(record.n());
        for (int p = 0; p < record.n(); p++) {
            List<RunRecord.Closed> closed = record.processes().get(p).rounds();
            for (int r = 0; r < closed.size(); r++) {
                counts.closed(
                        Pid.of(p), r, closed.get(r).heardOf(), closed.get(r).cause(), null);
            }
        }
        return counts;
    }

    @Override
    public void closed(Pid p, int round, PidSet heardOf, Cause cause, P process) {
        heard += heardOf.size();
        causes[cause.ordinal()]++;
        executed[p.index()] = round + 1;
        if (cause == Cause.TIMEOUT) {
            timeouts = round < timeouts.length ? timeouts : Arrays.copyOf(timeouts, 2 * round + 2);
            timeouts[round]++;
        }
    }

    @Override
    public void helped(Pid p, RuntimeRule rule) {
        help.add(rule);
    }

    /** The rules that have overridden the policy of some process. */
    Set<RuntimeRule> help() {
        return help;
    }

    @Override
    public void sidelines(Pid p, PidSet members) {
        sidelined = sidelined.or(members);
    }

    /** The members that some process has sidelined. */
    PidSet sidelined() {
        return sidelined;
    }

    /** How many rounds the process has executed so far. */
    int executed(int process) {
        return executed[process];
    }

    /** Adds, by the place of a round in the phase, how many were closed, and how many of them by their timeout. */
    void addByPlace(RoundOrder order, long[] closed, long[] timedOut) {
        for (int rounds : executed) {
            for (int round = 0, place = 0; round < rounds; round++) {
                closed[place]++;
                place = place + 1 == order.size() ? order.opening() : place + 1;
            }
        }
        for (int round = 0; round < timeouts.length; round++) {
            timedOut[order.place(round)] += timeouts[round];
        }
    }

    /** Adds to the counts of the run. */
    void addTo(double[] sums) {
        sums[Metric.ENOUGH.ordinal()] += causes[Cause.ENOUGH.ordinal()];
        sums[Metric.TIMEOUT.ordinal()] += causes[Cause.TIMEOUT.ordinal()];
        sums[Metric.CATCH_UP.ordinal()] += causes[Cause.CATCH_UP.ordinal()];
        sums[Metric.HEARD.ordinal()] += heard;
    }
}
