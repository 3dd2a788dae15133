package dev.earshot.runtime.core;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.loading.LinkageErrorAdvice;
import dev.earshot.specs.engine.loading.UnlinkedCodeError;
import dev.earshot.specs.engine.values.TotalOrderCheck;
import dev.earshot.specs.lockstep.StepException;
import java.util.Optional;

/**
 * The code of the algorithm, or of a policy, threw at one process; the process takes no further part in the instance.
 */
public final class ProcessFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final String POLICY = "timeout";
    private static final String LINKING = "linking";

    private final boolean inLockstep;
    private final RefusedException refusal;

    private ProcessFailure(String message, String operation, Throwable cause) {
        super(message, cause);
        // that memory ran out or a class is missing says nothing of another run
        boolean ofMachine = cause instanceof OutOfMemoryError || operation.equals(LINKING);
        this.inLockstep = (operation.equals("send") || operation.equals("update")) && !ofMachine;
        boolean policy = operation.equals(POLICY);
        if (policy && cause instanceof RefusedException refused) {
            this.refusal = refused;
        } else {
            this.refusal = policy || ofMachine ? new RefusedException(message) : null;
        }
    }

    /**
     * The reason to refuse the run if the algorithm is not to blame: the timeout policy failed, memory ran out, or a
     * class could not be loaded. Empty otherwise.
     */
    public Optional<RefusedException> refusal() {
        return Optional.ofNullable(refusal);
    }

    /**
     * Whether the lock-step run throws there too. Lock-step calls {@code send} and {@code update}, but not
     * {@code enough}.
     */
    public boolean isInLockstep() {
        return inLockstep;
    }

    /** The timeout policy threw, or what a user gave, that one or a delay, is refused. */
    static ProcessFailure ofPolicy(ProcessContext<?> context, int round, Throwable cause) {
        if (cause instanceof RefusedException) {
            return new ProcessFailure(cause.getMessage(), POLICY, cause);
        }
        return new ProcessFailure(
                "the timeout policy of " + context.self + " in round " + (round + 1) + " of " + context.protocol.name()
                        + " threw " + cause.getClass().getSimpleName() + ": " + ProtocolException.message(cause)
                        + LinkageErrorAdvice.advice(cause),
                POLICY,
                cause);
    }

    /**
     * The code of the algorithm threw while a process was made.
     *
     * @hidden
     */
    @Internal
    public static ProcessFailure ofConstructor(ProcessContext<?> context, Throwable cause) {
        return ofAlgorithm(
                "the constructor or rounds() of " + context.protocol.name() + " threw at " + context.self + " ",
                "constructor",
                cause);
    }

    /** A failure reported by a process in another JVM. */
    public static ProcessFailure reported(String message, boolean inLockstep) {
        if (message.startsWith(UnlinkedCodeError.HEADING)) {
            return new ProcessFailure(message, LINKING, null);
        }
        return new ProcessFailure(message, inLockstep ? "update" : "", null);
    }

    static ProcessFailure of(ProcessContext<?> context, String operation, int round, Throwable cause) {
        String where = context.self + " of " + context.protocol.name() + " "
                + (operation.equals("output") ? StepException.when(operation, round) : "in round " + (round + 1));
        if (cause instanceof UnwritableValueException) {
            return new ProcessFailure(where + " " + cause.getMessage(), "", cause);
        }
        if (cause instanceof TotalOrderCheck.Unordered) {
            return new ProcessFailure("at " + where + ", " + cause.getMessage(), "", cause);
        }
        return ofAlgorithm(
                context.protocol.name() + "." + context.protocol.roundName(round) + "." + operation + " of "
                        + context.self
                        + " " + StepException.when(operation, round) + " threw ",
                operation,
                cause);
    }

    private static ProcessFailure ofAlgorithm(String where, String operation, Throwable cause) {
        return UnlinkedCodeError.of(cause)
                .map(error -> new ProcessFailure(error.getMessage(), LINKING, cause))
                .orElseGet(() -> new ProcessFailure(
                        where + cause.getClass().getSimpleName() + ": " + ProtocolException.message(cause),
                        operation,
                        cause));
    }
}
