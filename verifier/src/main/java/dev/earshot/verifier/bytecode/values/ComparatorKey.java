package dev.earshot.verifier.bytecode.values;

/** What a comparator compares by. */
public sealed interface ComparatorKey {
    /** By natural order. */
    record Natural() implements ComparatorKey {}

    /** As a lambda of the author says. */
    record Written(Val comparator) implements ComparatorKey {}

    /** By what the object of the functional interface reads from the values, in the order of what it reads. */
    record By(Class<?> functional, Val key, ComparatorKey order) implements ComparatorKey {}

    /** The other way round. */
    record Reversed(ComparatorKey order) implements ComparatorKey {}

    /** By the first, and where that finds no difference, by the second. */
    record Then(ComparatorKey first, ComparatorKey second) implements ComparatorKey {}
}
