package dev.earshot.cli.corpus;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.earshot.cli.Shell;
import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.Folders;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import javax.tools.ToolProvider;

/**
 * Runs one command of {@code javac} or {@code earshot} for each line of stdin, so that many inputs share a warm JVM.
 *
 * <p>A line has the program and its arguments, separated by tabs. This class also runs beside the jar of a release, so it
 * uses only what every release from 0.6.0 on has.
 */
final class VerifierProcessMain {
    /** Begins the line that follows the output of a command; the exit code is the rest of the line. */
    static final String EXIT = "the command has ended with ";

    private VerifierProcessMain() {}

    public static void main(String[] args) throws IOException {
        Locale.setDefault(Locale.ROOT);
        PrintStream out = new PrintStream(System.out, true, UTF_8);
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.split("\t", -1);
            String[] arguments = Arrays.copyOfRange(words, 1, words.length);
            int exit = words[0].equals("javac")
                    ? ToolProvider.getSystemJavaCompiler().run(null, out, out, arguments)
                    : Shell.run(console(out), arguments);
            out.println("\n" + EXIT + exit);
        }
        System.exit(0);
    }

    /** Prints the progress lines, at one of which a verification may be stopped. */
    private static Console console(PrintStream out) {
        Path here = Path.of("").toAbsolutePath();
        return new Console(here, here.resolve("caches"), out, out, false, true, false, System::nanoTime, new Folders());
    }
}
