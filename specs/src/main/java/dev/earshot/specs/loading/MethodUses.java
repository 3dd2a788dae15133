package dev.earshot.specs.loading;

import java.util.Set;

/**
 * A method of a class file, with all that its code may use.
 *
 * @param isAnnotated whether it has an annotation that is visible at run time
 */
record MethodUses(String name, boolean isStatic, boolean isAnnotated, Set<Use> uses) {
    /**
     * A use of a member or a class. Overloads are not told apart.
     *
     * @param owner the binary name of the class
     * @param name that of the member; empty for a class literal
     */
    record Use(Kind kind, String owner, String name) {
        enum Kind {
            CALL,
            READ,
            WRITE,
            LITERAL
        }
    }

    /** Whether the JVM or a framework, such as JUnit, may call it. */
    boolean mayBeEntryPoint() {
        return name.equals("main") || isAnnotated;
    }
}
