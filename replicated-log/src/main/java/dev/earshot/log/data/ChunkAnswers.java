package dev.earshot.log.data;

/**
 * The answers to the commands of a chunk.
 *
 * @param index that of the first command; the others follow it. 0 if the session was evicted, and there are no answers.
 */
@SuppressWarnings("ArrayRecordComponent")
public record ChunkAnswers(long session, long number, long index, byte[][] answers) {
    /** This very array stands for an answer that was too large to be kept or sent. */
    @SuppressWarnings("MutablePublicArray")
    public static final byte[] OMITTED = new byte[0];

    /** What the caller is told in the place of such an answer. */
    public static String omitted(long index) {
        return "the command was applied at index " + index
                + ", but the answers in flight exceed their limit, a tenth of a"
                + " member's heap or 64 MiB to a client; keep fewer of them in flight";
    }

    /** Says that the log does not know the chunk's session any more. */
    public static ChunkAnswers evicted(RequestChunk chunk) {
        return new ChunkAnswers(chunk.session(), chunk.number(), 0, new byte[0][]);
    }

    /** Whether the session was evicted. */
    public boolean isEvicted() {
        return index == 0;
    }
}
