package dev.earshot.experiments;

import java.nio.file.NoSuchFileException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A user's class or delay file that was loaded for the value of a key.
 *
 * @param hash changes when the class or the file does
 * @param file empty for a class
 */
@NullMarked
record LoadedContent(String hash, Optional<LoadedFile> file) {
    /** Stands for what is there and cannot be loaded. No stored run was made with it. */
    static final LoadedContent UNREADABLE = new LoadedContent("unreadable", Optional.empty());

    /** Whether loading failed because there is no such class or file. */
    static boolean isAbsence(Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .anyMatch(cause -> cause instanceof ClassNotFoundException || cause instanceof NoSuchFileException);
    }
}
