package dev.earshot.cli.log;

import dev.earshot.cli.console.InputException;
import dev.earshot.log.Read;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that {@code serve} and {@code local} share. */
final class ServiceOptions {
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

    /** The port of the member with this index. */
    int port(int index) {
        return port == null ? USUAL_PORT + index : checked(port, 1);
    }

    /** The same if the option names the first of n consecutive ports. */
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
