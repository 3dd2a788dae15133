package dev.earshot.verifier.report.diagram;

import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;
import java.util.List;

/**
 * The value of a claim or an assumption in one step.
 *
 * @param kind {@code constraint}, {@code given}, {@code assumption}, {@code invariant}, {@code property}, {@code step},
 *     {@code reachable} or {@code termination}
 * @param witnesses the processes of which it is false, if any are to blame
 * @param detail what is false, or what was thrown; may be empty
 * @param where the line that stated it
 */
public record ClaimEvaluation(
        String name, String kind, Status status, List<Pid> witnesses, String detail, StackTraceElement where) {
    static final String ASSUMPTION = "assumption";
    static final String REACHABLE = "reachable";

    /** The outcome of an evaluation. */
    public enum Status {
        TRUE,
        FALSE,
        /** It does not apply to this step. A termination applies once its good phases are complete, or fail. */
        NOT_ASKED,
        THREW
    }

    /** Copies the list. */
    public ClaimEvaluation {
        witnesses = List.copyOf(witnesses);
    }

    /** Where it was stated, as {@code File.java:12}. */
    public String place() {
        return ProtocolException.place(where);
    }

    /** Whether something is wrong here. A reachable claim may be false in any one state. */
    public boolean isBroken() {
        return status == Status.THREW || (status == Status.FALSE && !kind.equals(REACHABLE));
    }
}
