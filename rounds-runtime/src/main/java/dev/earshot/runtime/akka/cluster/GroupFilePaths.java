package dev.earshot.runtime.akka.cluster;

import dev.earshot.runtime.text.UserPaths;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * What the paths in a group file mean. A text such as {@code off} or {@code ~/journal} is not meant as the name of a
 * folder. But if a journal or key is stored under that very name it stays in use, with a warning: a member that started
 * without its journal would forget its promises.
 *
 * <p>The methods throw {@link IllegalArgumentException} for a text that names nothing on this system.
 *
 * @param folder that of the group file
 * @param warnings receives what is to be said about the value
 */
@NullMarked
record GroupFilePaths(Path folder, Consumer<String> warnings) {
    static final String JOURNAL = "journal";

    private static final Set<String> OFF =
            Set.of("none", "off", "false", "no", "disabled", "disable", "never", "null", "nil", "0");
    private static final Set<String> ON = Set.of("on", "true", "yes", "enabled", "enable", "default", "1");

    /** What no shell has expanded, a URL, or blanks at an end. */
    private static final Pattern UNEXPANDED =
            Pattern.compile("(?s)~[^/\\\\].*|(.*[/\\\\])?\\$[A-Za-z_].*|.*(\\$\\{|%\\w+%).*|\\w{2,}:/.*|\\s.*|.*\\s|");

    /** What {@link UserPaths} does not take literally on Unix. */
    private static final Pattern NOT_LITERAL = Pattern.compile("(?s)~.*|[A-Za-z]:/.*|.*[\\\\\\p{Cntrl}].*");

    /** The folder of the journals; empty if none is kept. */
    Optional<Path> journal(String text) {
        String word = text.strip().toLowerCase(Locale.ROOT);
        if (text.equals("none")) {
            return Optional.empty();
        }
        boolean isSwitch = OFF.contains(word) || ON.contains(word);
        boolean perHolder = text.contains("{name}");
        String literal = isSwitch || perHolder || isOdd(text) ? text : null;
        // what a file in Windows-1252 names if it is read as UTF-8
        String garbled = new String(text.getBytes(Charset.forName("windows-1252")), StandardCharsets.UTF_8);
        Optional<Path> inUse = Stream.of(literal, garbled.equals(text) ? null : garbled)
                .filter(Objects::nonNull)
                .map(folder::resolve)
                .filter(GroupFilePaths::holdsJournal)
                .findFirst();
        if (inUse.isPresent()) {
            warnings.accept("that is taken to mean " + inUse.get() + ", which holds a journal; to change this, stop"
                    + " the members, move their journals, and remove that folder");
            return inUse;
        } else if (isSwitch) {
            return ON.contains(word) ? Optional.of(folder.resolve(JOURNAL)) : Optional.empty();
        } else if (perHolder) {
            throw new IllegalArgumentException("leave {name} out: each member uses a subfolder with its name");
        }
        return Optional.of(meant(text));
    }

    /** A file or folder to read, where {@code {name}} stands for one of the holders. */
    Path file(String text, List<String> holders) {
        if (isOdd(text)
                && holders.stream().anyMatch(holder -> Files.exists(folder.resolve(text.replace("{name}", holder))))) {
            warnings.accept("that is taken literally, since " + folder.resolve(text) + " exists");
            return folder.resolve(text);
        }
        return meant(text);
    }

    private static boolean isOdd(String text) {
        String portable = text.replace(File.separatorChar, '/');
        boolean isWindowsPath = File.separatorChar != '/' && !text.startsWith("~");
        return UNEXPANDED.matcher(portable).matches()
                || (!isWindowsPath && NOT_LITERAL.matcher(portable).matches());
    }

    private Path meant(String text) {
        if (UNEXPANDED.matcher(text).matches()) {
            throw new IllegalArgumentException("expected a path, without blanks around it; ~/ is the home folder, and a"
                    + " variable stands outside the quotes, as in ${HOME}\"/earshot\"");
        }
        Path path = UserPaths.resolve(folder, text);
        if (isOdd(text) && path.equals(folder.resolve(text))) {
            throw new IllegalArgumentException(path + " has that very name, and holds no journal; remove it");
        }
        return path;
    }

    private static boolean holdsJournal(Path journals) {
        if (!Files.isDirectory(journals)) {
            return false;
        }
        try (Stream<Path> members = Files.list(journals)) {
            return members.anyMatch(member -> member.getFileName().toString().matches("p[0-9]+")
                    && !Files.notExists(member.resolve(JOURNAL), LinkOption.NOFOLLOW_LINKS));
        } catch (IOException | UncheckedIOException e) {
            // it may hold one
            return true;
        }
    }
}
