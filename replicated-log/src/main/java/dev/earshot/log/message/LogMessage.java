package dev.earshot.log.message;

import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.MembershipConfig;
import dev.earshot.log.data.RequestChunk;

/** One message of a log. Only {@link RoundMessage} reaches the protocol of a slot. */
public sealed interface LogMessage {
    /** A message that belongs to an undecided slot. */
    sealed interface OfSlot extends LogMessage {
        long slot();
    }

    /** What the protocol sends in a round of a slot. */
    record RoundMessage(long slot, int round, Object payload) implements OfSlot {}

    /** The protocol sends the addressee nothing in this round of a slot. */
    record Silence(long slot, int round) implements OfSlot {}

    /** The input with which to begin a slot, for protocols that need all processes to have one. */
    record Offer(long slot, LogBatch input) implements OfSlot {}

    /** The sender drives the slot and is in this round: catch up, and repeat what you have sent in the phase. */
    record Wake(long slot, int round) implements OfSlot {}

    /** Answers a {@link Wake} of an earlier phase with the sender's round. */
    record Ahead(long slot, int round) implements OfSlot {}

    /** Passes a chunk to the leader. One that is not relayed yet is for the addressee to pass on. */
    record Submit(RequestChunk chunk, boolean relayed) implements LogMessage {}

    /** Carries the header of its packet, says whether the sender reaches a majority, and may ask for the same. */
    record Status(boolean quorate, boolean asks) implements LogMessage {}

    /** The sender has not opened the log, or has stopped it. */
    record Absent() implements LogMessage {}

    /** Asks whether the addressee misses the leader too. */
    record PreVote(long nonce) implements LogMessage {}

    /** It does. */
    record PreVoteGranted(long nonce) implements LogMessage {}

    /** Asks for the last slot that the addressee has touched, and perhaps for a lease. */
    record Probe(long number, boolean lease) implements LogMessage {}

    /** The answer. For so many nanoseconds the sender takes part in slots only at the word of the addressee. */
    record Probed(long number, long touched, long promise) implements LogMessage {}

    /** Asks for what follows the commit of the packet. */
    record Fetch() implements LogMessage {}

    /** Ends the answer to a {@link Fetch}. */
    record Fetched() implements LogMessage {}

    /** The configuration with which the log was founded. */
    record Genesis(MembershipConfig config) implements LogMessage {}

    /** What the protocol has decided in a slot. */
    record Decided(long slot, LogBatch value) implements LogMessage {}

    /** Asks for the bytes of the snapshot of a slot from this offset on. At offset 0, any later snapshot will do. */
    record FetchPiece(long slot, long offset) implements LogMessage {}

    /** Bytes of the snapshot of a slot, which has this size and CRC-32C. */
    @SuppressWarnings("ArrayRecordComponent")
    record Piece(long slot, long size, int checksum, long offset, byte[] bytes) implements LogMessage {}

    /** The digest of the sender's state after a slot. */
    record Digest(long slot, long digest) implements LogMessage {}

    /**
     * The sender knows of no founding of the log.
     *
     * @param founders a hash of the founders that it was given
     * @param echo the lineage that follows from the disks of all founders, once it has heard from all; otherwise 0
     */
    record NotFounded(long founders, long echo) implements LogMessage {}
}
