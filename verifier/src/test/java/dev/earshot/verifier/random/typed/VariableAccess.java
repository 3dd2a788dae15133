package dev.earshot.verifier.random.typed;

/**
 * A variable, or a part of one.
 *
 * @param code has no side effects and declares nothing, so that it may be repeated
 * @param guard under which the code neither throws nor gives null; empty if it never does
 */
record VariableAccess(String code, JavaType type, String guard) {
    VariableAccess(String code, JavaType type) {
        this(code, type, "");
    }

    /** This part of something that has a guard of its own. */
    VariableAccess within(VariableAccess whole) {
        return whole.guard.isEmpty()
                ? this
                : new VariableAccess(code, type, guard.isEmpty() ? whole.guard : whole.guard + " && " + guard);
    }
}
