package dev.earshot.runtime.akka.cluster;

import dev.earshot.specs.api.Internal;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The log of members. It goes where Akka's does: to SLF4J.
 *
 * @hidden
 */
@Internal
public final class MemberLog {
    private static final Logger LOG = LoggerFactory.getLogger("dev.earshot.runtime.node");

    private MemberLog() {}

    /** Logs a line, which is built only if the level is enabled. */
    public static void debug(Supplier<String> line) {
        if (LOG.isDebugEnabled()) {
            LOG.debug(line.get());
        }
    }

    /** Logs what an operator should know. */
    public static void info(String line) {
        LOG.info(line);
    }

    /** Logs what has gone wrong. */
    public static void warn(String line) {
        LOG.warn(line);
    }

    /** Logs a failure. */
    public static void warn(String line, Throwable failure) {
        LOG.warn(line, failure);
    }
}
