package dev.earshot.specs.engine.output;

import dev.earshot.specs.engine.loading.ClassOrigin;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.ILoggerFactory;
import org.slf4j.LoggerFactory;

/** The library to which SLF4J writes. Only {@link #isLevelTest} works where the application lacks SLF4J. */
final class Slf4jProvider {
    /** The factories whose loggers always pass a gate, or write nothing. */
    private static final Set<String> ALWAYS_MUTED = Set.of(
            "ch.qos.logback.classic.LoggerContext",
            "org.slf4j.helpers.NOPLoggerFactory",
            "org.slf4j.impl.JDK14LoggerFactory",
            "org.slf4j.jul.JDK14LoggerFactory");

    private Slf4jProvider() {}

    /** Initialises SLF4J, and returns the provider's factory. */
    @SuppressWarnings("LockOnNonEnclosingClassLiteral")
    static ILoggerFactory factory() {
        // while another thread initialises SLF4J under this lock, the factory is a substitute
        synchronized (LoggerFactory.class) {
            return LoggerFactory.getILoggerFactory();
        }
    }

    /** The name of the provider's factory, if its loggers write without passing a gate. */
    static Optional<String> withoutGate() {
        String name = factory().getClass().getName();
        return ALWAYS_MUTED.contains(name) || (name.equals(Log4jGate.FACTORY) && Log4jGate.isInstalled())
                ? Optional.empty()
                : Optional.of(name);
    }

    /**
     * Whether a gate is asked for a method such as {@code isInfoEnabled}, whose answer must stay as it is configured.
     * {@code atInfo} asks too, and some releases of the providers write the line that it begins without asking again.
     *
     * @param isOfProvider accepts the names of the classes of the provider and of its gate
     */
    static boolean isLevelTest(Predicate<String> isOfProvider) {
        Predicate<String> isOfLogging =
                isOfProvider.or(ClassOrigin::isOfSlf4j).or(Slf4jProvider.class.getName()::equals);
        return StackWalker.getInstance()
                .walk(frames -> frames.takeWhile(frame -> isOfLogging.test(frame.getClassName()))
                        .reduce((inner, outer) -> outer))
                .filter(called -> called.getMethodName().startsWith("is"))
                .isPresent();
    }
}
