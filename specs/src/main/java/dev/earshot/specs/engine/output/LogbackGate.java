package dev.earshot.specs.engine.output;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.LoggerContextListener;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;
import org.slf4j.helpers.MessageFormatter;

/**
 * Stops the muted calls of all loggers of Logback. A turbo filter is asked on the caller's thread, before there is an
 * event for any appender. This class loads only where the application has Logback.
 */
final class LogbackGate extends TurboFilter implements LoggerContextListener {
    private final LoggerContext loggers;

    private LogbackGate(LoggerContext loggers) {
        this.loggers = loggers;
    }

    /** Adds the gate, unless that is done or SLF4J writes to another library. */
    static void install() {
        if (Slf4jProvider.factory() instanceof LoggerContext loggers
                && loggers.getTurboFilterList().stream().noneMatch(LogbackGate.class::isInstance)) {
            LogbackGate gate = new LogbackGate(loggers);
            gate.listen();
            gate.onReset(loggers);
        }
    }

    private void listen() {
        if (loggers.getCopyOfListenerList().stream().noneMatch(LogbackGate.class::isInstance)) {
            loggers.addListener(this);
        }
    }

    /**
     * A reset stops the filters before it calls the listeners. Spring Boot first stops the context, which forgets all
     * listeners, so the gate registers again here.
     */
    @Override
    public void stop() {
        listen();
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            @Nullable Object @Nullable [] arguments,
            @Nullable Throwable thrown) {
        if (ProtocolOutput.wantsAllLevels()) {
            return FilterReply.ACCEPT;
        }
        if (!mayBeWritten(logger, level)
                || !ProtocolOutput.isMuted()
                || (format == null && Slf4jProvider.isLevelTest(LogbackGate::isOfLogback))) {
            return FilterReply.NEUTRAL;
        }
        if (level.isGreaterOrEqual(logger.getEffectiveLevel())) {
            // the same code of the author runs as for a line that is written
            var unused = MessageFormatter.arrayFormat(format, arguments);
        }
        return FilterReply.DENY;
    }

    /** Spares disabled calls the look at the stack. Another turbo filter could accept them at any level. */
    private boolean mayBeWritten(Logger logger, Level level) {
        return level.isGreaterOrEqual(logger.getEffectiveLevel())
                || loggers.getTurboFilterList().size() > 1;
    }

    private static boolean isOfLogback(String className) {
        return className.equals(LogbackGate.class.getName()) || className.startsWith("ch.qos.logback.");
    }

    /** A reset has removed all turbo filters. The first that decides wins. */
    @Override
    public void onReset(LoggerContext context) {
        start();
        context.getTurboFilterList().add(0, this);
    }

    @Override
    public boolean isResetResistant() {
        return true;
    }

    @Override
    public void onStart(LoggerContext context) {}

    @Override
    public void onStop(LoggerContext context) {}

    @Override
    public void onLevelChange(Logger logger, @Nullable Level level) {}
}
