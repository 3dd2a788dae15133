package dev.earshot.verifier.reduction.instances;

/** The weights by which the search orders its instances. They decide how soon a proof is found, and nothing else. */
final class Costs {
    /** A process that a field or a mailbox operation gives, or a witness in the goal or the code. */
    static final int WITNESS = 2;

    /** A witness in an invariant or an assumption. */
    static final int SIDE_WITNESS = 4;

    /** A process in two sets. */
    static final int OVERLAP = 4;

    /** What each further set adds to that. */
    static final int FURTHER_SET = 3;

    /** What an instance adds that the model does not violate, but leaves open. */
    static final int OPEN = 1;

    /** What it adds instead if the reasons do not speak of the fields in it. */
    static final int UNMENTIONED = 8;

    /** What a value for a variable adds, which is no process. */
    static final int VALUE = 2;

    /** What that value adds instead if the formula counts it, as the meaning of "most often" does. */
    static final int TALLY = 4;

    /** What the step from a reason to a hypothesis that speaks of it adds. */
    static final int HOP = 1;

    /** What a process in the mailboxes of different rounds adds. */
    static final int ROUNDS = 3;

    /** What the witness of "some message is such" adds. A process that a count or an operation gives usually serves. */
    static final int GUARD = 3;

    /** What a member of a single set adds, unless that is a mailbox. */
    static final int SINGLE = 4;

    /** A scheme costs more from so many instances on, and again whenever their number doubles. */
    private static final int WORN = 4;

    /** Beyond this cost the search gives up. */
    static final int MOST = 28;

    private Costs() {}

    static int ofOverlap(int sets) {
        return sets == 1 ? WITNESS : OVERLAP + FURTHER_SET * (sets - 2);
    }

    /** What a further instance of a scheme adds, so that no scheme crowds out the others. */
    static int ofRepeating(int uses) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(uses / WORN);
    }
}
