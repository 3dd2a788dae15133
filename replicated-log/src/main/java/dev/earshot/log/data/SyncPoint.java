package dev.earshot.log.data;

/**
 * A point that a store has synced. No crash loses it, but an older copy of the folder lacks it.
 *
 * @param disk the number of the store
 * @param start a random number of the start that reached the point; 0 stands for no point
 * @param position grows with each sync, also from one start to the next
 */
public record SyncPoint(long disk, long start, long position) {
    /** No point of any store. */
    public static final SyncPoint NONE = new SyncPoint(0, 0, 0);
}
