package dev.earshot.cli.console;

import dev.earshot.verifier.Options;
import dev.earshot.verifier.report.diagram.RunTable;
import dev.earshot.verifier.store.CacheFolder;
import java.io.File;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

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
 * @param columns the width of out if it is a terminal, else 0
 * @param clock the time in nanoseconds, from any origin
 * @param folders that the command writes to
 * @param budgets is applied to the options of verify and sweep, so that tests of those commands can do with less
 */
public record Console(
        Path directory,
        Path caches,
        PrintStream out,
        PrintStream err,
        boolean live,
        boolean lines,
        boolean coloured,
        int columns,
        LongSupplier clock,
        Folders folders,
        UnaryOperator<Options> budgets) {
    /** The width of a terminal that does not tell its own. */
    private static final int USUAL_COLUMNS = 80;

    /** Nothing can be read or written below it, and every cache does without a folder of that kind. */
    private static final Path NO_CACHES = Path.of("/dev/null");

    /** A console for commands with the usual budgets. */
    public Console(
            Path directory,
            Path caches,
            PrintStream out,
            PrintStream err,
            boolean live,
            boolean lines,
            boolean coloured,
            int columns,
            LongSupplier clock,
            Folders folders) {
        this(directory, caches, out, err, live, lines, coloured, columns, clock, folders, UnaryOperator.identity());
    }

    /** A console whose lines may have any length. */
    public Console(
            Path directory,
            Path caches,
            PrintStream out,
            PrintStream err,
            boolean live,
            boolean lines,
            boolean coloured,
            LongSupplier clock,
            Folders folders) {
        this(directory, caches, out, err, live, lines, coloured, 0, clock, folders);
    }

    /** The console of this JVM; the launcher script says in system properties which streams are terminals. */
    public static Console ofProcess(Map<String, String> environment) {
        String noColour = environment.get("NO_COLOR");
        boolean dumb = "dumb".equals(environment.get("TERM"));
        boolean onWindows = File.separatorChar == '\\';
        // a batch file cannot tell a terminal, and the old console of Windows prints escape sequences as text
        boolean terminal = Boolean.getBoolean("earshot.out.terminal") || (onWindows && hasTerminal());
        boolean hasColours =
                !onWindows || environment.containsKey("WT_SESSION") || environment.containsKey("TERM_PROGRAM");
        return new Console(
                Path.of("").toAbsolutePath(),
                CacheFolder.of(environment).orElse(NO_CACHES),
                utf8(FileDescriptor.out),
                utf8(FileDescriptor.err),
                Boolean.getBoolean("earshot.err.terminal") && !dumb,
                true,
                terminal && hasColours && !dumb && (noColour == null || noColour.isEmpty()),
                terminal ? columns(environment) : 0,
                System::nanoTime,
                new Folders());
    }

    /** Java 22 to 24 have a console for pipes too, and a method that tells them apart. */
    @SuppressWarnings("SystemConsoleNull")
    private static boolean hasTerminal() {
        java.io.Console console = System.console();
        if (console == null) {
            return false;
        }
        try {
            return (boolean) java.io.Console.class.getMethod("isTerminal").invoke(console);
        } catch (ReflectiveOperationException e) {
            return true;
        }
    }

    private static int columns(Map<String, String> environment) {
        return Stream.of(environment.getOrDefault("COLUMNS", ""), System.getProperty("earshot.columns", ""))
                .filter(text -> text.matches("[1-9][0-9]{0,3}"))
                .map(Integer::valueOf)
                .findFirst()
                .orElse(USUAL_COLUMNS);
    }

    /** How many columns the table of a run may take. */
    public int tableWidth() {
        return columns == 0 ? RunTable.WIDTH : columns;
    }

    /** A variable of this JVM's environment. */
    public static Optional<String> variable(String name) {
        return Optional.ofNullable(System.getenv(name));
    }

    /** A system property, unless it is empty. */
    public static Optional<String> property(String name) {
        return Optional.ofNullable(System.getProperty(name)).filter(value -> !value.isEmpty());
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
