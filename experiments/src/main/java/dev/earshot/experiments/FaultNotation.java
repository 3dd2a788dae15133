package dev.earshot.experiments;

import dev.earshot.runtime.faults.Adversary;
import dev.earshot.runtime.faults.Capacity;
import dev.earshot.runtime.faults.Incident;
import dev.earshot.runtime.faults.Lies;
import dev.earshot.runtime.faults.LinkSet;
import dev.earshot.runtime.faults.Loss;
import dev.earshot.runtime.faults.Network;
import dev.earshot.runtime.faults.Plan;
import dev.earshot.runtime.notation.NamedValues;
import dev.earshot.runtime.text.UnknownFormException;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the text notation of faults. Every method throws {@link IllegalArgumentException} if the text has no such form
 * or a value makes no sense.
 */
final class FaultNotation {
    private static final Pattern RATE = Pattern.compile("([0-9.]+)\\s*/\\s*s");
    private static final Pattern TIMED = Pattern.compile("([^@]+?)(?:\\s*@\\s*(\\S+?)(?:\\s*\\.\\.\\s*(\\S+))?)?");
    private static final Pattern PROCESS = Pattern.compile("p([0-9]{1,6})");

    private FaultNotation() {}

    /** The process with this number, as a text, in a group of n. */
    static int process(String number, int n) {
        int process = Integer.parseInt(number);
        if (process >= n) {
            throw new IllegalArgumentException("p" + process + " does not exist; the processes are p0 to p" + (n - 1));
        }
        return process;
    }

    static double probability(String text) {
        double value = NamedValues.number(text);
        if (value < 0 || value > 1) {
            throw new IllegalArgumentException("a probability must be between 0 and 1, but is " + text);
        }
        return value;
    }

    static Loss loss(String text) {
        NamedValues call = NamedValues.of(text);
        if (call.is("bursts", 2)) {
            return Loss.bursts(call.number(0, "loss"), call.number(1, "length"));
        } else if (call.is("gilbert-elliott", 4)) {
            return new Loss(
                    call.number(0, "to-bad"), call.number(1, "to-good"), call.number(2, "good"), call.number(3, "bad"));
        } else if (Character.isLetter(text.isEmpty() ? ' ' : text.charAt(0))) {
            throw new UnknownFormException(text);
        }
        return Loss.independent(probability(text));
    }

    /** How many messages a second, and how many wait. */
    static Capacity capacity(String text) {
        NamedValues call = NamedValues.of(text);
        if (text.equals("unlimited")) {
            return Capacity.UNLIMITED;
        } else if (call.is("link", 2)) {
            return Capacity.of(perSecond(call.values().get(0)), NamedValues.count(call.value(1, "queue"), 0));
        } else if (!call.values().isEmpty()) {
            throw new UnknownFormException(text);
        }
        return Capacity.of(perSecond(text), Integer.MAX_VALUE);
    }

    /** A rate such as {@code 100/s}. */
    static double perSecond(String text) {
        Matcher rate = RATE.matcher(text);
        if (rate.matches() && NamedValues.number(rate.group(1)) > 0) {
            return NamedValues.number(rate.group(1));
        }
        throw new IllegalArgumentException("expected a rate above 0, such as 100/s, but got '" + text + "'");
    }

    static Adversary adversary(String text, Protocol<?> protocol, int n) {
        NamedValues call = NamedValues.of(text);
        int values = call.values().size();
        if (text.equals("none")) {
            return Adversary.NONE;
        } else if (call.name().equals("liars") && (values == 1 || values == 2)) {
            PidSet liars = PidSet.empty();
            for (String name : call.values().get(0).split("\\s+")) {
                liars = name.equals("all") ? PidSet.all(n) : liars.with(Pid.of(processNamed(name, n)));
            }
            double probability = values == 1 ? 1 : probability(call.value(1, "probability"));
            // an algorithm that is missing has its own complaint
            return protocol == null ? Adversary.NONE : new Adversary(0, 0, Lies.of(protocol, n, liars, probability));
        } else if (call.name().equals("coordinator") && (values == 1 || values == 2)) {
            int phases = values == 1 ? Integer.MAX_VALUE : NamedValues.count(call.value(1, "phases"), 1);
            return call.values().get(0).equals("cut")
                    ? Adversary.cut(phases)
                    : new Adversary(call.span(0, "delay").toNanos(), phases);
        }
        throw new UnknownFormException(text);
    }

    /** When the network changes, and to what. */
    static Plan change(String text, Network before, Network later) {
        NamedValues call = NamedValues.of(text);
        if (call.is("uniform", 2)) {
            return Plan.stabilisation(call.span(0, "least"), call.span(1, "most"), later);
        } else if (call.is("alternating", 2)) {
            return Plan.alternating(before, call.span(0, "before"), later, call.span(1, "later"));
        }
        Duration at = NamedValues.plain(text);
        return Plan.stabilisation(at, at, later);
    }

    /** What is done to something from a time until another one; either is null if it is not said. */
    private interface Part {
        Plan read(String what, Long from, Long until);
    }

