package dev.earshot.experiments.stall;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.StringJoiner;

/**
 * A fault of the period before the network is stable. Times are nanoseconds after the start.
 *
 * @param processes the senders of a cut, or else the one process that it befalls
 * @param receivers those of a cut; empty otherwise
 * @param until its end; equal to {@code from} for a crash
 */
public record Outage(Kind kind, PidSet processes, PidSet receivers, long from, long until) {
    /** What happens. */
    public enum Kind {
        /** Messages are lost, in one direction. */
        CUT,
        /** The process handles nothing. From time 0 on, that is a late start. */
        PAUSE,
        /** The process crashes, and comes back with its journal. */
        RESTART,
        /** The process crashes for good. */
        CRASH
    }

    Outage during(long start, long end) {
        return new Outage(kind, processes, receivers, start, kind == Kind.CRASH ? start : end);
    }

    Outage between(PidSet senders, PidSet others) {
        return new Outage(kind, senders, others, from, until);
    }

    /** Whether it cuts some link, or else lasts for some time. */
    boolean hasEffect() {
        boolean hasLinks = !receivers.isEmpty() && !(receivers.size() == 1 && receivers.equals(processes));
        return !processes.isEmpty() && (kind != Kind.CUT || hasLinks) && (kind == Kind.CRASH || from < until);
    }

    /** Whether it is a fault of this process, and not of links. */
    boolean befalls(Pid process) {
        return kind != Kind.CUT && processes.contains(process);
    }

    /** A process has at most one fault besides cuts, so that the end of one cannot undo another. */
    boolean excludes(Outage other) {
        return kind != Kind.CUT && other.kind != Kind.CUT && processes.equals(other.processes);
    }

    /** As in an experiment file: {@code cut(p0 -> p1 p2)@0ms..50ms}, or {@code p0@20ms}. */
    String text() {
        String what = kind == Kind.CUT ? "cut(" + names(processes) + " -> " + names(receivers) + ")" : names(processes);
        return what + "@" + time(from) + (kind == Kind.CRASH ? "" : ".." + time(until));
    }

    static String names(PidSet set) {
        StringJoiner names = new StringJoiner(" ");
        for (Pid p : set) {
            names.add(p.toString());
        }
        return names.toString();
    }

    /** The exact time, in the largest unit that it is a multiple of. */
    static String time(long nanos) {
        if (nanos % 1_000_000 != 0) {
            return nanos % 1_000 == 0 ? nanos / 1_000 + "us" : nanos + "ns";
        }
        return nanos % 1_000_000_000 == 0 && nanos > 0 ? nanos / 1_000_000_000 + "s" : nanos / 1_000_000 + "ms";
    }
}
