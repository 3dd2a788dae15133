package dev.earshot.log.data;

/**
 * Consecutive requests of one session. A chunk is sent again unchanged until it is answered, and is applied once.
 *
 * @param session a random number that names the session
 * @param born a slot that was committed before the session began; it tells a new session from an evicted one
 * @param number the position of the chunk in its session, from 1
 * @param acknowledged the session has the answers of the chunks up to this number
 * @param commands never changed
 */
@SuppressWarnings("ArrayRecordComponent")
public record RequestChunk(
        long session, long born, long number, long acknowledged, Kind kind, byte[][] commands, int weight)
        implements BatchItem {
    /** What the commands of a chunk are for. */
    public enum Kind {
        /** The state machine applies them. */
        COMMAND,
        /** Each is a {@link MembershipChange}. Its answer is empty, or the reason for its refusal in UTF-8. */
        CHANGE,
        /** They are empty, and change nothing. */
        BARRIER
    }

    /** A chunk whose weight is computed from its commands. */
    public static RequestChunk of(
            long session, long born, long number, long acknowledged, Kind kind, byte[][] commands) {
        int weight = 0;
        for (byte[] command : commands) {
            weight += command.length + LogLimits.OVERHEAD;
        }
        return new RequestChunk(session, born, number, acknowledged, kind, commands, weight);
    }
}
