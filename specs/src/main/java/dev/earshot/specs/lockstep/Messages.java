package dev.earshot.specs.lockstep;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox.Incoming;
import dev.earshot.specs.Outbox.Outgoing;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.util.ArrayList;
import java.util.List;

/** The messages sent in a round, and those that arrive. */
final class Messages {
    private final Protocol<?> protocol;
    private final List<Outgoing<Object>> sent = new ArrayList<>();
    /** Created when the first message is altered. */
    private MessageTypes types;

    Messages(Protocol<?> protocol, int n) {
        this.protocol = protocol;
        for (int p = 0; p < n; p++) {
            sent.add(new Outgoing<>(n));
        }
    }

    /** The outbox of a process, cleared. */
    Outgoing<Object> emptied(int p) {
        sent.get(p).clear();
        return sent.get(p);
    }

    /** What one process sent to another, or null. */
    Object sent(int from, int to) {
        return sent.get(from).to(to);
    }

    /**
     * Checks the messages that are marked as altered.
     *
     * @throws Lockstep.Unalterable if one was never sent, equals the sent one, or is not of the round's message type
     */
    void check(int round, List<HeardOfSets.Altered> altered) {
        for (HeardOfSets.Altered one : altered) {
            String what = "the message from " + one.sender() + " to " + one.receiver() + " in round " + (round + 1)
                    + " of " + protocol.name() + " cannot be altered into " + StateFields.show(one.message());
            Object original = sent(one.sender().index(), one.receiver().index());
            if (original == null) {
                throw new Lockstep.Unalterable(what + ": none was sent, and messages cannot be forged");
            }
            if (Content.same(original, one.message())) {
                throw new Lockstep.Unalterable(what + ": that is what was sent");
            }
            types = types == null ? new MessageTypes(protocol) : types;
            if (!types.accepts(protocol.roundOrder().place(round), one.message())) {
                throw new Lockstep.Unalterable(
                        what + ": " + one.message().getClass().getName() + " is not the type of the messages of "
                                + protocol.roundName(round));
            }
            if (Content.holdsNull(one.message())) {
                throw new Lockstep.Unalterable(what + ": an altered message must not hold null");
            }
        }
    }

    /** Puts into the slots what arrives at p from those it hears of. */
    void deliver(Pid p, PidSet heard, List<HeardOfSets.Altered> altered, Incoming<Object> slots) {
        slots.clear();
        for (int i = 0; i < altered.size(); i++) {
            if (altered.get(i).receiver().equals(p)) {
                slots.put(altered.get(i).sender().index(), altered.get(i).message());
            }
        }
        for (int q = 0, end = heard.bound(); q < end; q++) {
            Object message = heard.contains(q) ? sent(q, p.index()) : null;
            if (message != null) {
                // a slot that an altered message took stays as it is
                slots.put(q, message);
            }
        }
    }
}
