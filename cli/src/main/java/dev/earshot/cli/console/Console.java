package dev.earshot.cli.console;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Where a command reads and writes.
 *
 * @param directory what relative paths are relative to
 * @param caches the cache folder
 * @param out results
 * @param err progress and errors
 * @param live whether err is a terminal, on which a line may be rewritten
 * @param lines whether err gets a progress line every few seconds if it is not a terminal
 * @param coloured whether escape codes may colour out
 * @param clock the time in nanoseconds, from any origin
 * @param folders that the command writes to
 */
public record Console(
        Path directory,
        Path caches,
        PrintStream out,
        PrintStream err,
        boolean live,
        boolean lines,
        boolean coloured,
        LongSupplier clock,
        Folders folders) {
    /** The console of this JVM; the launcher script says in system properties which streams are terminals. */
    public static Console ofProcess(Map<String, String> environment) {
        String noColour = environment.get("NO_COLOR");
        boolean dumb = "dumb".equals(environment.get("TERM"));
        return new Console(
                Path.of("").toAbsolutePath(),
                caches(environment.get("XDG_CACHE_HOME"), environment.getOrDefault("HOME", "")),
                utf8(FileDescriptor.out),
                utf8(FileDescriptor.err),
                Boolean.getBoolean("earshot.err.terminal") && !dumb,
                true,
                Boolean.getBoolean("earshot.out.terminal") && !dumb && (noColour == null || noColour.isEmpty()),
                System::nanoTime,
                new Folders());
    }

    /** A variable of this JVM's environment. */
    public static Optional<String> variable(String name) {
        return Optional.ofNullable(System.getenv(name));
    }

    /** As the XDG Base Directory Specification says: a relative path does not count. */
    private static Path caches(String configured, String variable) {
        // Java ignores HOME, and knows no home of a container's or a service's user
        Path home = Path.of(variable.startsWith("/") ? variable : System.getProperty("user.home"), ".cache");
        Path chosen = configured == null || configured.isEmpty() ? home : Path.of(configured);
        return (chosen.isAbsolute() ? chosen : home).resolve("earshot");
    }

    private static PrintStream utf8(FileDescriptor descriptor) {
        return new PrintStream(new FileOutputStream(descriptor), true, StandardCharsets.UTF_8);
    }

    /** Whether a write failed, so that the output is unreliable. */
    public boolean isUnwritten() {
        // both are flushed
        boolean results = out.checkError();
        return err.checkError() || results;
    }

    /** The file or folder that the operator means; a leading {@code ~} that no shell expanded is the home folder. */
    public Path resolve(Path path) {
        if (path.startsWith("~") && !Files.exists(directory.resolve("~"))) {
            return Path.of(System.getProperty("user.home"), path.toString().substring(1));
        }
        return directory.resolve(path);
    }
}
