package dev.earshot.cli.log;

import dev.earshot.cli.console.InputException;
import dev.earshot.cli.options.OptionValues;
import dev.earshot.log.Read;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that {@code serve} and {@code local} share. */
final class ServiceOptions {
    static final Duration USUAL_TIMEOUT = Duration.ofSeconds(1);

    private static final int USUAL_PORT = 7379;
    private static final int LAST_PORT = 65_535;

    @Option(
            names = "--port",
            paramLabel = "N",
            description = "The port for Redis clients, or 0 for a free one (default: 7379 for p0, 7380 for p1, …).")
    @Nullable
    Integer port;

    @Option(
            names = "--reads",
            paramLabel = "GUARANTEE",
            description = "linearizable, lease or stale (default: linearizable)")
    String reads = "linearizable";

    @Option(
            names = "--timeout",
            paramLabel = "TIME",
            converter = OptionValues.Span.class,
            description = "The silence after which a member is suspected; use the same for all members (default: 1s).")
    Duration timeout = USUAL_TIMEOUT;

    Duration timeout() {
        if (timeout.compareTo(Duration.ofMillis(10)) < 0 || timeout.compareTo(Duration.ofHours(1)) > 0) {
            throw new InputException("--timeout is " + timeout.toMillis() + "ms; give one from 10ms to 3600s");
        }
        return timeout;
    }

    /** How long a request waits for progress: long enough for several changes of leader. */
    Duration patience() {
        return Collections.max(List.of(Duration.ofSeconds(30), timeout().multipliedBy(6)));
    }

    /** The port of the member with this index. */
    int port(int index) {
        return port == null ? USUAL_PORT + index : checked(port, 1);
    }

    /** The port of the member with this index, where the option names the first of n consecutive ports. */
    int port(int index, int n) {
        return port == null || port == 0 ? port(index) : checked(port, n) + index;
    }

    private static int checked(int port, int count) {
        int last = LAST_PORT + 1 - count;
        if (port < 0 || port > last) {
            throw new InputException("--port is " + port + "; give one from 1 to " + last + ", or 0 for a free one");
        }
        return port;
    }

    Read reads() {
        return Stream.of(Read.values())
                .filter(read -> read.name().equals(reads.toUpperCase(Locale.ROOT)))
                .findFirst()
                .orElseThrow(() -> new InputException("--reads is '" + reads + "'; give linearizable, lease or stale"));
    }
}
