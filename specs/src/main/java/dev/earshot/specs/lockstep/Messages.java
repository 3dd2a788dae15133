package dev.earshot.specs.lockstep;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox.Incoming;
import dev.earshot.specs.Outbox.Outgoing;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.engine.values.CompositeValues;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;

/** The messages sent in a round, and those that arrive. */
final class Messages {
    private final Protocol<?> protocol;
    private final List<Outgoing<Object>> sent = new ArrayList<>();
    /** The sent or altered messages of this round that may be mutable, each with a snapshot of its content. */
    private final Map<Object, List<Object>> loose = new IdentityHashMap<>();
    /** Created when the first message is altered. */
    private MessageTypes types;

    Messages(Protocol<?> protocol, int n) {
        this.protocol = protocol;
        for (int p = 0; p < n; p++) {
            sent.add(new Outgoing<>(n));
        }
    }

    /** Forgets the round before. */
    void clear() {
        if (!loose.isEmpty()) {
            loose.clear();
        }
    }

    /** The outbox of a process, cleared. */
    Outgoing<Object> emptied(int p) {
        sent.get(p).clear();
        return sent.get(p);
    }

    /** To be called when the process has sent. */
    void sentBy(int p) {
        int different = sent.get(p).isBroadcast() ? 1 : sent.size();
        for (int q = 0; q < different; q++) {
            Object message = sent.get(p).to(q);
            if (message != null) {
                keep(message);
            }
        }
    }

    private void keep(Object message) {
        // each receiver gets its own copy of what can be copied
        if (Content.changeable(message) != null
                && (!protocol.copies()
                        || CompositeValues.any(
                                message,
                                part -> !CompositeValues.isComposite(part) && Content.changeable(part) != null))) {
            loose.putIfAbsent(message, Snapshot.of(message, protocol.type()));
        }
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
            keep(one.message());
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

    /** Refuses code that mutated a message: other receivers share the object here, but would not over a network. */
    void refuseChange(int round, int p) {
        if (loose.isEmpty()) {
            return;
        }
        loose.forEach((message, held) -> {
            if (!Snapshot.of(message, protocol.type()).equals(held)) {
                throw new ProtocolException(protocol.name() + "." + protocol.roundName(round) + ".update of p" + p
                        + " changed a message of type " + message.getClass().getTypeName()
                        + ", which other processes may also receive; messages are immutable: change a copy");
            }
        });
    }
}
