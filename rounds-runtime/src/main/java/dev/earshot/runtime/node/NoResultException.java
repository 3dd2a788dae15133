package dev.earshot.runtime.node;

/** A member has no result in an instance, and will get none. The others may have decided it. */
public final class NoResultException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NoResultException(long instance) {
        super(
                "the member has no result in instance " + instance
                        + ": it is over and no longer remembered, it gave way at a full member, or it is from before the member lost its journal; ask another member, or go on with a higher number");
    }
}
