package dev.earshot.specs.engine.plumbing;

import java.io.File;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Quotes words for the shell of this system: a POSIX shell, or cmd.exe on Windows. */
public final class ShellWords {
    /** Whether this system is Windows. */
    public static final boolean WINDOWS = File.separatorChar == '\\';

    private static final Pattern PLAIN = Pattern.compile("[\\w./:@%+,=-]+");
    private static final Pattern PLAIN_ON_WINDOWS = Pattern.compile("[\\w./\\\\:@+-]+");

    private ShellWords() {}

    /** The command line of these words. */
    public static String line(List<String> words) {
        return words.stream().map(ShellWords::quoted).collect(Collectors.joining(" "));
    }

    /** The word, in quotes if the shell would split or expand it. */
    public static String quoted(String word) {
        return WINDOWS ? forWindows(word) : forPosix(word);
    }

    /** The same for a POSIX shell, on any system. */
    public static String forPosix(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }

    /** The same for cmd.exe, on any system. */
    public static String forWindows(String word) {
        return PLAIN_ON_WINDOWS.matcher(word).matches() ? word : '"' + word + '"';
    }
}
