package dev.earshot.runtime.node;

import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.wire.Admission;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.Wire;

/** Takes the frames of other members. It checks their senders, and passes their parts on. */
final class FrameInbox {
    private final int self;
    private final Wire wire;
    private final Admission admission;
    private final Contacts contacts;
    private final Groups<?> groups;
    private final Notices notices;
    private long unlinked;

    FrameInbox(int self, Wire wire, Admission admission, Contacts contacts, Groups<?> groups, Notices notices) {
        this.self = self;
        this.wire = wire;
        this.admission = admission;
        this.contacts = contacts;
        this.groups = groups;
        this.notices = notices;
    }

    void read(byte[] bytes, long now) {
        Frame frame;
        try {
            frame = wire.read(bytes, admission::proves);
        } catch (MalformedException e) {
            notices.refuse("a frame: " + e.getMessage());
            return;
        }
        if (admission.proves(frame.from(), frame.token())) {
            contacts.heard(frame.from(), now);
        }
        for (Frame.Part part : frame.parts()) {
            if (part instanceof Frame.Hello hello) {
                hello(frame, hello, now);
            } else if (!admission.isLinked(frame.from())) {
                unlinked++;
            } else if (part instanceof Frame.Messages messages) {
                groups.receive(frame.from(), messages);
            } else if (part instanceof Frame.Input input && input.process() == self) {
                groups.propose(input.group(), input.instance(), input.value(), null);
            }
        }
    }

    private void hello(Frame frame, Frame.Hello hello, long now) {
        admission.hello(frame.from(), frame.token(), hello, groups.highest());
        if (admission.isAdmitted() && !groups.isAdmitted()) {
            notices.say(
                    admission.floor() == 0
                            ? "is admitted"
                            : "is admitted as a new process: it takes no part in instances up to " + admission.floor()
                                    + ", in which it may have voted");
            groups.admit(admission.floor());
        }
        contacts.report(now);
    }

    long dropped() {
        return unlinked;
    }
}
