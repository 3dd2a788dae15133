package dev.earshot.verifier.explore.answer;

import dev.earshot.specs.lockstep.Trace;
import java.util.Locale;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;

/** The result of a search from the end of a run. Rounds are counted from there. */
@NullMarked
public sealed interface Continuation {
    /** The result as one sentence for a user. */
    String text();

    /**
     * A run that meets the goal.
     *
     * @param trace the given rounds and the added ones, executed; if the given ones break the claim, it ends there
     * @param added the number of added rounds
     * @param shortest whether it is known that fewer do not suffice
     */
    record Found(Trace trace, int added, boolean shortest) implements Continuation {
        @Override
        public String text() {
            if (added == 0) {
                return "the run meets the goal already";
            }
            return "found a run with " + more(added) + (shortest ? "; none is shorter" : "; a shorter one may exist");
        }
    }

    /**
     * No run meets the goal.
     *
     * @param rounds the bound on the added rounds, if longer runs were not searched exhaustively
     */
    record None(OptionalInt rounds) implements Continuation {
        @Override
        public String text() {
            return "no such run exists" + (rounds.isPresent() ? " within " + more(rounds.getAsInt()) : "");
        }
    }

    /**
     * No run was found, and one may exist.
     *
     * @param why why not all runs were searched
     * @param rounds no run with this many added rounds or fewer meets the goal
     * @param states the number of states explored
     */
    record Undecided(String why, int rounds, long states) implements Continuation {
        @Override
        public String text() {
            return "no run was found, but one may exist: " + why
                    + (rounds > 0 ? "; there is none within " + more(rounds) : "")
                    + (states > 0 ? String.format(Locale.ROOT, " (%,d states explored)", states) : "");
        }
    }

    private static String more(int rounds) {
        return rounds + (rounds == 1 ? " more round" : " more rounds");
    }
}
