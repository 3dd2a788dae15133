package dev.earshot.verifier.junit;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Makes the failures of tests, so that a build prints a counterexample once.
 *
 * <p>Surefire prints a failure's stack trace when its class ends, and its message again in the summary. There the stack
 * trace gets only the first line. Gradle and editors print the stack trace alone, so elsewhere it has the whole message.
 */
@NullMarked
final class Failures {
    private Failures() {}

    static AssertionError of(String message) {
        return of(message, null);
    }

    static AssertionError of(String message, @Nullable Throwable cause) {
        return of(message, cause, Surefire.isRunning());
    }

    static AssertionError of(String message, @Nullable Throwable cause, boolean isSummarised) {
        return isSummarised && message.contains("\n")
                ? new VerificationFailure(message, cause)
                : new AssertionError(message, cause);
    }

    /** A failure whose stack trace begins with the first line of its message. */
    private static final class VerificationFailure extends AssertionError {
        private static final long serialVersionUID = 1;

        private final String firstLine;

        VerificationFailure(String message, @Nullable Throwable cause) {
            super(message, cause);
            this.firstLine = message.substring(0, message.indexOf('\n'));
        }

        @Override
        @SuppressWarnings("OverrideThrowableToString") // the two texts are meant to differ
        public String toString() {
            return AssertionError.class.getName() + ": " + firstLine + " (details under Results)";
        }
    }
}
