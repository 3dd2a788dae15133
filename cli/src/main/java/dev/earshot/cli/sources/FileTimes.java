package dev.earshot.cli.sources;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * When a file got its content.
 *
 * @param written its time of modification, which a copy may inherit
 * @param placed when it was last written, moved or copied; on Windows the same as {@code written}
 */
record FileTimes(Instant written, Instant placed) {
    /** Copying a whole folder places its files in any order. */
    private static final Duration COPYING = Duration.ofSeconds(2);

    private static final FileTimes UNKNOWN = new FileTimes(Instant.EPOCH, Instant.EPOCH);

    /** The times of a file or folder. One that is gone is older than any other. */
    static FileTimes of(Path file) {
        try {
            if (!file.getFileSystem().supportedFileAttributeViews().contains("unix")) {
                Instant written = Files.getLastModifiedTime(file).toInstant();
                return new FileTimes(written, written);
            }
            Map<String, Object> times = Files.readAttributes(file, "unix:lastModifiedTime,ctime");
            if (times.get("lastModifiedTime") instanceof FileTime written
                    && times.get("ctime") instanceof FileTime placed) {
                // a time in the future comes from another clock, and no build would ever catch up with it
                return new FileTimes(earlier(written.toInstant(), placed.toInstant()), placed.toInstant());
            }
            return UNKNOWN;
        } catch (IOException e) {
            return UNKNOWN;
        }
    }

    private static Instant earlier(Instant one, Instant other) {
        return one.isBefore(other) ? one : other;
    }

    /** The earlier of each time. */
    FileTimes earliest(FileTimes other) {
        return new FileTimes(earlier(written, other.written), earlier(placed, other.placed));
    }

    boolean isWrittenAfter(FileTimes other) {
        return written.isAfter(other.written);
    }

    /** Also true of a file that was moved back from a backup, and has kept its old time of modification. */
    boolean isAfter(FileTimes other) {
        return isWrittenAfter(other) || placed.isAfter(other.placed.plus(COPYING));
    }
}
