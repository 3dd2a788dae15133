package dev.earshot.log.session;

import dev.earshot.log.data.RequestChunk;

/** A command that waits for its answer. Exactly one of {@link #answered} and {@link #failed} is called, once. */
public interface SessionRequest {
    /** The bytes, which are not changed. */
    byte[] command();

    /** What the bytes are for. */
    default RequestChunk.Kind kind() {
        return RequestChunk.Kind.COMMAND;
    }

    /** The command was applied at this index. */
    void answered(long index, byte[] answer);

    /** There will be no answer. */
    void failed(RequestFailure failure, String message);
}
