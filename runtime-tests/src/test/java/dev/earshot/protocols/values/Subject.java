package dev.earshot.protocols.values;

/** A compiled {@link ValueRow}. Its member classes are algorithms that store and send the value. */
public interface Subject {
    /** What plain Java gives for the use of a new value. */
    String plain();

    /** A record that holds a new value, to stand for a type variable. */
    Object holder();

    /** Uses the value in such a record. */
    String useHeld(Object holder);
}
