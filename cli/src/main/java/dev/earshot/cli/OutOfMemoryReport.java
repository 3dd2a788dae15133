package dev.earshot.cli;

import org.jspecify.annotations.NullMarked;

/**
 * Recognises and reports that the JVM has run out of memory. It means that a job is too large for this JVM, and is
 * reported as bad input.
 */
@NullMarked
final class OutOfMemoryReport {
    /** Causes can form a cycle. */
    private static final int MAX_CAUSES = 32;

    /** Built ahead, since there may be no memory to build it when it is needed. */
    static final String ERROR = "error: Java ran out of memory or threads, with a heap of "
            + (Runtime.getRuntime().maxMemory() >> 20)
            + " MiB; try a smaller problem, or raise the heap with EARSHOT_JAVA_OPTS=-Xmx<size>";

    private OutOfMemoryReport() {}

    /** Whether the failure is an {@link OutOfMemoryError} or was caused by one. */
    static boolean caused(Throwable failure) {
        Throwable cause = failure;
        for (int i = 0; i < MAX_CAUSES && cause != null; i++) {
            if (cause instanceof OutOfMemoryError) {
                return true;
            }
            cause = cause.getCause();
        }
        return false;
    }
}
