package dev.earshot.runtime.wire;

import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * Whether a member's journal may be relied on. One that is lost or copied is in doubt.
 *
 * <p>The peers can resolve the doubt if each decision involves a majority, and no second journal is in doubt. Then some
 * peer has heard of each decided instance. Otherwise only the operator can. Two lost journals are too many even among five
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
        /** There is no journal, and no peer has known an earlier one so far. */
        NEW,
        LOST,
        COPIED
    }

    private final boolean decidesByMajority;
    private final long foundAt;
    private long confirmedAt;
    private Doubt doubt = Doubt.NONE;
    private boolean isVouchedFor;

    /**
     * Of a member at its start.
     *
     * @param decidesByMajority whether each decision involves some peer
     * @param place {@linkplain dev.earshot.runtime.storage.StorageVolume#place of its folder}; 0 if there is none
     */
    public JournalStanding(boolean decidesByMajority, long place) {
        this.decidesByMajority = decidesByMajority;
        this.foundAt = place;
        this.confirmedAt = place;
    }

    /** The journal was last confirmed at this place; 0 if that is not known. */
    void stored(long place) {
        if (place != 0 && foundAt != 0 && place != foundAt) {
            confirmedAt = place;
            doubt = Doubt.COPIED;
        }
    }

    void missing() {
        doubt = Doubt.NEW;
    }

    /** A peer has known an earlier journal of this member. */
    void remembered() {
        if (doubt == Doubt.NEW) {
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
            case NONE -> false;
            case NEW -> haveAllAnswered;
            case LOST -> haveAllAnswered && (isVouchedFor || canPeersResolve(arePeersSure));
            case COPIED -> isVouchedFor || (haveAllAnswered && canPeersResolve(arePeersSure));
        };
        if (isResolved) {
            doubt = Doubt.NONE;
            confirmedAt = foundAt;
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

    /** The place that the journal stores. */
    long confirmedAt() {
        return confirmedAt;
    }
}
