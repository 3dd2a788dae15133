package dev.earshot.log.session;

import dev.earshot.log.data.Chunk;

/** A command that waits for its answer. Exactly one of {@link #answered} and {@link #failed} is called, once. */
public interface Request {
    /** The bytes, which are not changed. */
    byte[] command();

    /** What the bytes are for. */
    default Chunk.Kind kind() {
        return Chunk.Kind.COMMAND;
    }

    /** The command was applied at this index. */
    void answered(long index, byte[] answer);

    /** There will be no answer. */
    void failed(Failure failure, String message);
}
