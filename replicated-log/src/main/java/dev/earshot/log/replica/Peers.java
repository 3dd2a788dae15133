package dev.earshot.log.replica;

import dev.earshot.log.data.Batch;
import dev.earshot.log.data.Limits;
import dev.earshot.log.message.Message;
import dev.earshot.log.message.Packet;
import dev.earshot.log.transit.Transit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The other members of one log, and the messages for them. */
final class Peers {
    /** Decisions of this weight fill a frame well, and leave while they are still in the processor's cache. */
    private static final int FILLED = 1 << 17;

    private record Held(Peer to, Message message, long ticket, boolean mayWait) {}

    private final Host host;
    private final Function<List<Message>, Packet> header;
    private final List<Peer> all = new ArrayList<>();

    /** Messages that wait for the disk, in the order in which they were sent. */
    private final List<Held> held = new ArrayList<>();

    Peers(Host host, Function<List<Message>, Packet> header) {
        this.host = host;
        this.header = header;
    }

    List<Peer> all() {
        return all;
    }

    Peer get(String name) {
        for (Peer peer : all) {
            if (peer.name().equals(name)) {
                return peer;
            }
        }
        Peer peer = new Peer(host.contact(name), this, host.now());
        all.add(peer);
        return peer;
    }

    /** Makes those with these addresses the members. This member's own settings locate a founder until it moves. */
    void seat(Map<String, String> addresses) {
        addresses.forEach((name, address) -> {
            if (!name.equals(host.name)) {
                Peer peer = get(name);
                if (peer.address == null ? !host.founders.containsKey(name) : !peer.address.equals(address)) {
                    host.ports.locate(name, address);
                }
                peer.address = address;
            }
        });
        for (Peer peer : all) {
            setMember(peer, addresses.containsKey(peer.name()));
        }
    }

    static void setMember(Peer peer, boolean isMember) {
        peer.contact.seats += Boolean.compare(isMember, peer.isMember);
        peer.isMember = isMember;
    }

    void send(Peer to, Message message) {
        send(to, message, 0, false);
    }

    /** Sends once the ticket is durable. A message that may wait rides on the next one, or leaves soon. */
    void send(Peer to, Message message, long ticket, boolean mayWait) {
        if (ticket > host.synced()) {
            held.add(new Held(to, message, ticket, mayWait));
            return;
        }
        if (weight(message) >= Transit.LARGE && !to.contact.transit.admits(this, message, host.now())) {
            return;
        }
        if (to.outbox.isEmpty()) {
            to.contact.pending.add(to);
        }
        to.outbox.add(message);
        host.posted(to.contact, mayWait && to.eagerUntil - host.now() <= 0);
    }

    private long weight(Message message) {
        if (message instanceof Message.Said said) {
            return weight(said);
        } else if (message instanceof Message.Submit submit) {
            return submit.chunk().weight();
        } else if (message instanceof Message.Decided decided) {
            return decided.value().weight();
        } else if (message instanceof Message.Offer offer) {
            return offer.input().weight();
        }
        return message instanceof Message.Piece piece ? piece.bytes().length : 0;
    }

    private long weight(Message.Said said) {
        if (said.payload() instanceof Batch value) {
            return value.weight();
        } else if (said.payload() instanceof Boolean) {
            return 0;
        }
        List<Batch> values = new ArrayList<>();
        long bytes = host.codecs.writeMessage(said.round(), said.payload(), values).length;
        return bytes + values.stream().mapToLong(Batch::weight).sum();
    }

    /** Whether the link to a member is busy with something large, so that a missing answer says nothing. */
    boolean isAnySlow() {
        return all.stream().anyMatch(peer -> peer.contact.transit.isSlow(host.now()));
    }

    /** Sends to all members that are reachable. */
    void broadcast(Message message) {
        for (Peer peer : all) {
            if (peer.isMember && peer.contact.reachable) {
                send(peer, message);
            }
        }
    }

    /** Replaces the proposal of a slot, and what follows it, by the decision, if it has not left yet. */
    void overtake(Peer to, long slot, Batch value) {
        List<Message> outbox = to.outbox;
        // behind it are at most the proposals and decisions of one window
        for (int i = Math.max(0, outbox.size() - 3 * Limits.WINDOW); i < outbox.size(); i++) {
            if (outbox.get(i) instanceof Message.Said said
                    && said.slot() == slot
                    && host.protocol.isFirstProposal(said.round())) {
                outbox.set(i, new Message.Decided(slot, value));
                to.contact.lingering += value.weight();
                to.contact.urgent |= to.contact.lingering >= FILLED;
                outbox.subList(i, outbox.size())
                        .removeIf(it -> it instanceof Message.Said later && later.slot() == slot);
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
    Packet take(Peer peer) {
        List<Message> messages = peer.outbox;
        peer.outbox = new ArrayList<>();
        return header.apply(messages);
    }
}
