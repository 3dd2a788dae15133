package dev.earshot.runtime.storage;

/** Whether a start may found a group or a log. An empty folder does not show that, since it may be a lost one. */
public enum Founding {
    /** An empty folder is a lost one. */
    NEVER,

    /** The operator declares the first start. That is refused on a folder that has run, so it stays in no script. */
    DECLARED,

    /** Earshot has made the folder itself, or what is stored ends with the process. */
    IF_EMPTY;

    /** What a builder's {@code firstStart} means, given whether the storage is of the kind of {@link #IF_EMPTY}. */
    public static Founding of(boolean isFirstStart, boolean isOwnStorage) {
        if (isFirstStart) {
            return DECLARED;
        }
        return isOwnStorage ? IF_EMPTY : NEVER;
    }
}
