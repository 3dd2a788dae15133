package dev.earshot.cli.run;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import dev.earshot.specs.output.ProtocolOutput;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/** Enables every level of an algorithm's SLF4J loggers while a command shows its lines. {@code logback.xml} names this class. */
@NullMarked
public final class ProtocolLogFilter extends TurboFilter {
    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] arguments,
            @Nullable Throwable thrown) {
        return ProtocolOutput.wantsAllLevels() ? FilterReply.ACCEPT : FilterReply.NEUTRAL;
    }
}
