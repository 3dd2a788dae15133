package dev.earshot.verifier.prove.reduction.kernel;

/** A side condition of one of the kernel's rules does not hold. */
public final class SideConditionException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    SideConditionException(String message) {
        super(message);
    }

    static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new SideConditionException(otherwise);
        }
    }
}
