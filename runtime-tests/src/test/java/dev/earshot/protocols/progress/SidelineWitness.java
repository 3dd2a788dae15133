package dev.earshot.protocols.progress;

import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/** Runs of which each needs another part of the rule {@code sideline}. Times are seconds. */
public enum SidelineWitness {
    DISTANT_COORDINATOR {
        @Override
        boolean passesUnder(String rules) {
            return latency(group(rules, "LastVoting", 3, P0, "delay: 2ms + p0 <-> all 300ms"), 20) < 0.02;
        }
    },
    DISTANT_VOTER {
        @Override
        boolean passesUnder(String rules) {
            return latency(group(rules, "OneThirdRule", 5, P0, "delay: 2ms + p0 <-> all 300ms"), 20) < 0.02;
        }
    },
    SLOW_COORDINATOR {
        @Override
        boolean passesUnder(String rules) {
            return latency(group(rules, "Paxos", 5, P0, "delay: 2ms", "compute: 2ms + p0 20ms"), 40) < 0.06;
        }
    },
    /** The others must not stay in each instance for it, and repeat their messages. */
    DEAF_COORDINATOR {
        @Override
        boolean passesUnder(String rules) {
            return latency(loaded(rules, "Paxos", 3, P0, "cut(all -> p0)"), 80) < 0.06;
        }
    },
    /** It asks the one peer that it reaches in each instance, which must not wake the others for further rounds. */
    FOLLOWER_WITH_ONE_PEER {
        @Override
        boolean passesUnder(String rules) {
            return latency(loaded(rules, "LastVoting", 5, PidSet.of(Pid.of(1)), "cut(p1 <-> p0 p2 p3)"), 37) < 0.06;
        }
    },
    /** Nobody is sidelined, and p1 tells p2 the results. */
    CUT_LINK {
        @Override
        boolean passesUnder(String rules) {
            return latency(loaded(rules, "LastVoting", 3, PidSet.empty(), "cut(p0 <-> p2)"), 75) < 0.06;
        }
    },
    /** Members work off the backlog at different times, which makes none of them late. */
    BACKLOG_NEAR_THE_CAPACITY {
        @Override
        boolean passesUnder(String rules) {
            String[] lines = {"delay: uniform(1ms, 2ms)", "compute: 1ms", "partition: cut(p0 <-> all)@5s..9s"};
            return group(rules, "OneThirdRule", 5, PidSet.empty(), lines)
                    .load(100, 30)
                    .sidelined(10)
                    .isEmpty();
        }
    },
    /** Sidelining p0 while it works off its backlog would make each instance cost more, also for p0, which would stay behind. */
    SLOWER_MEMBER_AFTER_AN_OUTAGE {
        @Override
        boolean passesUnder(String rules) {
            return afterOutage(rules) < 1.5 * afterOutage("0.8") + 0.01;
        }

        private double afterOutage(String rules) {
            String[] lines = {
                "delay: uniform(1ms, 20ms)", "compute: 5ms + p0 10ms", "order: fifo", "partition: p0 | p1 | p2@10s..25s"
            };
            return group(rules, "Paxos", 3, PidSet.empty(), lines).load(19, 140).latency(90, 120);
        }
    },
    /** The backlog of an outage is no lasting excuse, however long the outage was. */
    DISTANT_COORDINATOR_AFTER_AN_OUTAGE {
        @Override
        boolean passesUnder(String rules) {
            String[] lines = {"delay: 2ms + p0 <-> all 300ms", "partition: p0 | p1 | p2@5s..65s"};
            return group(rules, "LastVoting", 3, P0, lines).load(20, 200).latency(190, 198) < 0.02;
        }
    },
    /**
     * As soon as p1 is suspected, p0 coordinates again. Passing through its phase would cost a further round trip. The
     * others suspect p1 at about 7.6 s, when the report of the distant p0 arrives.
     */
    NEEDED_AGAIN {
        @Override
        boolean passesUnder(String rules) {
            SickGroup<?> group = group(rules, "Paxos", 4, P0, "delay: 2ms + p0 <-> all 300ms", "crash: p1@6s");
            return group.load(20, 12).latency(7.7, 8.3) < 0.35;
        }
    },
    /** p4 does not know the rule, so the group runs as without it. */
    FOLLOWER_WITH_OTHER_RULES {
        @Override
        boolean passesUnder(String rules) {
            return secondsOfLastFollower(rules) == secondsOfLastFollower("0.8");
        }

        private double secondsOfLastFollower(String rules) {
            List<RuleSet> all = new ArrayList<>(Collections.nCopies(4, RuleSet.parse(rules)));
            all.add(RuleSet.RELEASE_0_8);
            SeparateMembers<?> members = new SeparateMembers<>(
                    Schedules.setting("LastVoting", 5).protocol(),
                    all,
                    (from, to, now) -> from == 0 || to == 0 ? 150_000_000 : 1_000_000);
            long last = 200;
            for (long instance = 1; instance <= last; instance++) {
                members.runUntil(() -> false, instance * 50_000_000);
                for (int p = 0; p < 5; p++) {
                    members.start(p, instance, p);
                }
            }
            long start = members.now();
            members.runUntil(() -> members.member(4).result(last) != null, Long.MAX_VALUE - 1);
            return (members.now() - start) / 1e9;
        }
    },
    COMMIT_WITH_A_DISTANT_VOTER {
        @Override
        boolean passesUnder(String rules) {
            SickGroup<?> group = group(rules, "ConsensusCommit", 5, P0, "delay: 2ms + p0 <-> all 80ms");
            return group.proposing(Collections.nCopies(5, true)).load(20, 10).drains(10)
                    && !group.results().contains(false);
        }
    };

    static final String ON = "default";

    private static final PidSet P0 = PidSet.of(Pid.of(0));

    abstract boolean passesUnder(String rules);

    /** For a caller in another class loader. */
    public static boolean passes(String name) {
        return valueOf(name).passesUnder(ON);
    }

    static SickGroup<?> group(String rules, String algorithm, int n, PidSet sick, String... lines) {
        String[] all = Stream.concat(Stream.of(lines), Stream.of("rules: " + rules, "suspect-after: 1s"))
                .toArray(String[]::new);
        return SickGroup.of(Schedules.setting(algorithm, n, all), sick);
    }

    private static SickGroup<?> loaded(String rules, String algorithm, int n, PidSet sick, String cut) {
        return group(rules, algorithm, n, sick, "delay: 2ms", "compute: 2ms", "partition: " + cut + "@3s..100s");
    }

    private static double latency(SickGroup<?> group, double rate) {
        return group.load(rate, 20).latency(12, 18);
    }
}
