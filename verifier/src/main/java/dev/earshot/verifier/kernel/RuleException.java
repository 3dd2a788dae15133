package dev.earshot.verifier.kernel;

/** A side condition of one of the kernel's rules does not hold. */
public final class RuleException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RuleException(String message) {
        super(message);
    }

    static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new RuleException(otherwise);
        }
    }
}
