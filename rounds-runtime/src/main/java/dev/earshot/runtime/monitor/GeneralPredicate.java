package dev.earshot.runtime.monitor;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * The predicates that are of interest whatever the algorithm, evaluated on whole sets. The claims of the same names
 * define them, but quantify over processes, which takes up to n³ steps in each round.
 */
@NullMarked
enum GeneralPredicate {
    NON_EMPTY("non-empty"),
    NO_SPLIT("no-split"),
    MAJORITY("majority"),
    TWO_THIRDS("more-than(2/3)"),
    NON_EMPTY_KERNEL("non-empty-kernel"),
    UNIFORM("uniform"),
    COMPLETE("complete"),
    COORDINATOR(RunFacts.COORDINATOR);

    final String word;

    GeneralPredicate(String word) {
        this.word = word;
    }

    /** Whether it holds of a round in this turn of the coordinators, counted from that of p0. */
    boolean holds(HeardOfSets sets, int turn) {
        int n = sets.n();
        return switch (this) {
            case NON_EMPTY -> fewestHeard(sets) > 0;
            case NO_SPLIT -> 2 * fewestHeard(sets) > n || allMeet(sets);
            case MAJORITY -> 2 * fewestHeard(sets) > n;
            case TWO_THIRDS -> 3 * fewestHeard(sets) > 2 * n;
            case NON_EMPTY_KERNEL -> !sets.kernel().isEmpty();
            case UNIFORM -> count(sets, set -> !set.equals(sets.of(Pid.of(0)))) == 0;
            case COMPLETE -> fewestHeard(sets) == n;
            case COORDINATOR -> 2 * count(sets, set -> set.contains(turn % n)) > n;
        };
    }

    /** Those that hold of a round in this turn, each as the bit of its ordinal. */
    static int held(HeardOfSets sets, int turn) {
        int held = 0;
        for (GeneralPredicate predicate : values()) {
            held |= predicate.holds(sets, turn) ? 1 << predicate.ordinal() : 0;
        }
        return held;
    }

    private static int fewestHeard(HeardOfSets sets) {
        int fewest = sets.n();
        for (int p = 0; p < sets.n(); p++) {
            fewest = Math.min(fewest, sets.of(Pid.of(p)).size());
        }
        return fewest;
    }

    private static boolean allMeet(HeardOfSets sets) {
        for (int p = 0; p < sets.n(); p++) {
            if (count(sets, Predicate.not(sets.of(Pid.of(p))::meets)) > 0) {
                return false;
            }
        }
        return true;
    }

    /** The running processes whose sets pass the test. The set of a stopped one is a copy of one of theirs. */
    private static int count(HeardOfSets sets, Predicate<PidSet> test) {
        PidSet stopped = sets.stopped();
        int count = 0;
        for (int p = 0; p < sets.n(); p++) {
            count += !stopped.contains(p) && test.test(sets.of(Pid.of(p))) ? 1 : 0;
        }
        return count;
    }
}
