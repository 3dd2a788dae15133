package dev.earshot.verifier.random.typed;

import java.util.List;

/** A type of values in a random protocol, which writes random expressions about itself. */
interface JavaType {
    /** How it is written as a type argument. */
    String name();

    /** How a field or a component of it is declared. */
    default String declared() {
        return name();
    }

    /** An expression that computes a value, which is not null. */
    String build(ExpressionScope scope);

    /** A condition on a value that is not null. */
    default String test(String value, ExpressionScope scope) {
        return equal(value, scope.value(this));
    }

    /** That two values are equal. */
    default String equal(String first, String second) {
        return first + ".equals(" + second + ")";
    }

    /** What can be read from a value that is not null. */
    default List<VariableAccess> parts(String value, ExpressionScope scope) {
        return List.of();
    }

    /** Whether a value may hold a map of processes, which an altered message may not. */
    default boolean holdsMap() {
        return false;
    }

    /** Whether the mailbox finds the least of such values in a proof. */
    default boolean isOrdered() {
        return false;
    }
}
