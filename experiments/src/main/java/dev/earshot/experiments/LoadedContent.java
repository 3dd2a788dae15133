package dev.earshot.experiments;

import dev.earshot.experiments.latency.TraceChanges;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A user's class or delay file that was loaded for the value of a key.
 *
 * @param hash changes when the class or the file does, and not when Earshot does
 * @param file empty for a class
 * @param changes of a trace that runs must meet whole
 */
@NullMarked
record LoadedContent(String hash, Optional<LoadedFile> file, Optional<TraceChanges> changes) {
    /** Stands for a class or file that a stored study names, and that is not here. */
    static final LoadedContent ABSENT = new LoadedContent("absent", Optional.empty(), Optional.empty());

    /** Stands for all that a value names, if the value cannot be read. */
    static final LoadedContent UNREADABLE = new LoadedContent("unreadable", Optional.empty(), Optional.empty());

    /** Whether this is here, and is not known to be what had the stored hash. */
    boolean differsFrom(String stored) {
        return !equals(ABSENT) && !hash.equals(stored);
    }
}
