package dev.earshot.specs.engine.loading;

import dev.earshot.specs.ProtocolException;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An author's code needed a class that the JVM could not load, link or initialise. That says nothing about the
 * algorithm, so it must not become a verdict. It is an error, which passes the handlers of an algorithm's exceptions.
 */
public final class UnlinkedCodeError extends LinkageError {
    /** How every message begins. Between JVMs a failure is only its message, so members and clients rely on it. */
    public static final String HEADING = "the algorithm cannot run: ";

    private static final long serialVersionUID = 1L;

    private UnlinkedCodeError(String reason, Throwable thrown) {
        super(HEADING + reason, thrown);
    }

    /** The error behind what an author's code threw, if a linkage error is among its causes. */
    public static Optional<UnlinkedCodeError> of(Throwable thrown) {
        return ofClassPath(thrown)
                .or(() -> linkageFailure(thrown).map(failure -> new UnlinkedCodeError(otherReason(failure), failure)));
    }

    /**
     * The same for what any code threw. Only a missing or stale class counts, since another linkage error may be a bug
     * of Earshot.
     */
    public static Optional<UnlinkedCodeError> ofClassPath(Throwable thrown) {
        return linkageFailure(thrown)
                .flatMap(failure -> failure instanceof UnlinkedCodeError known
                        ? Optional.of(known)
                        : LinkageErrorAdvice.explain(subject(failure), failure)
                                .map(reason -> new UnlinkedCodeError(reason, failure)));
    }

    private static Optional<Throwable> linkageFailure(Throwable thrown) {
        return LinkageErrorAdvice.causes(thrown).stream()
                .filter(cause -> cause instanceof LinkageError || cause instanceof ClassNotFoundException)
                .findFirst();
    }

    private static String otherReason(Throwable error) {
        Throwable cause = error.getCause();
        if (error instanceof ExceptionInInitializerError && cause != null) {
            return "a static initialiser threw " + text(cause)
                    + firstLine(cause).map(line -> " at " + line).orElse("") + "; it must not throw";
        }
        // the later uses of a class whose initialiser has failed tell only in their cause why it did
        return subject(error) + " uses a class that cannot be loaded (" + text(error)
                + (cause == null ? "" : ", after " + text(cause))
                + "); check that every library is on the class path, intact and compiled for Java "
                + Runtime.version().feature() + " or older, and that no static initialiser throws";
    }

    private static String text(Throwable thrown) {
        String message = ProtocolException.message(thrown);
        return thrown.getClass().getName() + (message == null ? "" : ": " + message);
    }

    private static String subject(Throwable thrown) {
        return firstLine(thrown).map(line -> "the code at " + line).orElse("it");
    }

    /** The innermost line outside the JDK, unless that is Earshot's, as when reflection loads a class. */
    private static Optional<String> firstLine(Throwable thrown) {
        return Stream.of(thrown.getStackTrace())
                .filter(frame -> !"java.base".equals(frame.getModuleName()))
                .findFirst()
                .filter(frame -> !frame.getClassName().startsWith("dev.earshot."))
                .map(ProtocolException::place);
    }
}
