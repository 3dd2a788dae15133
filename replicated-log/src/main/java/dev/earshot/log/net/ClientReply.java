package dev.earshot.log.net;

import dev.earshot.log.data.ChunkAnswers;
import dev.earshot.log.ports.ReplicaStatus;

/** What a member says to a client. The id is that of a question. */
sealed interface ClientReply {
    record Applied(ChunkAnswers answers) implements ClientReply {}

    @SuppressWarnings("ArrayRecordComponent")
    record Value(long id, long index, byte[] bytes) implements ClientReply {}

    /** The position of a replica that has not stopped. */
    record Described(long id, ReplicaStatus position) implements ClientReply {}

    /** The state machine refuses the query, as it would at any member. */
    record Refused(long id, String why) implements ClientReply {}

    /** This member cannot serve the log at present. */
    record Unavailable(String why) implements ClientReply {}
}
