package dev.earshot.specs.ci;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;

/** The CPU time of all threads of this JVM and, on Linux, of its child processes that have ended. */
final class CpuClock {
    /** Linux reports 100 ticks a second to programs, whatever the kernel's own rate. */
    private static final int MILLIS_PER_TICK = 10;

    private CpuClock() {}

    static long millis() {
        try {
            return millis(Files.readString(Path.of("/proc/self/stat"), ISO_8859_1));
        } catch (IOException notLinux) {
            return ProcessHandle.current()
                    .info()
                    .totalCpuDuration()
                    .orElse(Duration.ZERO)
                    .toMillis();
        }
    }

    /** Adds utime, stime, cutime and cstime, the fields 14 to 17. Field 2 is a name in parentheses, and may hold spaces. */
    static long millis(String stat) {
        String[] fromThird = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return MILLIS_PER_TICK
                * Arrays.stream(fromThird, 11, 15).mapToLong(Long::parseLong).sum();
    }
}
