package dev.earshot.runtime.wire;

import java.util.List;

/**
 * The status of a member. Counts are since its start.
 *
 * @param admitted whether it may take part; a new one waits until all others have accepted it
 * @param floor it takes no part in the instances up to this one that others had heard of when it was admitted
 * @param highest the highest instance that it has heard of; like the floor, it leaves out those that fewer than 2^32 free numbers follow, so that a client can go on above it
 * @param undecided instances without a result here
 * @param live instances that take up memory
 * @param round that of the oldest undecided instance, counted from 0; -1 if there is none
 * @param journalBytes what a recovery would read; -1 without a journal
 * @param refused certificates and frames that were not the sender's, and frames that were malformed
 * @param dropped frames and messages that found no room or no connection
 * @param peers what it knows of p0, p1, …
 */
public record MemberStatus(
        boolean admitted,
        long floor,
        long highest,
        int undecided,
        int live,
        int round,
        long journalBytes,
        long refused,
        long dropped,
        List<Peer> peers) {
    /**
     * What a member knows of a peer.
     *
     * @param silentMillis since it last heard from it; -1 if the two have not accepted each other. For the member
     *     itself it is 0, or negative while it {@linkplain MemberStatus#isLearning learns} or
     *     {@linkplain MemberStatus#isDiskHung waits for its disk}.
     * @param hint what the cluster believes of it, and "; sidelined" if the group finds it late; for the member itself, also whether it
     *     {@linkplain MemberStatus#cannotLearn cannot learn}
     */
    public record Peer(long silentMillis, String hint) {}

    /**
     * Whether it takes part, has met all others, is not {@linkplain #isLearning learning}, and its disk answers. When
     * all members are ready, the disk of one can be replaced.
     */
    public boolean isReady() {
        return admitted && peers.stream().allMatch(peer -> peer.silentMillis() >= 0);
    }

    /**
     * Whether its peers may still retain results that it has missed before its start, or has lost with a journal. It takes
     * part in new instances meanwhile. Do not replace another disk yet.
     *
     * @since 0.7.0
     */
    public boolean isLearning() {
        return MemberCondition.LEARNING.isShownIn(this);
    }

    /**
     * Whether it has waited for its disk for three seconds or more. It sends and decides nothing meanwhile.
     *
     * @since 0.7.0
     */
    public boolean isDiskHung() {
        return MemberCondition.DISK_HUNG.isShownIn(this);
    }

    /**
     * Whether it has lost a journal, and will never have the results from before, since its algorithm takes no result from
     * a single peer. It can be ready all the same. Those results are gone once all disks were replaced.
     *
     * @since 0.8.0
     */
    public boolean cannotLearn() {
        return peers.stream().anyMatch(peer -> peer.hint().endsWith(MemberCondition.CANNOT_LEARN));
    }
}
