package dev.earshot.verifier.bytecode.resolution;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleInfo;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.Set;

/** Asks the running virtual machine which method it would run, and compares. */
final class Agreement {
    private record Asked(Class<?> receiver, Method resolved) {}

    private final Set<Asked> done = new HashSet<>();

    /**
     * The method, once the virtual machine has been asked. It is asked for the method that the receiver's class would
     * call as its own, which is the same where access plays no part.
     *
     * @throws AssertionError if it would run another one: an error of {@link Resolution}
     */
    Method confirmed(Class<?> receiver, Method resolved, Method selected) {
        if (Members.isPackagePrivate(resolved) || !done.add(new Asked(receiver, resolved))) {
            return selected;
        }
        MethodHandleInfo own = own(receiver, selected);
        if (own != null
                && !Modifier.isPrivate(own.getModifiers())
                && own.getDeclaringClass() != selected.getDeclaringClass()) {
            throw new AssertionError("a call of " + resolved + " on " + receiver + " was taken to run " + selected
                    + ", but the virtual machine runs " + own);
        }
        return selected;
    }

    /**
     * What the virtual machine finds in the class by name and type; null if it does not tell. It is not turned into a
     * {@link Method}, since reflection ignores the return type and would take a bridge method for its target.
     */
    private static MethodHandleInfo own(Class<?> receiver, Method selected) {
        // on the module path the lookup is refused otherwise, and nothing would be compared
        Agreement.class.getModule().addReads(receiver.getModule());
        try {
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(receiver, MethodHandles.lookup());
            MethodType type = MethodType.methodType(selected.getReturnType(), selected.getParameterTypes());
            MethodHandle handle = lookup.findSpecial(receiver, selected.getName(), type, receiver);
            return lookup.revealDirect(handle);
        } catch (IllegalAccessException | NoSuchMethodException | IllegalArgumentException e) {
            return null;
        }
    }
}
