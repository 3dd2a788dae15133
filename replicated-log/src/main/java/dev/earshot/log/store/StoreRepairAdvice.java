package dev.earshot.log.store;

/** What to do about a folder that cannot be used. It may hold the last copy of a write, so it is always kept. */
public final class StoreRepairAdvice {
    /** For a member that has to start again with a new disk. */
    public static final String REPLACE =
            "keep the folder, which may hold the last copy of a write; if earshot log status"
                    + " shows a leader without this member, rename the folder and start again; otherwise start the other members,"
                    + " or use earshot log recover if a majority is lost";

    private StoreRepairAdvice() {}
}
