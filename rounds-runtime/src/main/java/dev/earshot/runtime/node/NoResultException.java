package dev.earshot.runtime.node;

import dev.earshot.runtime.instances.GapReader;

/**
 * A member has no result in an instance, and can get none from the others, who may have decided it. After a proposal,
 * the member will not compute one either. After a read it still may, if it takes part in the instance. A
 * subscription ends with this exception if the member has missed such instances.
 */
public final class NoResultException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    NoResultException(long instance) {
        super("the member has no result in instance " + instance
                + ": the result is no longer retained, the instance has failed here or was dropped at a full"
                + " member, the member has since lost its journal, or another member has a result that may not"
                + " be forwarded; ask another member, or go on with a higher number");
    }

    NoResultException(GapReader.Gap gap) {
        super("the subscription has a gap from instance " + gap.first() + " to " + gap.last()
                + (gap.group() == 0 ? "" : " of group " + gap.group())
                + ": the member has missed them, and its peers have given up their results or may not forward them; get"
                + " them from your own store, and subscribe again to the same publisher");
    }
}
