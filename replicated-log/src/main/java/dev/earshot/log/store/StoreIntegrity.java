package dev.earshot.log.store;

import java.io.UncheckedIOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** How a store in a folder finds out that its files were damaged, rolled back or copied. */
public interface StoreIntegrity {
    /** What the store remembers of its own starts, and of those of other members. */
    SyncPointTable marks();

    /** Records that the folder was rolled back, so that it is never opened again. Returns what to throw. */
    UncheckedIOException rolledBack(String witness);

    /** Whether the folder is a copy that has not been confirmed. */
    boolean isCopy();

    /** Whether the operator has said since the last call that the copy is the latest. */
    boolean takeConfirmation();

    /** Tells the operator how to say that. */
    String confirmationRequest();

    /** Records soon that the folder, which was copied or moved, is the latest. */
    void confirmCopy();

    /** Replaces the mark of the folder soon, if that is due at this time in nanoseconds. */
    void renewMark(long now);

    /**
     * Checks the next part of the files, on any one thread, and says whether that has completed a pass. It rewrites a
     * damaged meta file. The logs of any other damaged file become {@linkplain LogStore#overdue overdue}.
     */
    boolean scrub(Consumer<String> notices);

    /** Reads the whole snapshot of a log, and says what is wrong with it, if anything. */
    @Nullable
    String checkSnapshot(String log);

    /** Notes that the snapshot of a log could not be read. */
    void condemnSnapshot(String log);

    /** The slot of the snapshot of a log if that is known to be damaged, and otherwise -1. */
    long damagedSnapshot(String log);
}
