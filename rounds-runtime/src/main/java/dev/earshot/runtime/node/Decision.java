package dev.earshot.runtime.node;

/**
 * The result of a member in an instance. It is in the journal.
 *
 * @param group 0 unless the file has several
 * @param <O> the results
 */
public record Decision<O>(int group, long instance, O value) {}
