package dev.earshot.experiments;

import dev.earshot.runtime.notation.Policies;
import dev.earshot.runtime.progress.RuleSet;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The keys of an experiment, in display order. Each may have many values, and the grid takes every combination. */
public enum Key {
    /** The algorithm. */
    PROTOCOL(
            "protocol",
            "The algorithm",
            "",
            "a name that earshot list prints, with parameters as in Ate(T=2, E=2), or a class"),
    /** The number of processes. */
    N("n", "The number of processes", "3", "a whole number from 1 on"),
    /** What the processes propose. */
    INPUTS("inputs", "What the processes propose", "different", "different, equal or random"),
    /** How long messages take. */
    DELAY("delay", "How long messages take", "5ms", Models.DELAYS),
    /** How often messages are lost. */
    LOSS(
            "loss",
            "How often messages are lost, on all links or on single ones as in 0.01 + p0 -> p1 0.3",
            "0",
            Models.LOSSES),
    /** How often messages are sent twice. */
    DUPLICATION("duplication", "How often messages are sent twice", "0", "a probability from 0 to 1"),
    /** Whether messages overtake each other. */
    ORDER("order", "Whether messages overtake each other", "any", "any or fifo"),
    /** How many messages a link carries. */
    BANDWIDTH(
            "bandwidth",
            "How many messages a link carries",
            "unlimited",
            "unlimited, messages a second such as 1000/s, or link(1000/s, queue 50)"),
    /** The adversary, which attacks coordinators or lies. */
    ADVERSARY(
            "adversary",
            "Who turns against coordinators, or lies",
            "none",
            "none, coordinator(cut), coordinator(delay 50ms), or either in the first phases only, as in"
                    + " coordinator(cut, phases 3); liars(p0 p1), or liars(all, probability 0.1)"),
    /** Who reaches whom, and when. */
    PARTITION(
            "partition",
            "Who reaches whom, and when",
            "none",
            "none, parts such as p0 p1 | p2@50ms..200ms, links such as cut(p0 -> p1 p2)@50ms..200ms, joined by +, or random(every 500ms, lasting 100ms)"),
    /** Who crashes, and when. */
    CRASH(
            "crash",
            "Who crashes, and when",
            "none",
            "none, processes and times such as p0, p0@50ms, p0@50ms + p1@1s, with p0@50ms..200ms for one that comes"
                    + " back, with its state only if it has a journal, or random(every 1s, lasting 200ms)"),
    /** Which processes pause, and when. */
    PAUSE(
            "pause",
            "Who handles nothing, and when",
            "none",
            "none, processes and times such as p0@50ms..80ms, joined by +, or random(every 100ms, lasting 20ms)"),
    /** How long processes take for a message. */
    COMPUTE(
            "compute",
            "How long processes take for a message",
            "none",
            "none, a time for each message and timer such as 10us, or 10us + p0 1ms"),
    /** How fast clocks are. */
    CLOCKS("clocks", "How fast clocks are", "exact", "exact, drift(0.01), or rates such as p0 1.1 + p1 0.9"),
    /** When processes start an instance. */
    START("start", "When processes start an instance", "together", "together or spread(10ms)"),
    /** When the network changes. */
    CHANGE_AT(
            "change-at",
            "When the network changes",
            "never",
            "never, a time after the start such as 500ms, uniform(0ms, 1s) if nobody knows when, or"
                    + " alternating(200ms, 300ms) for periods in turn"),
    /** How long messages take after the network has changed. */
    LATER_DELAY(
            "later-delay", "How long messages take after the network has changed", "same", "same, or " + Models.DELAYS),
    /** How often messages are lost after the network has changed. */
    LATER_LOSS(
            "later-loss",
            "How often messages are lost after the network has changed",
            "same",
            "same, or " + Models.LOSSES),
    /** How long rounds stay open. */
    TIMEOUT("timeout", "How long rounds stay open", Policies.defaultTimeout(), Models.TIMEOUTS),
    /** Whether a round may close before that. */
    CLOSE("close", "Whether a round may close before that", "enough", Policies.CLOSINGS),
    /** When a process that is behind closes its round. */
    CATCH_UP("catch-up", "When a process that is behind closes its round", "swift", "swift, " + Policies.CATCH_UPS),
    /** How instances follow each other. */
    LOAD(
            "load",
            "How instances follow each other",
            "sequential",
            "sequential, window(20), every(10ms) for arrivals at a fixed period, or rate(100/s) for arrivals at random, so many a second; in steps, rate(100/s) + rate(300/s)@2s..4s, where a step with the value 0 is a pause"),
    /** How many instances a run has. */
    INSTANCES("instances", "How many instances a run has", "1", "a whole number from 1 on"),
    /** How long one instance may wait. */
    LIMIT("limit", "How long one instance may wait, after the last time that is named", "60s", "a time such as 60s"),
    /** Whether to allow algorithms that are safe only if no message is late. */
    SYNCHRONY(
            "synchrony",
            "Whether algorithms may run whose safety rests on no message being late",
            "refused",
            "refused or acknowledged"),
    /** What runs it. */
    ENGINE("engine", "What runs it", "simulated", "simulated, akka or processes"),
    /** Whether simulated processes have journals, and how long a sync takes. */
    JOURNAL(
            "journal",
            "Whether a crashed process comes back with its journal, and how long a sync takes",
            "none",
            "none for no journal, or the time of a sync: 0ms, 2ms, uniform(1ms, 9ms), exponential(1ms, mean 4ms),"
                    + " log-normal(median 5ms, sigma 0.5), pareto(scale 1ms, shape 1.5), measured(FILE, ms), or class:"
                    + " and the name of a class that implements Delay"),
    /** When processes stop waiting for a silent one. */
    SUSPECT_AFTER(
            "suspect-after",
            "After how long without a message or a heartbeat rounds stop waiting for a process",
            Suspicion.AUTO,
            "a time such as 2s, never, or auto, which is 1s under the default rules, as among deployed members, and"
                    + " never under others"),
    /** What the statistics of all instances leave out. */
    WARM_UP(
            "warm-up",
            "The start of each run that latencies and throughput leave out",
            "none",
            "none, a number of instances, or a time such as 500ms"),
    /** Whether settings have the same random numbers. */
    RANDOM_NUMBERS(
            "random-numbers",
            "Whether settings have the same random numbers, to be compared in pairs",
            "independent",
            "independent or shared"),
    /** What decides when rounds close. */
    SYNCHRONISER(
            "synchroniser",
            "What closes rounds, in place of catch-up",
            "default",
            "default, broadcast, relayed, or class: and the name of a class that implements Synchroniser"),
    /** Which rules the runtime follows. */
    RULES("rules", "The rules that the runtime follows", RuleSet.DEFAULT.row(), RuleSet.FORMS),
    /** When an instance ends. */
    END("end", "Whose results end an instance, for its latency and for a closed loop", "all", "all, majority or first"),
    /** For how long instances are proposed. */
    DURATION("duration", "For how long instances are proposed", "none", "none, or a time such as 10s"),
    /** Which part of the instances is monitored. */
    MONITOR(
            "monitor",
            "The share of the instances whose claims and predicates are checked",
            "all",
            "all, or a share above 0 such as 10%"),
    /** With whom the turns of each instance's coordinators begin. */
    FIRST_COORDINATOR(
            "first-coordinator",
            "Who coordinates the first phase of each instance",
            "p0",
            "p0, next for the processes in turn, or last for the coordinator under which the latest instance decided"),
    /** Whose good rounds are timed. */
    GOOD_ROUNDS(
            "good-rounds",
            "The termination claim whose good rounds give measure:good-rounds-ms",
            "none",
            "none, first, or the name of a termination claim");

