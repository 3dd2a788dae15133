package dev.earshot.verifier.bytecode.resolution;

/** Thrown where the virtual machine would throw: there is no such field or method, or no single one to run. */
public final class Unresolved extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Unresolved(String message) {
        super(message, null, false, false);
    }
}
