package dev.earshot.runtime.instances;

/** An instance of a group. */
public record InstanceId(int group, long instance) {}
