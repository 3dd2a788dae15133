package dev.earshot.runtime.node;

import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.wire.BarMessage;
import dev.earshot.runtime.wire.CatchUpMessage;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.HelloTrailer;
import dev.earshot.runtime.wire.InstanceSet;
import dev.earshot.runtime.wire.JournalStanding.Doubt;
import dev.earshot.runtime.wire.LookupMessage;
import dev.earshot.runtime.wire.PeerAdmission;
import dev.earshot.runtime.wire.SenderJournalPosition;
import dev.earshot.runtime.wire.Wire;
import java.util.List;

/** Takes the frames of other members. It checks their senders, and passes their parts on. */
final class FrameInbox {
    private final Wire wire;
    private final PeerAdmission links;
    private final Contacts contacts;
    private final Groups<?> groups;
    private final Notices notices;
    private long unlinked;

    FrameInbox(Wire wire, PeerAdmission links, Contacts contacts, Groups<?> groups, Notices notices) {
        this.wire = wire;
        this.links = links;
        this.contacts = contacts;
        this.groups = groups;
        this.notices = notices;
    }

    void read(byte[] bytes, long now) {
        Frame frame;
        try {
            frame = wire.read(bytes, links::proves);
        } catch (MalformedException e) {
            notices.refuse("a frame: " + e.getMessage());
            return;
        }
        List<Frame.Part> parts = frame.parts();
        Frame.Part first = parts.isEmpty() ? null : parts.get(0);
        if (first instanceof Frame.Hello hello) {
            hello(frame, hello, now);
        } else if (links.proves(frame.from(), frame.token())
                && first instanceof SenderJournalPosition stamp
                && links.listensTo(frame.from(), stamp)
                && links.isLinked(frame.from())) {
            groups.suspect(contacts.heard(frame.from(), now));
            if (links.doubt() != Doubt.COPIED) {
                parts.forEach(part -> pass(frame.from(), part));
            }
        } else if (parts.stream().anyMatch(part -> !(part instanceof SenderJournalPosition))) {
            unlinked++;
        }
    }

    private void pass(int from, Frame.Part part) {
        if (part instanceof Frame.Messages messages) {
            groups.receive(from, messages);
        } else if (part instanceof Frame.Input input) {
            groups.receive(from, input);
        } else if (part instanceof BarMessage.Page page && !groups.isAdmitted()) {
            links.page(from, page);
            admitGroups();
        } else if (groups.isAdmitted()) {
            passToAdmitted(from, part);
        }
    }

    private void passToAdmitted(int from, Frame.Part part) {
        if (part instanceof CatchUpMessage recap) {
            groups.histories.receive(from, recap);
        } else if (part instanceof LookupMessage lookup) {
            groups.lookups.receive(from, lookup);
        } else if (part instanceof BarMessage.Page page) {
            groups.histories.receive(from, page);
        } else if (part instanceof BarMessage.Request request) {
            groups.send(from, groups.histories.page(links.incarnationOf(from), request.firstGroup()));
        }
    }

    private void hello(Frame frame, Frame.Hello hello, long now) {
        HelloTrailer trailer =
                frame.parts().size() > 1 ? (HelloTrailer) frame.parts().get(1) : null;
        boolean wasLinked = links.isLinked(frame.from());
        boolean isNewStart = !links.token(frame.from()).equals(hello.offered());
        if (links.hello(frame.from(), frame.token(), hello, trailer, groups.heard())) {
            if (isNewStart) {
                groups.restarted(frame.from());
            }
            contacts.reports(frame.from(), trailer.silent());
            groups.suspect(contacts.heard(frame.from(), now));
        }
        admitGroups();
        if (links.isLinked(frame.from()) && !wasLinked) {
            contacts.report(now);
        }
    }

    void admitGroups() {
        if (links.isAdmitted() && !groups.isAdmitted()) {
            InstanceSet barred = links.bar().numbers();
            notices.say(
                    barred.runs() == 0
                            ? "is admitted"
                            : "is admitted as a new process: it takes no part in instances " + barred
                                    + ", in which it may have voted");
            groups.admit(links.bar(), links.barred());
        }
    }

    long dropped() {
        return unlinked;
    }
}
