package dev.earshot.runtime.member;

import dev.earshot.runtime.codec.MessageCodec;
import dev.earshot.specs.api.Internal;

/**
 * Writes each batch as bytes and reads it back, as between machines. So processes share no object.
 *
 * @hidden
 */
@Internal
public final class SerialisingTransport implements Transport {
    private final BatchCodec codec;
    private final Transport transport;

    /** Wraps the transport of one process. */
    public SerialisingTransport(MessageCodec messages, Transport transport) {
        this.codec = new BatchCodec(messages);
        this.transport = transport;
    }

    @Override
    public void deliver(int to, Batch batch) {
        Batch arriving = codec.read(codec.write(batch));
        // delays belong to the network, so the bytes do not hold them
        arriving.delays = batch.delays;
        arriving.report = batch.report;
        transport.deliver(to, arriving);
    }
}
