package dev.earshot.runtime.node;

import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.member.Batch;
import dev.earshot.runtime.wire.Admission;
import dev.earshot.runtime.wire.Carrier;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.Wire;
import java.util.stream.Stream;

/** Packs the messages of all groups into as few frames as possible. */
final class FrameOutbox {
    private final int self;
    private final Wire wire;
    private final Admission admission;
    private final Ports ports;
    private final Notices notices;
    private final ByteWriter[] frames;
    private long dropped;

    FrameOutbox(int n, int self, Wire wire, Admission admission, Ports ports, Notices notices) {
        this.self = self;
        this.wire = wire;
        this.admission = admission;
        this.ports = ports;
        this.notices = notices;
        this.frames = Stream.generate(ByteWriter::new).limit(n).toArray(ByteWriter[]::new);
    }

    /** Adds a part that may leave at once. */
    void add(int to, Frame.Part part) {
        if (!admission.isLinked(to)) {
            dropped++;
            return;
        }
        ByteWriter out = frames[to];
        int before = out.size();
        if (before == 0) {
            Wire.writeHeader(self, admission.token(to), out);
        }
        String obstacle;
        try {
            wire.write(part, out);
            if (out.size() <= Carrier.LARGEST) {
                return;
            }
            obstacle = "it has more than " + Carrier.LARGEST + " bytes";
        } catch (RuntimeException e) {
            obstacle = e.getMessage();
        }
        out.cut(before);
        if (before > 0) {
            ports.send(to, out.take());
            add(to, part);
        } else if (part instanceof Frame.Messages messages && messages.batch().size() > 1) {
            Batch second = messages.batch().split();
            add(to, part);
            add(to, new Frame.Messages(messages.group(), second));
        } else {
            dropped++;
            notices.complain("drops a message of its own: " + obstacle);
        }
    }

    /** Sends the hellos that are due, and then all that was added. */
    void flush(boolean heartbeat) {
        admission.speak(heartbeat, (hello, to) -> {
            ByteWriter out = new ByteWriter();
            Wire.writeHeader(self, hello.token(), out);
            wire.write(hello.parts().get(0), out);
            ports.send(to, out.take());
        });
        for (int to = 0; to < frames.length; to++) {
            if (frames[to].size() > 0) {
                ports.send(to, frames[to].take());
            }
        }
    }

    long dropped() {
        return dropped;
    }
}
