package dev.earshot.runtime.wire;

import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * Whether a member's journal may be relied on. One that is lost or copied is in doubt.
 *
 * <p>The peers can resolve the doubt if each decision involves a majority, and no second journal is in doubt. Then some
 * peer has heard of each decided instance. After a loss, they must also be allowed to tell its results, or replacing each
 * disk in turn would lose them all. Otherwise only the operator can resolve it. Two lost journals are too many even among five
 * members: a vote of one may have reached only the other, who passes it on after the peers have listed their instances.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class JournalStanding {
    /**
     * Why a journal is in doubt.
     *
     * @hidden
     */
    public enum Doubt {
        NONE,
        /** The member founds its group, and no peer has known an earlier journal so far. */
        NEW,
        /** It has no journal and is no founder, and no peer has known the group so far. */
        EMPTY,
        LOST,
        COPIED
    }

    private final boolean decidesByMajority;
    private final boolean learnsResults;
    private long mark;
    private Doubt doubt;
    private boolean isVouchedFor;

    /**
     * Of a member at its start.
     *
     * @param decidesByMajority whether each decision involves some peer
     * @param learnsResults whether a peer may tell the member a result
     * @param doubt what its folder shows
     * @param mark the one that its journal names; 0 if it names none
     */
    public JournalStanding(boolean decidesByMajority, boolean learnsResults, Doubt doubt, long mark) {
        this.learnsResults = learnsResults;
        this.decidesByMajority = decidesByMajority;
        this.doubt = doubt;
        this.mark = mark;
    }

    /** A peer has known an earlier journal of this member. */
    void remembered() {
        if (doubt == Doubt.NEW || doubt == Doubt.EMPTY) {
            doubt = Doubt.LOST;
        }
    }

    /** A peer has a journal that is not in doubt, so the group has been founded. */
    void groupExists() {
        if (doubt == Doubt.EMPTY) {
            doubt = Doubt.LOST;
        }
    }

    /** The operator accepts the loss, or vouches that the copy is the latest. */
    void vouch() {
        isVouchedFor = true;
    }

    /**
     * Ends the doubt if that is safe, and returns whether it did.
     *
     * @param haveAllAnswered whether each peer has listed its instances, or has checked the copy
     * @param arePeersSure whether no peer's journal is in doubt
     */
    boolean resolve(boolean haveAllAnswered, boolean arePeersSure) {
        boolean isResolved = switch (doubt) {
            case NONE, EMPTY -> false;
            case NEW -> haveAllAnswered;
            case LOST -> haveAllAnswered && (isVouchedFor || (learnsResults && canPeersResolve(arePeersSure)));
            case COPIED -> isVouchedFor || (haveAllAnswered && canPeersResolve(arePeersSure));
        };
        if (isResolved) {
            doubt = Doubt.NONE;
        }
        return isResolved;
    }

    private boolean canPeersResolve(boolean arePeersSure) {
        return decidesByMajority && arePeersSure;
    }

    /** The present doubt. */
    public Doubt doubt() {
        return doubt;
    }

    /** From its next sync on, the journal names this mark. */
    public void marked(long newer) {
        mark = newer;
    }

    /** The mark that the journal names. */
    long mark() {
        return mark;
    }
}
