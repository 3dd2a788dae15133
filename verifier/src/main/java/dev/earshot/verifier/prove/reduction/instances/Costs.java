package dev.earshot.verifier.prove.reduction.instances;

/** The weights by which the search orders its instances. They decide how soon a proof is found, and nothing else. */
final class Costs {
    /** A process that a field or a mailbox operation gives, or a witness in the goal or the code. */
    static final int WITNESS = 2;

    /** A witness in an invariant or an assumption. */
    static final int SIDE_WITNESS = 4;

    /** A process in two sets. */
    static final int OVERLAP = 3;

    /** What each further set adds to that. */
    static final int FURTHER_SET = 4;

    /** What an instance adds that the model does not violate, but leaves open. */
    static final int OPEN = 1;

    /** What it adds instead if it is open because the model says nothing of a field, or of a value. */
    static final int UNMENTIONED = 8;

    /** What a hypothesis adds of which no reason speaks. */
    static final int OFF_TOPIC = 16;

    /** What a witness adds that is built from a process in two quorums. */
    static final int AFTER_CLOSING = 6;

    /** What it adds to count known processes one by one, where the sizes may fit by accident. */
    static final int POINTS = 11;

    /** What a value for a variable adds, which is no process. */
    static final int VALUE = 2;

    /** What a number adds as a key of a collection, if no reason reads a collection at it. */
    static final int UNREAD_KEY = 6;

    /** What that value adds instead if the formula counts it, as the meaning of "most often" does. */
    static final int TALLY = 4;

    /** What the step from a reason to a hypothesis that speaks of it adds. */
    static final int HOP = 1;

    /** What a process adds that is in the mailboxes of different rounds, in sets for different keys, or only outside sets. */
    static final int UNRELATED = 6;

    /** What a process adds that is in a mailbox of which nothing is asked. */
    static final int BARE = 10;

    /** What a process adds that is outside a mailbox, where only an assumption can make it heard. */
    static final int UNHEARD = 2;

    /** What the witness of "some message is such" adds. A process that a count or an operation gives usually serves. */
    static final int GUARD = 3;

    /** What a member of a single set adds, unless that is a mailbox. */
    static final int SINGLE = 6;

    /** A scheme costs more from so many instances on, and again whenever their number doubles. */
    private static final int WORN = 2;

    /** Beyond this cost the search gives up. */
    static final int MOST = 36;

    private Costs() {}

    static int ofOverlap(int sets) {
        return sets == 1 ? WITNESS : OVERLAP + FURTHER_SET * (sets - 2);
    }

    /** What a further instance of a scheme adds, so that no scheme crowds out the others. */
    static int ofRepeating(int uses) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(uses / WORN);
    }
}
