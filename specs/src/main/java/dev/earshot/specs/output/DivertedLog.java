package dev.earshot.specs.output;

import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.logging.Filter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.jspecify.annotations.Nullable;

/** Diverts records of {@code java.util.logging}, to which {@link System.Logger} writes too. Its handlers keep the stream that they began with. */
final class DivertedLog extends Handler {
    private final Supplier<@Nullable Consumer<String>> diversion;

    private record Undiverted(
            Supplier<@Nullable Consumer<String>> diversion,
            @Nullable Filter original) implements Filter {
        @Override
        public boolean isLoggable(LogRecord record) {
            return diversion.get() == null && (original == null || original.isLoggable(record));
        }
    }

    private DivertedLog(Supplier<@Nullable Consumer<String>> diversion) {
        this.diversion = diversion;
        setFormatter(new SimpleFormatter());
    }

    /** Diverts the records of the root logger, unless that is done. */
    static void install(Supplier<@Nullable Consumer<String>> diversion) {
        Logger root = Logger.getLogger("");
        boolean isInstalled = false;
        for (Handler handler : root.getHandlers()) {
            if (handler instanceof DivertedLog) {
                isInstalled = true;
            } else if (!(handler.getFilter() instanceof Undiverted)) {
                handler.setFilter(new Undiverted(diversion, handler.getFilter()));
            }
        }
        if (!isInstalled) {
            root.addHandler(new DivertedLog(diversion));
        }
    }

    /** Enables all levels until the result is run. Each other handler keeps its own level. */
    static Runnable enableAllLevels() {
        Logger root = Logger.getLogger("");
        Level before = root.getLevel();
        root.setLevel(Level.ALL);
        return () -> root.setLevel(before);
    }

    @Override
    public void publish(LogRecord record) {
        Consumer<String> receiver = diversion.get();
        if (receiver != null) {
            receiver.accept(record.getLevel() + " " + record.getLoggerName() + " - "
                    + getFormatter().formatMessage(record) + System.lineSeparator());
        }
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
