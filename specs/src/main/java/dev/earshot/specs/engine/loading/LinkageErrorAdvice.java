package dev.earshot.specs.engine.loading;

import dev.earshot.specs.ProtocolException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Tells a class file that was compiled against another version of what it uses from one that misses a library.
 */
@NullMarked
public final class LinkageErrorAdvice {
    /** These modules come as a whole, so a class that one of them lacks is not missing from the class path. */
    private static final Pattern OF_EARSHOT = Pattern.compile("dev[./]earshot[./](specs|runtime|verifier)[./]\\S+");

    private static final int MOST_CAUSES = 16;

    private LinkageErrorAdvice() {}

    /**
     * The message for the user, if the throwable or one of its causes comes from a stale class file or a missing one.
     *
     * @param subject what does not link, as in {@code class demo.Vote}
     */
    public static Optional<String> explain(String subject, Throwable thrown) {
        for (Throwable cause : causes(thrown)) {
            if (isStale(cause)) {
                String error = cause.toString().lines().findFirst().orElse("");
                return Optional.of(subject + " was compiled against another version of Earshot or of a class that it"
                        + " uses (" + error + "); compile it again");
            }
            if (cause instanceof ClassNotFoundException) {
                return Optional.of(subject + " needs the class " + cause.getMessage() + ", which is missing; put its"
                        + " jar or folder on --classpath, or among the dependencies of the build");
            }
        }
        return Optional.empty();
    }

    /** The throwable, and then its causes. */
    static List<Throwable> causes(Throwable thrown) {
        return Stream.iterate(thrown, Objects::nonNull, Throwable::getCause)
                .limit(MOST_CAUSES)
                .toList();
    }

    /**
     * The result of code that loads or runs a user's class.
     *
     * @throws ProtocolException if a class file is stale or missing
     */
    public static <T> T linked(String subject, Supplier<T> use) {
        try {
            return use.get();
        } catch (LinkageError | TypeNotPresentException | ProtocolException e) {
            Optional<String> advice = explain(subject, e);
            if (advice.isPresent()) {
                throw new ProtocolException(advice.get(), e);
            }
            throw e;
        }
    }

    /** What to append to the text of a throwable; empty unless it comes from a stale class file. */
    public static String advice(Throwable thrown) {
        return isStale(thrown) ? " (the class file was compiled against another version; compile it again)" : "";
    }

    private static boolean isStale(Throwable thrown) {
        if (thrown instanceof NoClassDefFoundError || thrown instanceof ClassNotFoundException) {
            return OF_EARSHOT.matcher(Objects.toString(thrown.getMessage())).matches();
        }
        return thrown instanceof IncompatibleClassChangeError || thrown instanceof VerifyError;
    }
}
