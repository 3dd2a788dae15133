package dev.earshot.protocols.simulation;

/** A run has broken a promise. It is an error, so that no handler in a member takes it for its own. */
final class Violation extends AssertionError {
    private static final long serialVersionUID = 1L;

    enum Check {
        /** An instance has one value, in all replies and messages of all incarnations. */
        AGREEMENT,
        /** That value was proposed for the instance. */
        VALIDITY,
        /** A restart loses no result that was told, and no round in which the member has sent. */
        DURABILITY,
        /** A process has one message for each round and receiver. */
        EQUIVOCATION,
        /** A new incarnation is silent in the instances that the others had seen. */
        FLOOR,
        /** A new incarnation that is ready has the results that its peers had told, and retain. */
        RETENTION,
        /** A read denies no decision that was reported before it began, and calls none lost that a member retains. */
        READS,
        /** The latest results outlast the older ones, also when disks are replaced. */
        EVICTION,
        /** Where one peer's word is not enough, a member has no result of an instance in which it took no part. */
        TELLING,
        /** A journal that is retired, or went back, is refused. */
        STALE_JOURNAL,
        /** A member stops only if its disk fails or its journal is bad. */
        SOUND_MEMBER_STOPPED,
        /** A member asserts its own invariants. */
        INVARIANT,
        MEMORY,
        /** A proposal gets at most one reply, and BUSY only from a full or barred member. */
        REPLIES,
        LINKING,
        PROGRESS
    }

    final Check check;

    Violation(Check check, String what) {
        this(check, what, null);
    }

    Violation(Check check, String what, Throwable cause) {
        super(Coverage.name(check) + ": " + what, cause);
        this.check = check;
    }
}
