package dev.earshot.specs.lockstep;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.loading.LinkageErrorAdvice;
import dev.earshot.specs.engine.loading.UnlinkedCodeError;

/**
 * Separates failures of the JVM from throwables of any kind that an author's code causes.
 *
 * @hidden
 */
@Internal
public final class Thrown {
    private Thrown() {}

    /**
     * Rethrows errors that say nothing about the code that ran: out of memory, a broken JVM, or a class that it
     * cannot load. A stack overflow counts as the code's own fault.
     *
     * @throws UnlinkedCodeError if a class cannot be loaded, linked or initialised
     */
    public static void refuseOfMachine(Throwable thrown) {
        if (thrown instanceof VirtualMachineError error && !(error instanceof StackOverflowError)) {
            throw error;
        }
        UnlinkedCodeError.of(thrown).ifPresent(error -> {
            throw error;
        });
    }

    /** Its class and message in one line, with advice if a class file is stale. */
    public static String text(Throwable thrown) {
        Throwable cause =
                thrown instanceof ExceptionInInitializerError && thrown.getCause() != null ? thrown.getCause() : thrown;
        String message = ProtocolException.message(cause);
        return cause.getClass().getSimpleName()
                + (message == null ? "" : ": " + message)
                + LinkageErrorAdvice.advice(cause);
    }
}
