package dev.earshot.verifier.bytecode.tracing;

import java.util.function.Consumer;

/**
 * What the probes of an {@link AssignmentLocator} call. Each copy of an algorithm loads this class anew, and so has a
 * listener of its own. For that reason the class uses only the JDK.
 */
public final class WriteProbeCalls {
    private static Consumer<StackTraceElement> listener = line -> {};

    private WriteProbeCalls() {}

    /** Sets the listener, which gets the line of each instruction that may have changed a state. */
    public static void listen(Consumer<StackTraceElement> given) {
        listener = given;
    }

    /** After a store or a call. */
    public static void after(String className, String method, String file, int line) {
        listener.accept(new StackTraceElement(className, method, file, line));
    }
}
