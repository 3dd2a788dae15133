package dev.earshot.runtime.node;

/**
 * A member has no result in an instance, and can get none from the others, who may have decided it. After a proposal,
 * the member will not compute one either. After a read it still may, if it takes part in the instance.
 */
public final class NoResultException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NoResultException(long instance) {
        super(
                "the member has no result in instance " + instance
                        + ": the result is no longer retained, the instance has failed here or was dropped at a full member, the"
                        + " member has since lost its journal, or another member has a result that may not be told; ask another member, or go on with a higher number");
    }
}
