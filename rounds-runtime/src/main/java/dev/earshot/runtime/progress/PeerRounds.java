package dev.earshot.runtime.progress;

/** What a process knows of where the others are in one instance. */
public interface PeerRounds {
    /** The highest round in which another process was heard to be; -1 for none. */
    int reached(int process);

    /** Whether another process has its result. */
    boolean isDone(int process);

    /** The highest round that some honest process is known to have reached. */
    int target();

    /** So many processes, with this one, are {@linkplain LiveSets#quorum enough} at present. */
    int quorum();
}
