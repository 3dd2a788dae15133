package dev.earshot.log.replica;

import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.ports.ReadCallback;
import dev.earshot.log.session.RequestFailure;
import dev.earshot.log.session.SessionRequest;

/** A read that goes through the log, which is right for any protocol. */
record ReadBarrier(Replica replica, ReadCallback reading) implements SessionRequest {
    private static final byte[] EMPTY = {};

    @Override
    public byte[] command() {
        return EMPTY;
    }

    @Override
    public RequestChunk.Kind kind() {
        return RequestChunk.Kind.BARRIER;
    }

    @Override
    public void answered(long index, byte[] answer) {
        String stopped = replica.stopped();
        if (stopped == null) {
            reading.ready(replica.applied());
        } else {
            reading.failed(RequestFailure.STOPPED, stopped);
        }
    }

    @Override
    public void failed(RequestFailure failure, String message) {
        reading.failed(failure, message);
    }
}
