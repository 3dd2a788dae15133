package dev.earshot.cli.shard;

/** What made some shards, which decides how many of their runs a merge repeats. */
public enum ShardProvenance {
    /** The code that merges them. Only the runs that the answer shows are repeated. */
    THIS_EARSHOT,

    /** Another release or build, with the same protocol, models and files. A few more runs are repeated. */
    OTHER_EARSHOT,

    /**
     * Another release or build, with other hashes of a protocol or a model. These cover the classes of Earshot that
     * they use, so an edit looks like the upgrade. Every run that can be repeated is.
     */
    OTHER_CLASSES
}
