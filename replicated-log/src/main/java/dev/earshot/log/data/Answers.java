package dev.earshot.log.data;

/**
 * The answers to the commands of a chunk.
 *
 * @param index that of the first command; the others follow it. 0 if the session was evicted, and there are no answers.
 */
@SuppressWarnings("ArrayRecordComponent")
public record Answers(long session, long number, long index, byte[][] answers) {
    /** Says that the log does not know the chunk's session any more. */
    public static Answers evicted(Chunk chunk) {
        return new Answers(chunk.session(), chunk.number(), 0, new byte[0][]);
    }

    /** Whether the session was evicted. */
    public boolean isEvicted() {
        return index == 0;
    }
}
