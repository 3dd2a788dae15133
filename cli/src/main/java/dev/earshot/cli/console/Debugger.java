package dev.earshot.cli.console;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** Whether this JVM can be stopped at a breakpoint, so that time limits must not apply. Ask late: the first answer loads many classes. */
@NullMarked
public final class Debugger {
    private static final boolean IS_ENABLED = ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .anyMatch(option -> option.startsWith("-agentlib:jdwp") || option.startsWith("-Xrunjdwp"));

    private Debugger() {}

    public static boolean isEnabled() {
        return IS_ENABLED;
    }

    /** The limit, or one that is never reached. */
    public static Duration lifted(Duration limit) {
        return IS_ENABLED ? Duration.ofDays(365) : limit;
    }
}
