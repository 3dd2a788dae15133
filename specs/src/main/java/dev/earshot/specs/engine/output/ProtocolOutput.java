package dev.earshot.specs.engine.output;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides where the prints and log lines of an algorithm go. Those of a search are dropped, since it executes each step
 * thousands of times. What other code prints is never touched.
 *
 * <p>{@link PrintOrigin} decides for each call. The standard streams ask it, and so does a gate in each logging library, which
 * lies before all appenders and handlers. So searches run the author's own classes, and level tests answer as configured.
 *
 * <p>Nothing is installed until an algorithm is loaded that prints or logs, or if the system property
 * {@code earshot.prints} is {@code all}.
 */
public final class ProtocolOutput {
    /** The receiver that drops everything. */
    public static final Consumer<String> NOWHERE = text -> {};

    private static final String SLF4J = "org.slf4j.LoggerFactory";

    private static final ThreadLocal<@Nullable Consumer<String>> OF_THREAD = new ThreadLocal<>();
    private static volatile @Nullable Consumer<String> ofRuns;
    private static volatile boolean isInstalled;

    private ProtocolOutput() {}

    /** From now on, searches of the algorithm with this code are silent. Call it again to cover loggers that are newer. */
    public static synchronized void install(PrintingCode code) {
        code.classNames().forEach(PrintOrigin::register);
        if (isSwitchedOff()) {
            return;
        }
        if (!(System.out instanceof DivertedStream)) {
            System.setOut(new DivertedStream(System.out, ProtocolOutput::diversion));
        }
        if (!(System.err instanceof DivertedStream)) {
            System.setErr(new DivertedStream(System.err, ProtocolOutput::diversion));
        }
        JdkLoggerGate.install(code.loggerNames());
        if (code.logs() && isPresent("ch.qos.logback.classic.LoggerContext")) {
            LogbackGate.install();
        }
        if (code.logs() && isPresent(Log4jGate.CORE)) {
            Log4jGate.install(isPresent(SLF4J));
        }
        isInstalled = true;
    }

    /** After {@link #install}, the class of SLF4J's provider if this code logs to it and Earshot has no gate there. */
    public static Optional<String> providerWithoutGate(PrintingCode code) {
        return code.usesSlf4j() && !isSwitchedOff() && isPresent(SLF4J)
                ? Slf4jProvider.withoutGate()
                : Optional.empty();
    }

    private static boolean isSwitchedOff() {
        return "all".equals(System.getProperty("earshot.prints"));
    }

    private static boolean isPresent(String className) {
        try {
            Class<?> found = Class.forName(className, false, ProtocolOutput.class.getClassLoader());
            // a module that is only bound as a service, or lies on the class path, may not be readable yet
            ProtocolOutput.class.getModule().addReads(found.getModule());
            return true;
        } catch (ClassNotFoundException | LinkageError absent) {
            return false;
        }
    }

    /** Does work of Earshot's own, in which this thread prints and logs nothing. */
    public static <R> R muted(Supplier<R> work) {
        Runnable undo = divertThread(NOWHERE);
        try {
            return work.get();
        } finally {
            undo.run();
        }
    }

    /** Until the result is run, the receiver gets all that this thread prints, and that it logs at any level. */
    public static Runnable divertThread(Consumer<String> receiver) {
        Consumer<String> before = OF_THREAD.get();
        OF_THREAD.set(receiver);
        return withAllLevels(receiver, () -> OF_THREAD.set(before));
    }

    /** The same for what algorithms print in real runs, on any thread. This is for a command, which has the JVM to itself. */
    public static Runnable divertRuns(Consumer<String> receiver) {
        Consumer<String> before = ofRuns;
        ofRuns = receiver;
        return withAllLevels(receiver, () -> ofRuns = before);
    }

    private static Runnable withAllLevels(Consumer<String> receiver, Runnable undo) {
        if (!isInstalled || receiver.equals(NOWHERE)) {
            return undo;
        }
        Runnable restoreLevels = JdkLoggerGate.enableAllLevels();
        return () -> {
            restoreLevels.run();
            undo.run();
        };
    }

    /** Whether a receiver wants what this thread logs now, whatever its level. */
    static boolean wantsAllLevels() {
        if (!isInstalled || (ofRuns == null && OF_THREAD.get() == null)) {
            return false;
        }
        Consumer<String> receiver = diversion();
        return receiver != null && !receiver.equals(NOWHERE);
    }

    /** Whether what this thread logs now is dropped. */
    static boolean isMuted() {
        return NOWHERE.equals(diversion());
    }

    /** The receiver of what this thread writes now; null if that goes its usual way. */
    static @Nullable Consumer<String> diversion() {
        Consumer<String> ofThread = OF_THREAD.get();
        if (ofThread != null) {
            return ofThread;
        }
        return switch (PrintOrigin.current()) {
            case OTHER_CODE -> null;
            case RUN -> ofRuns;
            case SEARCH -> NOWHERE;
        };
    }
}
