package dev.earshot.experiments;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A user's class or delay file that was loaded for the value of a key.
 *
 * @param hash changes when the class or the file does
 * @param file empty for a class
 */
@NullMarked
record LoadedContent(String hash, Optional<LoadedFile> file) {}
