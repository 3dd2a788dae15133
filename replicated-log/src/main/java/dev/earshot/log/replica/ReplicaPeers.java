package dev.earshot.log.replica;

import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.message.LogMessage;
import dev.earshot.log.message.LogPacket;
import dev.earshot.log.transit.InFlightMessages;
import dev.earshot.specs.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The other members of one log, and the messages for them. */
final class ReplicaPeers {
    /** Decisions of this weight fill a frame well, and leave while they are still in the processor's cache. */
    private static final int FILLED = 1 << 17;

    private record Held(ReplicaPeer to, LogMessage message, long ticket, boolean mayWait) {}

    private final ReplicaHost host;
    private final Function<List<LogMessage>, LogPacket> header;
    private final List<ReplicaPeer> all = new ArrayList<>();

    /** Messages that wait for the disk, in the order in which they were sent. */
    private final List<Held> held = new ArrayList<>();

    ReplicaPeers(ReplicaHost host, Function<List<LogMessage>, LogPacket> header) {
        this.host = host;
        this.header = header;
    }

    List<ReplicaPeer> all() {
        return all;
    }

    ReplicaPeer get(String name) {
        for (ReplicaPeer peer : all) {
            if (peer.name().equals(name)) {
                return peer;
            }
        }
        ReplicaPeer peer = new ReplicaPeer(host.contact(name), this, host.now());
        all.add(peer);
        return peer;
    }

    /** Makes those with these addresses the members. This member's own settings locate a founder until it moves. */
    void seat(Map<String, String> addresses) {
        addresses.forEach((name, address) -> {
            if (!name.equals(host.name)) {
                ReplicaPeer peer = get(name);
                if (peer.address == null ? !host.founders.containsKey(name) : !peer.address.equals(address)) {
                    host.ports.locate(name, address);
                }
                peer.address = address;
            }
        });
        for (ReplicaPeer peer : all) {
            setMember(peer, addresses.containsKey(peer.name()));
        }
    }

    static void setMember(ReplicaPeer peer, boolean isMember) {
        peer.contact.seats += Boolean.compare(isMember, peer.isMember);
        peer.isMember = isMember;
    }

    void send(ReplicaPeer to, LogMessage message) {
        send(to, message, 0, false);
    }

    /** Sends once the ticket is durable. A message that may wait rides on the next one, or leaves soon. */
    void send(ReplicaPeer to, LogMessage message, long ticket, boolean mayWait) {
        if (ticket > host.synced()) {
            held.add(new Held(to, message, ticket, mayWait));
            return;
        }
        if (weight(message) >= InFlightMessages.LARGE && !to.contact.transit.admits(this, message, host.now())) {
            return;
        }
        if (to.outbox.isEmpty()) {
            to.contact.pending.add(to);
        }
        to.outbox.add(message);
        host.posted(to.contact, mayWait && to.eagerUntil - host.now() <= 0);
    }

    private long weight(LogMessage message) {
        if (message instanceof LogMessage.RoundMessage said) {
            return weight(said);
        } else if (message instanceof LogMessage.Submit submit) {
            return submit.chunk().weight();
        } else if (message instanceof LogMessage.Decided decided) {
            return decided.value().weight();
        } else if (message instanceof LogMessage.Offer offer) {
            return offer.input().weight();
        }
        return message instanceof LogMessage.Piece piece ? piece.bytes().length : 0;
    }

    /** @throws ProtocolException if no peer could read the message */
    long weight(LogMessage.RoundMessage said) {
        if (said.payload() instanceof LogBatch value) {
            return value.weight();
        } else if (said.payload() instanceof Boolean) {
            return 0;
        }
        List<LogBatch> values = new ArrayList<>();
        long bytes = host.codecs.writeMessage(said.round(), said.payload(), values).length;
        long weight = bytes + values.stream().mapToLong(LogBatch::weight).sum();
        if (bytes > LogLimits.PAYLOAD || weight > LogLimits.MESSAGE) {
            throw new ProtocolException(
                    "a message has " + bytes + " bytes, and " + weight + " with its values; the limits are "
                            + LogLimits.PAYLOAD + " and " + LogLimits.MESSAGE + ", so let the round send less");
        }
        return weight;
    }

    /** Whether the link to a member is busy with something large, so that a missing answer says nothing. */
    boolean isAnySlow() {
        return all.stream().anyMatch(peer -> peer.contact.transit.isSlow(host.now()));
    }

    /** Sends to all members that are reachable. */
    void broadcast(LogMessage message) {
        for (ReplicaPeer peer : all) {
            if (peer.isMember && peer.contact.reachable) {
                send(peer, message);
            }
        }
    }

    /** Replaces the proposal of a slot, and what follows it, by the decision, if it has not left yet. */
    void overtake(ReplicaPeer to, long slot, LogBatch value) {
        List<LogMessage> outbox = to.outbox;
        // behind it are at most the proposals and decisions of one window
        for (int i = Math.max(0, outbox.size() - 3 * LogLimits.WINDOW); i < outbox.size(); i++) {
            if (outbox.get(i) instanceof LogMessage.RoundMessage said
                    && said.slot() == slot
                    && host.protocol.isFirstProposal(said.round())) {
                outbox.set(i, new LogMessage.Decided(slot, value));
                to.contact.lingering += value.weight();
                to.contact.urgent |= to.contact.lingering >= FILLED;
                outbox.subList(i, outbox.size())
                        .removeIf(it -> it instanceof LogMessage.RoundMessage later && later.slot() == slot);
                return;
            }
        }
    }

    /** Sends what has become durable. */
    void release() {
        int kept = 0;
        for (int i = 0; i < held.size(); i++) {
            Held each = held.get(i);
            if (each.ticket() <= host.synced()) {
                send(each.to(), each.message(), 0, each.mayWait());
            } else {
                held.set(kept++, each);
            }
        }
        held.subList(kept, held.size()).clear();
    }

    /** Takes the messages for a peer, under the log's present position. */
    LogPacket take(ReplicaPeer peer) {
        List<LogMessage> messages = peer.outbox;
        peer.outbox = new ArrayList<>();
        return header.apply(messages);
    }
}
