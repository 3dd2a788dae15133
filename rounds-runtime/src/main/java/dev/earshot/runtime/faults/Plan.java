package dev.earshot.runtime.faults;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.api.Internal;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;

/**
 * The incidents of a run, either fixed or drawn at random.
 *
 * @hidden
 */
@Internal
@FunctionalInterface
public interface Plan {
    /** Nothing is done. */
    Plan NOTHING = (n, limit, random) -> List.of();

    /**
     * The incidents of one run, in order.
     *
     * @param n the number of processes
     * @param limit nothing is done after this many nanoseconds
     */
    List<Incident> draw(int n, long limit, RandomGenerator random);

    /**
     * The same incidents for a run of any length. A plan that implements only {@link #draw} is drawn once, up to the
     * first time that is asked for.
     *
     * @hidden
     */
    @Internal
    default IncidentSource begin(int n, RandomGenerator random) {
        AtomicBoolean isDrawn = new AtomicBoolean();
        return time -> isDrawn.getAndSet(true) ? List.of() : draw(n, time, random);
    }

    /** A plan of fixed incidents. */
    static Plan of(List<Incident> incidents) {
        List<Incident> copy = List.copyOf(incidents);
        return (n, limit, random) -> Spells.inOrder(copy);
    }

    /** Combines two plans. */
    default Plan and(Plan other) {
        return new RecurringPlan(
                (n, random) -> RecurringPlan.merged(List.of(begin(n, random), other.begin(n, random))));
    }

    /** Every process alternates between up and down, for exponentially distributed times with these means. */
    static Plan crashes(Duration every, Duration lasting) {
        return Spells.perProcess(
                every,
                lasting,
                (process, from, until) ->
                        List.of(new Incident.Crash(from, process), new Incident.Restart(until, process)));
    }

    /** Every process alternates between working and pausing, for exponentially distributed times with these means. */
    static Plan pauses(Duration every, Duration lasting) {
        return Spells.perProcess(
                every, lasting, (process, from, until) -> List.of(new Incident.Pause(from, process, until - from)));
    }

    /**
     * The network alternates between connected and split into two random parts, for exponentially distributed times
     * with these means.
     */
    static Plan partitions(Duration every, Duration lasting) {
        Spells spells = new Spells(every, lasting);
        return new RecurringPlan((n, random) -> spells.begin(random, (from, until) -> {
            PidSet left = PidSet.empty();
            for (int p = 0; p < n; p++) {
                left = random.nextBoolean() ? left.with(Pid.of(p)) : left;
            }
            List<PidSet> parts = List.of(left, PidSet.all(n).minus(left));
            return List.of(new Incident.Partition(from, parts), new Incident.Join(until));
        }));
    }

    /**
     * Partial synchrony: the network changes at a time that no process knows, drawn uniformly from this range (C.
     * Dwork, N. Lynch, L. Stockmeyer, "Consensus in the presence of partial synchrony", 1988: the global stabilisation
     * time).
     */
    static Plan stabilisation(Duration least, Duration most, Network later) {
        Delay when = Delay.uniform(least, most);
        return (n, limit, random) -> List.of(new Incident.Change(when.nanos(random), later));
    }

    /**
     * Good and bad periods in turn, each of a fixed length: the original network, then the other one, and so on (F.
     * Cristian, C. Fetzer, "The timed asynchronous distributed system model", 1999).
     */
    static Plan alternating(Network first, Duration firstLength, Network second, Duration secondLength) {
        long period = Spells.period(firstLength, secondLength);
        return periodic(
                firstLength.toNanos(),
                period,
                Long.MAX_VALUE,
                at -> List.of(
                        new Incident.Change(at, second), new Incident.Change(at + secondLength.toNanos(), first)));
    }

    /**
     * A fault that begins at the first time, and then once in each period until the last time; all in nanoseconds.
     *
     * @hidden
     */
    @Internal
    static Plan periodic(long first, long period, long last, LongFunction<List<Incident>> faultAt) {
        return new RecurringPlan((n, random) -> new PeriodicIncidents(first, period, last, faultAt));
    }
}
