package dev.earshot.protocols.progress;

import dev.earshot.experiments.run.SingleInstance;
import java.util.List;
import java.util.stream.Stream;

/** For each rule of progress, a run that needs it. */
@SuppressWarnings("ImmutableEnumChecker")
public enum ProgressRuleWitness {
    TWO_SITES("OneThirdRule", 5, 3, "delay: 1ms + p0 p1 <-> p2 p3 30ms"),
    RING_AT_FIVE_DELAYS(
            "Paxos",
            5,
            10,
            "crash: p0 + p1",
            "delay: 1ms + p2 -> p3 20ms + p3 -> p4 20ms + p4 -> p2 20ms",
            "timeout: 100ms"),
    ROUNDS_CLOSE_TOO_EARLY("OneThirdRule", 4, 3, "close: first(2)", "delay: 1ms + p0 p1 <-> p2 p3 30ms"),
    DECIDED_PROCESSES_MUST_TELL(
            "OneThirdRule",
            5,
            10,
            "timeout: 2ms",
            "delay: uniform(1ms, 9ms)",
            "close: timeout-only",
            "catch-up: never"),
    AN_HOUR_APART("OneStepPaxos", 4, 3_630, "partition: cut(p0 p1 -> p2 p3)@0ms..3600s"),
    RESTART_DURING_AN_OUTAGE(
            "OneStepPaxos",
            4,
            630,
            "partition: cut(p0 p1 -> p2 p3)@0ms..600s",
            "crash: p0@300s..400s + p1@450s..500s",
            "journal: 1ms"),
    LEFT_BEHIND_AND_THEN_NEEDED(
            "OneStepLastVoting",
            4,
            400,
            "delay: 3s",
            "change-at: 300s",
            "later-delay: 5ms",
            "partition: p0 p1 p2 | p3@0ms..300s",
            "crash: p0@299s"),
    QUEUES_AFTER_A_PAUSE("OneThirdRule", 7, 100, "compute: 120ms", "pause: p0@0ms..30s + p1@0ms..30s + p2@0ms..30s"),
    SYNCHRONOUS_WITH_A_SLOW_LINK("FloodMin", 3, 1, "delay: 1ms + p0 -> p2 45ms"),
    SYNCHRONOUS_WITH_NOTHING_TO_SEND("ThreePhaseCommit", 3, 1),
    LIAR_WITH_A_FAST_CLOCK("PbftViewChange", 4, 30, "adversary: liars(p0)", "clocks: p0 100", "delay: 30ms"),
    UNHEARD_AMONG_LIARS(
            "ByzantineSynchroniser",
            4,
            3_010,
            "delay: 30ms",
            "partition: cut(p1 -> all)@0ms..3000s",
            "crash: p1@0ms..7s",
            "journal: 1ms"),
    BACKOFF_WITHOUT_TIMEOUTS(
            "OneThirdRule",
            4,
            12,
            "close: first(2)",
            "timeout: backoff(100ms, 1.1, 10s)",
            "delay: 10ms + p0 p1 <-> p2 p3 1s"),
    HEARD_AGAIN_AFTER_AN_OUTAGE(
            "LastVoting",
            5,
            22,
            "close: first(2)",
            "partition: p0 p1 | p2 p3 | p4@0ms..20s",
            "delay: 1ms + p0 p1 <-> p2 p3 30ms"),
    DEAD_COORDINATORS_AFTER_AN_OUTAGE(
            "LastVoting",
            5,
            103,
            "crash: p0 + p1 + p3@0ms..3968ms",
            "journal: 0ms",
            "pause: p2@0ms..422ms",
            "delay: 1ms + p2 -> p3 40ms + p3 -> p2 33ms + p4 -> p3 40ms",
            "partition: cut(p2 p4 -> p2 p3)@107ms..95078ms");

    /** Without the rules for load, which could stand in for a missing one. */
    static final String RULES = "plain + fallback + telling + early-telling + quiet";

    private final String algorithm;
    private final int n;
    private final int seconds;
    private final List<String> lines;

    ProgressRuleWitness(String algorithm, int n, int seconds, String... lines) {
        this.algorithm = algorithm;
        this.n = n;
        this.seconds = seconds;
        this.lines = List.of(lines);
    }

    /** Whether every live process has a result in time, and no claim or assumption was broken. */
    public static boolean passes(String name) {
        return valueOf(name).passesUnder(RULES);
    }

    /** The same under other rules than those for which the run was found. */
    boolean passesUnder(String rules) {
        String[] all = Stream.concat(lines.stream(), Stream.of("limit: " + seconds + "s", "rules: " + rules))
                .toArray(String[]::new);
        SingleInstance<?> run = Schedules.run(Schedules.setting(algorithm, n, all));
        return run.isDecided()
                && !run.isFailing()
                && run.episode().brokenAssumption().isEmpty();
    }
}
