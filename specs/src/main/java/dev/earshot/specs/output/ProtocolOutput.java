package dev.earshot.specs.output;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides where the prints and log lines of an algorithm go. Those of a search are dropped, since it executes each step
 * thousands of times. What other code prints is never touched.
 *
 * <p>The standard streams are wrapped only once an algorithm is loaded that prints or logs. The system property
 * {@code earshot.prints=all} leaves them alone.
 */
public final class ProtocolOutput {
    /** The receiver that drops everything. */
    public static final Consumer<String> NOWHERE = text -> {};

    /** How a class file names the standard streams and the loggers. */
    private static final Pattern PRINTING = Pattern.compile("java/io/PrintStream|/Logger|System\\$Logger");

    private static final ThreadLocal<@Nullable Consumer<String>> OF_THREAD = new ThreadLocal<>();
    private static volatile @Nullable Consumer<String> ofRuns;
    private static volatile boolean isInstalled;

    private ProtocolOutput() {}

    /** Whether the class file names a stream or a logger. */
    public static boolean mayPrint(Class<?> type) {
        try (InputStream file = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return file != null
                    && PRINTING.matcher(new String(file.readAllBytes(), StandardCharsets.ISO_8859_1))
                            .find();
        } catch (IOException e) {
            return false;
        }
    }

    /** From now on, searches of the algorithm with these classes are silent. */
    public static synchronized void install(List<Class<?>> classes) {
        classes.forEach(PrintOrigin::register);
        if ("all".equals(System.getProperty("earshot.prints"))) {
            return;
        }
        if (!(System.out instanceof DivertedStream)) {
            System.setOut(new DivertedStream(System.out, ProtocolOutput::diversion));
        }
        if (!(System.err instanceof DivertedStream)) {
            System.setErr(new DivertedStream(System.err, ProtocolOutput::diversion));
        }
        DivertedLog.install(ProtocolOutput::diversion);
        isInstalled = true;
    }

    /** Until the result is run, the receiver gets all that this thread prints, and that it logs at any level. */
    public static Runnable divertThread(Consumer<String> receiver) {
        OF_THREAD.set(receiver);
        return withAllLevels(receiver, OF_THREAD::remove);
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
        Runnable restoreLevels = DivertedLog.enableAllLevels();
        return () -> {
            restoreLevels.run();
            undo.run();
        };
    }

    /** Whether a receiver wants what this thread logs now, whatever its level. */
    public static boolean wantsAllLevels() {
        if (!isInstalled || (ofRuns == null && OF_THREAD.get() == null)) {
            return false;
        }
        Consumer<String> receiver = diversion();
        return receiver != null && !receiver.equals(NOWHERE);
    }

    private static @Nullable Consumer<String> diversion() {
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
