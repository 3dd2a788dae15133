package dev.earshot.runtime.instances;

/** An instance of a group. */
public record Name(int group, long instance) {}
