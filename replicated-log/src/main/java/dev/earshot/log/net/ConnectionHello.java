package dev.earshot.log.net;

import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.tls.Tls;
import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;

/**
 * The first envelope in each direction; see {@link ConnectionSettings} for its components.
 *
 * @param identity the bytes of a member's {@link Identity}; empty for a client
 */
@SuppressWarnings("ArrayRecordComponent")
record ConnectionHello(String group, String name, String address, long timeout, byte[] identity) {
    static final int LARGEST = 2 * Identity.LARGEST;
    static final String FOREIGN = "it does not speak the protocol of a replicated log";

    private static final int MAGIC = 0x45534c47;
    /** The version of the wire format. */
    private static final int VERSION = 2;

    static ConnectionHello of(ConnectionSettings self, byte[] identity) {
        return new ConnectionHello(self.group(), self.name(), self.address(), self.timeout(), identity);
    }

    boolean isClient() {
        return name.equals(Tls.CLIENT);
    }

    ByteBuf write() {
        ByteBuf out = EnvelopeFormat.begin(EnvelopeFormat.HELLO, identity.length);
        out.writeInt(MAGIC).writeShort(VERSION).writeShort(VERSION);
        EnvelopeFormat.write(group, out);
        EnvelopeFormat.write(name, out);
        EnvelopeFormat.write(address, out);
        EnvelopeFormat.write(identity, out.writeLong(timeout));
        return out;
    }

    /**
     * Reads one, and skips what a later version has appended.
     *
     * @throws RefusedException if the sender has no version in common with this release
     */
    static ConnectionHello read(ByteBuffer in) {
        EnvelopeFormat.require(in.getInt() == MAGIC, FOREIGN);
        int lowest = in.getChar();
        int highest = in.getChar();
        if (lowest > VERSION || highest < VERSION) {
            throw new RefusedException("one end speaks the versions " + lowest + " to " + highest + " of the log's wire"
                    + " format, and the other " + VERSION + "; upgrade the older one"
                    + (highest < VERSION ? " to 0.9.0 first" : ""));
        }
        ConnectionHello hello = new ConnectionHello(
                EnvelopeFormat.name(in),
                EnvelopeFormat.name(in),
                EnvelopeFormat.name(in),
                EnvelopeFormat.natural(in),
                EnvelopeFormat.bytes(in, Identity.LARGEST));
        in.position(in.limit());
        return hello;
    }
}
