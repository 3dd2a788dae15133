package dev.earshot.specs.engine.loading;

import dev.earshot.specs.StatementLog.MethodId;
import java.util.List;
import java.util.Optional;

/**
 * Code that may hold claims of an algorithm.
 *
 * @param names by which it is left out; messages show the first
 * @param place its file and line; empty if they are not known
 * @param method what has to state something; empty if nothing can, as for a constant that no code reads
 * @param mayStateNothing whether it is enough that the method is called
 */
record ClaimSource(List<String> names, String place, Optional<MethodId> method, boolean mayStateNothing) {
    /** The name of a class as it is left out, with dots before nested classes. */
    static String nameOf(String binaryName) {
        return binaryName.replace('$', '.');
    }

    /** The name of a member; a constructor or initialiser has that of its class. */
    static String nameOf(String binaryName, String member) {
        return nameOf(member.startsWith("<") ? binaryName : binaryName + "." + member);
    }

    String name() {
        return names.get(0);
    }

    /** Whether this is its name, or that of a class or package around it. */
    boolean isWithin(String leftOut) {
        return names.stream().anyMatch(name -> (name + ".").startsWith(nameOf(leftOut) + "."));
    }
}
