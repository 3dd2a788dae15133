package dev.earshot.runtime.text;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Paths as people type them where no shell expands them. */
public final class UserPaths {
    private static final Pattern DRIVE_OR_SHARE = Pattern.compile("([A-Za-z]:[\\\\/]|\\\\\\\\).*");

    private UserPaths() {}

    /**
     * The file that the text names. If none has that very name, {@code ~/} is the home folder, and a backslash
     * separates folders on every system.
     *
     * @param directory the base of a relative path
     * @throws IllegalArgumentException if the text is no path on this system
     */
    public static Path resolve(Path directory, String text) {
        if (text.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("the path '" + text.replaceAll("\\p{Cntrl}", "?")
                    + "' has a control character: in double quotes a backslash begins an escape such as \\t or \\n;"
                    + " write forward slashes");
        }
        try {
            Path literal = directory.resolve(text);
            if (Files.exists(literal)) {
                return literal;
            } else if (File.separatorChar == '/' && DRIVE_OR_SHARE.matcher(text).matches()) {
                throw new IllegalArgumentException(
                        "'" + text + "' is a Windows path, and this system has no such drive");
            }
            String path = text.replace('\\', File.separatorChar);
            return path.equals("~") || path.startsWith("~/") || path.startsWith("~\\")
                    ? Path.of(System.getProperty("user.home"), path.substring(1))
                    : directory.resolve(path);
        } catch (InvalidPathException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a valid path on this system: " + e.getReason(), e);
        }
    }

    /**
     * Refuses a name that stands for two files with different contents.
     *
     * @param places where the file may be
     * @throws IllegalArgumentException if two of them exist, and differ
     */
    public static void requireUnambiguous(String name, List<Path> places) {
        List<Path> found = places.stream().filter(Files::exists).toList();
        for (Path other : found) {
            if (!areAlike(found.get(0), other)) {
                throw new IllegalArgumentException(
                        "'" + name + "' may be " + found.get(0).normalize() + " or " + other.normalize()
                                + ", which differ; write the whole path of one, or run the study in its own folder");
            }
        }
    }

    private static boolean areAlike(Path one, Path other) {
        try {
            return Files.isSameFile(one, other)
                    || (Files.isRegularFile(one) && Files.isRegularFile(other) && Files.mismatch(one, other) < 0);
        } catch (IOException e) {
            return false;
        }
    }
}
