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
 * @param highest the highest version of the wire format that the sender speaks
 */
@SuppressWarnings("ArrayRecordComponent")
record ConnectionHello(String group, String name, String address, long timeout, byte[] identity, int highest) {
    static final int LARGEST = 2 * Identity.LARGEST;
    static final String FOREIGN = "it does not speak the protocol of a replicated log";

    private static final int MAGIC = 0x45534c47;
    /** The version of the wire format that 0.9.0 speaks. */
    private static final int EARLIEST = 2;

    /** The version that has brought silence. */
    private static final int LATEST = 3;

    /** That of this release. */
    ConnectionHello(String group, String name, String address, long timeout, byte[] identity) {
        this(group, name, address, timeout, identity, LATEST);
    }

    static ConnectionHello of(ConnectionSettings self, byte[] identity) {
        return new ConnectionHello(self.group(), self.name(), self.address(), self.timeout(), identity);
    }

    boolean isClient() {
        return name.equals(Tls.CLIENT);
    }

    boolean readsSilence() {
        return highest >= LATEST;
    }

    ByteBuf write() {
        ByteBuf out = EnvelopeFormat.begin(EnvelopeFormat.HELLO, identity.length);
        out.writeInt(MAGIC).writeShort(EARLIEST).writeShort(highest);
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
        if (lowest > LATEST || highest < EARLIEST) {
            throw new RefusedException("one end speaks the versions " + lowest + " to " + highest + " of the log's wire"
                    + " format, and the other " + EARLIEST + " to " + LATEST + "; upgrade the older one"
                    + (highest < EARLIEST ? " to 0.9.0 first" : ""));
        }
        ConnectionHello hello = new ConnectionHello(
                EnvelopeFormat.name(in),
                EnvelopeFormat.name(in),
                EnvelopeFormat.name(in),
                EnvelopeFormat.natural(in),
                EnvelopeFormat.bytes(in, Identity.LARGEST),
                highest);
        in.position(in.limit());
        return hello;
    }
}