    /** Parts joined by plus signs, each read on its own; nothing if the text is {@code none}. */
    private static Plan plan(String text, RandomPlan random, Part one) {
        Plan all = Plan.NOTHING;
        if (text.equals("none")) {
            return all;
        }
        for (String part : text.split("\\+", -1)) {
            NamedValues call = NamedValues.of(part);
            if (call.is("random", 2)) {
                all = all.and(random.of(call.span(0, "every"), call.span(1, "lasting")));
                continue;
            }
            Matcher timed = TIMED.matcher(part.strip());
            if (!timed.matches()) {
                throw new UnknownFormException(part);
            }
            Long from = timed.group(2) == null ? null : nanos(timed.group(2));
            Long until = timed.group(3) == null ? null : nanos(timed.group(3));
            if (until != null && until <= from) {
                throw new IllegalArgumentException("'" + part.strip() + "' ends before it begins");
            }
            all = all.and(one.read(timed.group(1).strip(), from, until));
        }
        return all;
    }

    private interface RandomPlan {
        Plan of(Duration every, Duration lasting);
    }

    private static long nanos(String text) {
        return NamedValues.span(text).toNanos();
    }

    /** The process that a text such as {@code p2} names, in a group of n. */
    static int processNamed(String text, int n) {
        Matcher process = PROCESS.matcher(text);
        if (!process.matches()) {
            throw new UnknownFormException(text);
        }
        return process(process.group(1), n);
    }

    /** Who crashes, when, and when it comes back. */
    static Plan crashes(String text, int n) {
        return plan(text, Plan::crashes, (what, from, until) -> {
            NamedValues call = NamedValues.of(what);
            if (call.is("restarts", 3)) {
                return restarts(call, n, from == null ? 0 : from, until == null ? Long.MAX_VALUE : until);
            }
            int process = processNamed(what, n);
            List<Incident> incidents = new ArrayList<>();
            incidents.add(new Incident.Crash(from == null ? 0 : from, process));
            if (until != null) {
                incidents.add(new Incident.Restart(until, process));
            }
            return Plan.of(incidents);
        });
    }

    /** One process is up and down in turn. It crashes only between the two times. */
    private static Plan restarts(NamedValues call, int n, long from, long until) {
        int process = processNamed(call.values().get(0), n);
        long up = call.span(1, "up").toNanos();
        long down = call.span(2, "down").toNanos();
        if (Math.min(up, down) < 1_000_000) {
            throw new IllegalArgumentException("a process that restarts must be up and down for at least 1ms each");
        }
        return Plan.periodic(
                from + up,
                up + down,
                until,
                at -> List.of(new Incident.Crash(at, process), new Incident.Restart(at + down, process)));
    }

    /** Who handles nothing, from when to when. */
    static Plan pauses(String text, int n) {
        return plan(text, Plan::pauses, (what, from, until) -> {
            int process = processNamed(what, n);
            if (until == null) {
                throw new IllegalArgumentException("'" + text + "' does not say how long p" + process
                        + " pauses; expected a span such as p" + process + "@50ms..80ms");
            }
            return Plan.of(List.of(new Incident.Pause(from, process, until - from)));
        });
    }

    private static Plan cuts(List<LinkSet> all, long from, Long until) {
        List<Incident> incidents = new ArrayList<>();
        for (LinkSet links : all) {
            incidents.add(new Incident.Cut(from, links));
            if (until != null) {
                incidents.add(new Incident.Restore(until, links));
            }
        }
        return Plan.of(incidents);
    }

    /** How many incidents a second the random and alternating parts of a valid text draw for one process, on average. */
    static double incidentsPerSecond(String text) {
        double all = 0;
        for (String part : text.split("\\+", -1)) {
            NamedValues call = NamedValues.of(part.split("@", 2)[0]);
            if (call.is("random", 2)) {
                all += 2e9
                        / ((double) call.span(0, "every").toNanos()
                                + call.span(1, "lasting").toNanos());
            } else if (call.is("restarts", 3)) {
                all += 2e9
                        / ((double) call.span(1, "up").toNanos()
                                + call.span(2, "down").toNanos());
            } else if (call.is("alternating", 2)) {
                all += 2e9
                        / ((double) call.span(0, "before").toNanos()
                                + call.span(1, "later").toNanos());
            }
        }
        return all;
    }

    /** Which processes reach each other only, from when to when. */
    static Plan partitions(String text, int n) {
        return plan(text, Plan::partitions, (what, from, until) -> {
            NamedValues call = NamedValues.of(what);
            if (call.is("cut", 1)) {
                return cuts(LinkNotation.links(call.values().get(0), n), from == null ? 0 : from, until);
            } else if (what.contains("->")) {
                throw new IllegalArgumentException("to cut these links, write cut(" + what + ")");
            }
            List<PidSet> parts = new ArrayList<>();
            for (String part : what.split("\\|", -1)) {
                PidSet set = PidSet.empty();
                for (String one : part.strip().split("\\s+")) {
                    set = set.with(Pid.of(processNamed(one, n)));
                }
                parts.add(set);
            }
            List<Incident> incidents = new ArrayList<>();
            incidents.add(new Incident.Partition(from == null ? 0 : from, parts));
            if (until != null) {
                incidents.add(new Incident.Join(until));
            }
            return Plan.of(incidents);
        });
    }
}