    /** The value of {@link #GOOD_ROUNDS} for the first claim, whatever its name. */
    static final String FIRST_CLAIM = "first";

    /** Keys whose values may name a class or a file. */
    static final List<Key> WITH_CONTENT = List.of(DELAY, LATER_DELAY, TIMEOUT, JOURNAL, LOSS, LATER_LOSS, SYNCHRONISER);

    /** Keys that were added later, and so affect seeds only if they differ from their defaults. */
    private static final Set<Key> LATER_ADDED = EnumSet.of(
            DUPLICATION,
            ORDER,
            BANDWIDTH,
            ADVERSARY,
            PARTITION,
            PAUSE,
            COMPUTE,
            CLOCKS,
            START,
            JOURNAL,
            SUSPECT_AFTER,
            SYNCHRONISER,
            DURATION,
            FIRST_COORDINATOR);

    private final String word;
    private final String what;
    private final String byDefault;
    private final String allowed;

    Key(String word, String what, String byDefault, String allowed) {
        this.word = word;
        this.what = what;
        this.byDefault = byDefault;
        this.allowed = allowed;
    }

    /** What it is called in files and tables. */
    public String word() {
        return word;
    }

    /** Its value where none is given; empty if one must be given. */
    public String byDefault() {
        return byDefault;
    }

    /** Its value in results that do not name it: its default at the time when it did not exist. */
    public String ifUnnamed() {
        return this == RULES ? "0.5" : byDefault;
    }

    /** What values it can have, for messages. */
    public String allowed() {
        return allowed;
    }

    /** What it is, and what values it can have, for help. */
    public String help() {
        return what + ": " + allowed;
    }

    /** Whether the value is a count or has the name of a class or a file, so that its spelling must stay. */
    boolean isLiteral(String value) {
        return this == PROTOCOL
                || this == N
                || this == INSTANCES
                || this == RULES
                || this == GOOD_ROUNDS
                || LinkNotation.models(value).anyMatch(Models::hasContent);
    }

    /** Whether results may lack the key. Its column comes after the measurements. */
    public boolean isOptional() {
        return compareTo(JOURNAL) >= 0;
    }

    /**
     * Whether reports and the identity of a folder name the key, given its values. An optional key is left
     * out unless it is used, so that folders and reports that were made without it stay the same.
     */
    public boolean isNamed(List<String> values) {
        return !isOptional() || !values.equals(List.of(ifUnnamed()));
    }

    /** Whether the seeds of a run depend on this value. */
    boolean isInSeed(String value) {
        if (this == MONITOR
                || this == GOOD_ROUNDS
                || this == END
                || this == WARM_UP
                || this == RANDOM_NUMBERS
                || this == RULES) {
            return false;
        }
        if (this == SUSPECT_AFTER && value.equals(Suspicion.NEVER)) {
            // it was the default
            return false;
        }
        return !LATER_ADDED.contains(this) || !value.equals(byDefault);
    }

    /** The key with this name. */
    public static Optional<Key> of(String word) {
        return Stream.of(values()).filter(key -> key.word.equals(word)).findFirst();
    }

    /** The names of all keys. */
    public static List<String> words() {
        return Stream.of(values()).map(Key::word).toList();
    }
}
