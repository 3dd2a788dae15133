package dev.earshot.log;

import org.jspecify.annotations.Nullable;

/**
 * The answer to a command or a read.
 *
 * @param index the position of the command in the log, from 1; for a read, that of the last command that it saw
 */
public record Result<T extends @Nullable Object>(T value, long index) {}
