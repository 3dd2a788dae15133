package dev.earshot.specs.engine.output;

import java.util.Collection;
import java.util.Collections;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.logging.Filter;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.jspecify.annotations.Nullable;

/**
 * Diverts the calls of a logger of {@code java.util.logging}, to which {@link System.Logger} writes too. The filter of a
 * logger is asked on the caller's thread, before any handler.
 *
 * <p>Loggers inherit no filter, and nothing announces a new one. So the gate is put on all loggers that exist, and on those
 * that the algorithm names. A logger with a computed name gets it after its first diverted record, which the filters of
 * the handlers keep back.
 */
final class JdkLoggerGate implements Filter {
    private static final Formatter FORMATTER = new SimpleFormatter();

    /** The JDK forgets a logger that nobody holds, and its filter with it. */
    private static final Set<Logger> HELD = ConcurrentHashMap.newKeySet();

    private final @Nullable Filter original;

    private JdkLoggerGate(@Nullable Filter original) {
        this.original = original;
    }

    /** Puts the gate on the loggers with these names, and on all others that lack it. */
    static void install(Collection<String> names) {
        names.forEach(name -> HELD.add(Logger.getLogger(name)));
        LogManager manager = LogManager.getLogManager();
        for (String name : Collections.list(manager.getLoggerNames())) {
            Logger logger = manager.getLogger(name);
            if (logger != null) {
                putOn(logger);
            }
        }
        NewLoggers.install();
    }

    private static synchronized void putOn(Logger logger) {
        if (!(logger.getFilter() instanceof JdkLoggerGate)) {
            logger.setFilter(new JdkLoggerGate(logger.getFilter()));
        }
        for (Handler handler : logger.getHandlers()) {
            if (!(handler instanceof NewLoggers || handler.getFilter() instanceof HandlerFilter)) {
                handler.setFilter(new HandlerFilter(handler.getFilter()));
            }
        }
    }

    /** Enables all levels until the result is run. Each handler keeps its own level. */
    static Runnable enableAllLevels() {
        Logger root = Logger.getLogger("");
        Level before = root.getLevel();
        root.setLevel(Level.ALL);
        return () -> root.setLevel(before);
    }

    @Override
    public boolean isLoggable(LogRecord record) {
        return !divert(record) && (original == null || original.isLoggable(record));
    }

    /** Gives the record to the receiver of this thread, and tells whether there is one. */
    private static boolean divert(LogRecord record) {
        Consumer<String> receiver = ProtocolOutput.diversion();
        if (receiver != null) {
            receiver.accept(record.getLevel() + " " + record.getLoggerName() + " - " + FORMATTER.formatMessage(record)
                    + System.lineSeparator());
        }
        return receiver != null;
    }

    /** Keeps from a handler the diverted records of loggers that have no gate yet. */
    private record HandlerFilter(@Nullable Filter original) implements Filter {
        @Override
        public boolean isLoggable(LogRecord record) {
            return ProtocolOutput.diversion() == null && (original == null || original.isLoggable(record));
        }
    }

    /** A handler of the root, which diverts those records and gives their loggers the gate. */
    private static final class NewLoggers extends Handler {
        static void install() {
            Logger root = Logger.getLogger("");
            for (Handler handler : root.getHandlers()) {
                if (handler instanceof NewLoggers) {
                    return;
                }
            }
            root.addHandler(new NewLoggers());
        }

        @Override
        public void publish(LogRecord record) {
            String name = record.getLoggerName();
            if (divert(record) && name != null) {
                Logger logger = Logger.getLogger(name);
                HELD.add(logger);
                putOn(logger);
            }
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
