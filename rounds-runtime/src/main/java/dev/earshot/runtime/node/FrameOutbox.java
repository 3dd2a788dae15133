package dev.earshot.runtime.node;

import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.member.Batch;
import dev.earshot.runtime.wire.Carrier;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.PeerAdmission;
import dev.earshot.runtime.wire.Wire;
import java.util.Arrays;
import java.util.stream.Stream;

/** Packs the messages of all groups into as few frames as possible. */
final class FrameOutbox {
    private final int self;
    private final Wire wire;
    private final PeerAdmission links;
    private final Contacts contacts;
    private final NodePorts ports;
    private final Notices notices;
    /** The parts for each process. The header is written last, since it tells how far the journal has come. */
    private final ByteWriter[] bodies;

    private final ByteWriter scratch = new ByteWriter();
    private long dropped;

    FrameOutbox(int n, int self, Wire wire, PeerAdmission links, Contacts contacts, NodePorts ports, Notices notices) {
        this.self = self;
        this.wire = wire;
        this.links = links;
        this.contacts = contacts;
        this.ports = ports;
        this.notices = notices;
        this.bodies = Stream.generate(ByteWriter::new).limit(n).toArray(ByteWriter[]::new);
    }

    /** Adds a part that may leave at once. Returns false if no frame can hold it whole, as with an old result that is too large. */
    boolean add(int to, Frame.Part part) {
        if (!links.isLinked(to) || contacts.isSaturated(to)) {
            dropped++;
            return true;
        }
        if (part instanceof Frame.Messages messages && !links.readsSilence(to)) {
            messages.batch().replaceSilenceByPresence();
        }
        ByteWriter out = bodies[to];
        int before = out.size();
        String obstacle;
        try {
            wire.write(part, out);
            if (out.size() <= Carrier.LARGEST - Wire.LARGEST_HEADER) {
                return true;
            }
            obstacle = "its frame has " + (out.size() - before + Wire.LARGEST_HEADER) + " bytes, and the limit is "
                    + Carrier.LARGEST;
        } catch (RuntimeException e) {
            obstacle = e.getMessage();
        }
        out.cut(before);
        if (before > 0) {
            send(to);
            return add(to, part);
        } else if (part instanceof Frame.Messages messages && messages.batch().size() > 1) {
            Batch second = messages.batch().split();
            add(to, part);
            add(to, new Frame.Messages(messages.group(), second));
        } else {
            dropped++;
            notices.complain("drops a message of its own: " + obstacle);
        }
        return false;
    }

    /** What was sent or added for the peer since it was last heard. */
    long unansweredBytes(int peer) {
        return contacts.unansweredBytes(peer) + bodies[peer].size();
    }

    boolean isLinked(int peer) {
        return links.isLinked(peer);
    }

    long lastSilence() {
        return contacts.lastSilence();
    }

    private void send(int to) {
        Wire.writeHeader(self, links.token(to), links.stamp(), scratch);
        byte[] header = scratch.take();
        byte[] body = bodies[to].take();
        byte[] frame = Arrays.copyOf(header, header.length + body.length);
        System.arraycopy(body, 0, frame, header.length, body.length);
        contacts.sent(to, body.length);
        ports.send(to, frame);
    }

    /**
     * Sends the hellos that are due, and then all that was added.
     *
     * @param beat whether each other process is to get a sign of life: an empty frame if that is enough, else a hello
     * @param hellos whether each is to get a hello
     */
    void flush(boolean beat, boolean hellos) {
        for (int to = 0; beat && to < bodies.length; to++) {
            if (!links.isLinked(to)) {
                links.greet(to);
            }
        }
        links.speak(hellos, (hello, to) -> {
            Wire.writeHeader(self, hello.token(), scratch);
            hello.parts().forEach(part -> wire.write(part, scratch));
            contacts.sent(to, 0);
            ports.send(to, scratch.take());
        });
        for (int to = 0; to < bodies.length; to++) {
            if (bodies[to].size() > 0 || (beat && contacts.owesHeartbeat(to))) {
                send(to);
            }
        }
    }

    long dropped() {
        return dropped;
    }
}
