package dev.earshot.specs.lockstep;

import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;
import java.util.List;

/**
 * A claim found false in a run.
 *
 * @param claim its name
 * @param where the line that stated it, or null if the code of a round failed, not a claim
 * @param round the number of rounds done when it was found false
 * @param witnesses the processes of which it is false, outermost quantifier first; may be empty
 * @param falsePart what is false, in words
 */
public record Violation(String claim, StackTraceElement where, int round, List<Pid> witnesses, String falsePart) {
    /** Copies the list. */
    public Violation {
        witnesses = List.copyOf(witnesses);
    }

    /** The name of the violation for an exception in the code of a round. */
    public static final String DEFINEDNESS = "definedness";

    /** The name of the violation for nondeterministic code. */
    public static final String DETERMINISM = "determinism";

    /** The code of a round threw. */
    public static Violation undefined(StepException e) {
        return new Violation(DEFINEDNESS, null, e.rounds(), List.of(e.process()), e.getMessage());
    }

    /**
     * Code behaved differently with the same inputs, messages and coins: it is not a function of its state.
     *
     * @param round the number of rounds done when it was seen
     * @param processes whose code it was, if that is known
     * @param difference what differs, as in {@code x of p0 is 1 in the run, and 2 when it is executed again}
     */
    public static Violation indeterminate(int round, List<Pid> processes, String difference) {
        return new Violation(
                DETERMINISM,
                null,
                round,
                processes,
                "the code is not a function of its state: after " + round + (round == 1 ? " round " : " rounds ")
                        + difference + ", with the same inputs, messages and coins;"
                        + " use only the process's state, its messages and coin(), and no clock, random numbers or"
                        + " shared objects");
    }

    /** A claim was broken in a run, but not in the same way when its schedule was executed again. */
    static Violation unrepeated(Violation broken, Trace again) {
        String now = again.violation()
                .map(other -> "\"" + other.claim() + "\" breaks after " + other.round())
                .orElse("no claim breaks");
        return indeterminate(
                broken.round(),
                broken.witnesses(),
                "\"" + broken.claim() + "\" breaks in the run, and " + now + " when it is executed again");
    }

    /** Whether the code was nondeterministic, in which case a replay shows nothing. */
    public boolean isIndeterminate() {
        return claim.equals(DETERMINISM);
    }

    /** The place as {@code File.java:12}, or an empty string. */
    public String place() {
        return where == null ? "" : ProtocolException.place(where);
    }
}
