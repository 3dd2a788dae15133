package dev.earshot.log.net;

import dev.earshot.log.data.Answers;
import dev.earshot.log.ports.Position;

/** What a member says to a client. The id is that of a question. */
sealed interface Reply {
    record Applied(Answers answers) implements Reply {}

    @SuppressWarnings("ArrayRecordComponent")
    record Value(long id, long index, byte[] bytes) implements Reply {}

    /** The position of a replica that has not stopped. */
    record Described(long id, Position position) implements Reply {}

    /** The state machine refuses the query, as it would at any member. */
    record Refused(long id, String why) implements Reply {}

    /** This member cannot serve the log at present. */
    record Unavailable(String why) implements Reply {}
}
