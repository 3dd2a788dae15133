package dev.earshot.cli.log;

import dev.earshot.cli.console.Console;
import dev.earshot.cli.console.InputException;
import dev.earshot.runtime.text.TextFile;
import dev.earshot.specs.engine.plumbing.ShellWords;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The password of the port for Redis clients: the user's, or one that is kept in a folder. */
final class ServicePassword {
    static final String VARIABLE = "EARSHOT_PASSWORD";

    /** A store tolerates hidden files in its folder. */
    private static final String FILE = ".password";

    private static final int MOST_BYTES = 4096;
    private static final int RANDOM_BYTES = 16;

    final String text;

    /** Null if the password is the variable's, or is yet to be stored in a temporary file. */
    private @Nullable Path file;

    private boolean isNew;

    /**
     * Reads the password, or draws one. Nothing is written yet.
     *
     * @param given the user's file
     * @param folder has the password unless the user gives one; empty if nothing outlasts the process
     */
    ServicePassword(@Nullable Path given, Optional<Path> folder) {
        Optional<String> variable = given == null ? Console.variable(VARIABLE) : Optional.empty();
        if (variable.isPresent()) {
            text = line(variable.get(), VARIABLE);
            return;
        }
        file = given != null ? given : folder.map(it -> it.resolve(FILE)).orElse(null);
        if (file != null && (given != null || Files.exists(file))) {
            text = line(read(file), file.toString());
        } else {
            byte[] random = new byte[RANDOM_BYTES];
            new SecureRandom().nextBytes(random);
            text = HexFormat.of().formatHex(random);
            isNew = true;
        }
    }

    private static String read(Path file) {
        try {
            return TextFile.read(file, MOST_BYTES);
        } catch (IllegalArgumentException e) {
            throw new InputException("the password cannot be read: " + e.getMessage(), e);
        }
    }

    private static String line(String text, String source) {
        if (text.strip().lines().count() != 1) {
            throw new InputException(source + (text.isBlank() ? " is empty" : " has several lines")
                    + "; put the password there, on one line");
        }
        return text.strip();
    }

    /** Writes a new password to a file that only its owner can read. Its folder must exist. */
    void store() {
        if (!isNew) {
            return;
        }
        try {
            Path written = file == null
                    ? Files.createTempFile("earshot-password-", "")
                    : Files.createTempFile(file.getParent(), FILE, ".tmp");
            written.toFile().deleteOnExit();
            Files.writeString(written, text + "\n", StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            file = file == null ? written : Files.move(written, file, StandardCopyOption.ATOMIC_MOVE);
            isNew = false;
        } catch (IOException e) {
            throw new InputException("a password cannot be stored: " + e.getMessage() + "; give one in " + VARIABLE, e);
        }
    }

    /** Its file once it is stored; empty if it is the variable's. */
    Optional<Path> file() {
        return Optional.ofNullable(file);
    }

    /** The shell command that gives it to redis-cli, without showing it to other users. */
    String export() {
        return "export REDISCLI_AUTH=\""
                + (file == null ? "$" + VARIABLE : "$(cat " + ShellWords.forPosix(file.toString()) + ")") + "\"";
    }
}
