package dev.earshot.runtime.instances;

/** An instance of a group. All members prefer instances in this order: by number, and then by group. */
public record InstanceId(int group, long instance) implements Comparable<InstanceId> {
    @Override
    public int compareTo(InstanceId other) {
        return instance == other.instance
                ? Integer.compare(group, other.group)
                : Long.compare(instance, other.instance);
    }
}
