package dev.earshot.log.replica;

import dev.earshot.log.data.Chunk;
import dev.earshot.log.ports.Reading;
import dev.earshot.log.session.Failure;
import dev.earshot.log.session.Request;

/** A read that goes through the log, which is right for any protocol. */
record Barrier(Replica replica, Reading reading) implements Request {
    private static final byte[] EMPTY = {};

    @Override
    public byte[] command() {
        return EMPTY;
    }

    @Override
    public Chunk.Kind kind() {
        return Chunk.Kind.BARRIER;
    }

    @Override
    public void answered(long index, byte[] answer) {
        String stopped = replica.stopped();
        if (stopped == null) {
            reading.ready(replica.applied());
        } else {
            reading.failed(Failure.STOPPED, stopped);
        }
    }

    @Override
    public void failed(Failure failure, String message) {
        reading.failed(failure, message);
    }
}
