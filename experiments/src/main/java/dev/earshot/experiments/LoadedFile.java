package dev.earshot.experiments;

import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/**
 * A delay file that a setting has read.
 *
 * @param name as the user wrote it
 * @param path where it was found
 * @param summary its name, and what was read from it
 */
@NullMarked
public record LoadedFile(String name, Path path, String summary) {}
