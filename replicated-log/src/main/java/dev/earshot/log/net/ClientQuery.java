package dev.earshot.log.net;

import dev.earshot.log.ports.ReplicaStatus;
import dev.earshot.log.session.RequestFailure;

/** What a client asks without changing the log. It is answered, refused or failed, once. */
public interface ClientQuery {
    /** As the query of a {@link Kind#DIAGNOSIS}, this byte asks whether the disk is slow. */
    byte OF_DISK = 1;

    /** As the query of a {@link Kind#DIAGNOSIS}, this byte asks for a {@link RoundTripText}. */
    byte OF_ROUND_TRIPS = 2;

    /** The status of the log, or a query with its guarantee. */
    enum Kind {
        STATUS,
        LINEARIZABLE,
        LEASE,
        STALE,
        /** A piece of a backup. */
        BACKUP,
        /** Why the log does not serve. */
        DIAGNOSIS
    }

    Kind kind();

    /** The query, which is not changed. */
    byte[] bytes();

    /** The state machine does not answer the query. */
    void refused(String why);

    void failed(RequestFailure failure, String message);

    /** A query. */
    interface OfState extends ClientQuery {
        /** The answer is from the state after the command with this index. */
        void answered(long index, byte[] answer);
    }

    /** A question of the kind {@link Kind#STATUS}. */
    interface OfPosition extends ClientQuery {
        void answered(String member, ReplicaStatus position);
    }
}
