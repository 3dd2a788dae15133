package dev.earshot.runtime.node;

/** A member has no result in an instance, and will get none. The others may have decided it. */
public final class NoResultException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NoResultException(long instance) {
        super("the member has no result in instance " + instance
                + ": the result is no longer retained, the instance was dropped at a full member, or the"
                + " member has since lost its journal; ask another member, or go on with a higher number");
    }
}
