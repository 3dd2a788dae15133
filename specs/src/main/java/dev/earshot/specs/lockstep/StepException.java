package dev.earshot.specs.lockstep;

import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;

/** The code of a round threw: an operation was not defined where it was used. */
public final class StepException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient Pid process;
    private final int round;
    private final boolean inOutput;

    StepException(String protocol, String roundName, String operation, Pid process, int round, Throwable cause) {
        super(
                protocol + "." + roundName + "." + operation + " of " + process + " " + when(operation, round)
                        + " threw " + cause.getClass().getSimpleName() + ": " + ProtocolException.message(cause),
                cause);
        this.process = process;
        this.round = round;
        this.inOutput = operation.equals("output");
    }

    /**
     * Describes when the code ran, counting rounds from 1 as reports do.
     *
     * @param round the one that was to be done, counted from 0
     */
    public static String when(String operation, int round) {
        if (operation.equals("init")) {
            return "before the first round";
        }
        if (!operation.equals("output")) {
            return "in round " + (round + 1);
        }
        return round == 0 ? "before the first round" : "after round " + round;
    }

    /** The process whose code threw. */
    public Pid process() {
        return process;
    }

    /** The round, counted from 0; where it was in {@code output}, the one that would have come next. */
    public int round() {
        return round;
    }

    /** Whether the exception came from evaluating the output after the previous round. */
    public boolean isInOutput() {
        return inOutput;
    }

    /** How many rounds had been done or begun. */
    int rounds() {
        return inOutput ? round : round + 1;
    }
}
