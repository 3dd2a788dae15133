package dev.earshot.protocols.metamorphic;

/** A change to an algorithm's source. All but the last keep its invariants inductive. */
enum SourceEdit {
    /** A process that heard nobody skips its next send. Only where any message may be lost. */
    GUARD,
    /** Messages are wrapped in a record. */
    RECORD,
    /** A field is written in each round, and never read. */
    UNUSED,
    /** A conjunction becomes two invariants, or two nested tests. */
    SPLIT,
    /** The operands of conjunctions and disjunctions change places. */
    REORDER,
    /** The operands of {@code equals} and {@code ==} change places. */
    EXCHANGE,
    /** {@code k > n / 2} stands for {@code 2 * k > n}. */
    DIVIDE,
    /** Loops replace the methods of the mailbox. They leave ties open, as {@link #TIE} does. */
    LOOP,
    /** Any most frequent value replaces the smallest. A proof must allow either, so good rounds that make all choose alike are lost. */
    TIE,
    /** {@code Integer} replaces {@code V}. */
    INTEGER,
    /** An {@code Optional} replaces a flag and a value. */
    OPTIONAL,
    /** {@code init} keeps the thresholds in fields. */
    STORED,
    /** The constructor puts its arguments, in another order, into fields that are neither final nor annotated. */
    PLAIN,
    /** A {@code switch} replaces the comparisons of a position. */
    SWITCH,
    /** The class has a coordinator, and never asks for it. */
    COORDINATED,
    /** A guard is too weak. */
    BUG
}
