package dev.earshot.experiments;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A user's class or delay file that was loaded for the value of a key.
 *
 * @param hash changes when the class or the file does, and not when Earshot does
 * @param formerHash what releases up to 0.9.0 stored. For a class, it also covers the classes of Earshot that it uses
 * @param file empty for a class
 * @param lastChange of a trace, in nanoseconds; 0 if runs of any length may replay it
 */
@NullMarked
record LoadedContent(String hash, String formerHash, Optional<LoadedFile> file, long lastChange) {
    /** Stands for a class or file that a stored study names, and that is not here. */
    static final LoadedContent ABSENT = new LoadedContent("absent", "absent", Optional.empty(), 0);

    /** Stands for all that a value names, if the value cannot be read. */
    static final LoadedContent UNREADABLE = new LoadedContent("unreadable", "unreadable", Optional.empty(), 0);

    /** Whether this is here, and is not known to be what had the stored hash. */
    boolean differsFrom(String stored) {
        return !equals(ABSENT) && !hash.equals(stored) && !formerHash.equals(stored);
    }
}
