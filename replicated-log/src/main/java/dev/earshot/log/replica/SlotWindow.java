package dev.earshot.log.replica;

import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.message.LogMessage;
import dev.earshot.log.slot.InvariantException;
import dev.earshot.log.slot.SlotInstance;
import dev.earshot.log.store.WalEntry;
import dev.earshot.specs.ProcessHost;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The slots that are not applied yet. The first {@link LogLimits#WINDOW} have a known configuration and can run; messages
 * for as many more are kept until they can.
 */
final class SlotWindow {
    private static final int KEPT = 2 * LogLimits.WINDOW;
    private static final int MOST_EARLY = 4 * LogLimits.MEMBERS;
    private static final int LONGEST_BACKOFF = 3;

    /** Behind this many slots in flight, a small batch may wait to fill. */
    private static final int UNPACED = 2;

    private record Early(ReplicaPeer from, long disk, LogMessage.OfSlot message) {}

    private final class Open implements SlotInstance.Effects {
        final long number;
        final List<Early> early = new ArrayList<>();

        @Nullable
        SlotInstance process;

        /** What another member says was decided. */
        @Nullable
        LogBatch learned;

        boolean isDriven;
        int timeouts;
        long dueAt;
        long drivenAt;

        /** The round that this member drives, and since when it is the others that it waits for. */
        int round;

        long askedAt;

        /** Of this member's proposal. */
        long weight;

        Open(long number) {
            this.number = number;
        }

        @Override
        public void send(int to, LogMessage message, long ticket, boolean mayWait) {
            ReplicaPeer peer =
                    peers.get(state.membership.at(number).voters().get(to).name());
            if (peer.contact.reachable) {
                peers.send(peer, message, ticket, mayWait || (peer.helpedIn < lastHelped && isFirstProposal(message)));
            }
        }

        @Override
        public long store(ProcessHost<?> from) {
            if (!host.store.isDurable()) {
                return 0;
            }
            List<LogBatch> values = new ArrayList<>(2);
            byte[] fields = host.codecs.writeState(host.protocol.state(from), values);
            return host.appendAndSync(replica, new WalEntry.Voted(number, from.round(), fields, values));
        }

        @Override
        public void requireSendable(LogMessage.RoundMessage message) {
            peers.weight(message);
        }

        @Override
        public void failed(String why) {
            replica.notice("this member takes no further part in slot " + number + ": " + why);
        }

        boolean isDecided() {
            return learned != null || (process != null && process.decision() != null);
        }
    }

    private final ReplicaHost host;
    private final Replica replica;
    private final ReplicatedState state;
    private final ReplicaPeers peers;
    private final LeaseGrant promise;
    private final @Nullable Open[] ring = new Open[KEPT];
    /** The last applied slots and the hashes of their values, to compare with decisions that come late. */
    private final long[] appliedSlots = new long[KEPT];

    private final int[] appliedHashes = new int[KEPT];

    /** The states from before a restart, until their slots run again. */
    private final Map<Long, WalEntry.Voted> recovered = new HashMap<>();

    /** This member has taken part in no later slot. */
    private long touched;

    /** Before a restart, this member may have proposed in the slots up to here without a record of it. */
    private long forgottenThrough;

    /** A restart would treat the slots up to here as forgotten, so a proposal for them need not wait for the disk. */
    private long forgettableThrough;

    /**
     * The last slot that others' messages have decided here. Those who helped in it get proposals at once. For the others
     * a proposal may wait, and is most often replaced by the decision, which costs them no vote and no sync.
     */
    private long lastHelped;

    /** How long a round may go unanswered before its phase is left. It doubles with each such phase, and follows the answers. */
    private long grace;

    SlotWindow(ReplicaHost host, Replica replica, ReplicatedState state, ReplicaPeers peers, LeaseGrant promise) {
        this.host = host;
        this.replica = replica;
        this.state = state;
        this.peers = peers;
        this.promise = promise;
    }

    /** Takes the last stored state of each slot that is not applied. */
    void recover(Collection<WalEntry.Voted> states) {
        for (WalEntry.Voted voted : states) {
            if (voted.slot() > state.slot) {
                recovered.put(voted.slot(), voted);
                touched = Math.max(touched, voted.slot());
            }
        }
        forgottenThrough = touched() + LogLimits.WINDOW;
    }

    long touched() {
        return Math.max(touched, state.slot);
    }

    /** Whether this member takes part in the first slot. */
    boolean isHeadRunning() {
        Open head = find(state.slot + 1);
        return head != null && head.process != null && head.process.isRunning();
    }

    private @Nullable Open find(long number) {
        Open open = ring[(int) (number % KEPT)];
        return open != null && open.number == number ? open : null;
    }

    private Open at(long number) {
        Open open = find(number);
        if (open == null) {
            open = new Open(number);
            ring[(int) (number % KEPT)] = open;
        }
        return open;
    }

    private boolean isKept(long number) {
        return number > state.slot && number <= state.slot + KEPT;
    }

    private boolean canRun(long number) {
        return number <= state.slot + LogLimits.WINDOW;
    }

    void learn(long number, LogBatch value) {
        if (isKept(number)) {
            Open open = at(number);
            requireSame(number, open.learned, value);
            requireSame(number, open.process == null ? null : open.process.decision(), value);
            open.learned = value;
        } else if (number > 0 && appliedSlots[(int) (number % KEPT)] == number) {
            InvariantException.check(
                    appliedHashes[(int) (number % KEPT)] == value.hashCode(),
                    number,
                    "another member has decided a value other than the one applied here");
        }
    }

    private static void requireSame(long number, @Nullable LogBatch known, LogBatch value) {
        if (known != null && !known.equals(value)) {
            throw new InvariantException(number, "both " + known + " and " + value + " are decided");
        }
    }

    void receive(ReplicaPeer from, long disk, LogMessage.OfSlot message) {
        if (!isKept(message.slot()) || !promise.allows(from.name())) {
            return;
        }
        Open open = at(message.slot());
        if (open.learned != null) {
            if (message instanceof LogMessage.Wake) {
                peers.send(from, new LogMessage.Decided(open.number, open.learned));
            }
            return;
        }
        if (!canRun(open.number)) {
            keep(open, new Early(from, disk, message));
            return;
        }
        Membership.ConfigPeriod era = state.membership.at(open.number);
        int sender = era.process(from.name(), disk);
        if (sender < 0 || era.process(host.name, host.disk) < 0) {
            return;
        }
        SlotInstance process = resumed(open);
        if (process == null && !beginsSlot(message)) {
            keep(open, new Early(from, disk, message));
            return;
        }
        if (process == null) {
            process = begin(open);
            process.join(message instanceof LogMessage.Offer offer ? offer.input() : host.takeover);
        }
        boolean helps = process.decision() == null;
        process.receive(sender, message);
        if (helps) {
            from.helpedIn = Math.max(from.helpedIn, open.number);
            lastHelped = process.decision() == null ? lastHelped : Math.max(lastHelped, open.number);
        }
        if (message instanceof LogMessage.Wake) {
            // another member drives the slot, and gets the time to finish
            open.dueAt = host.now()
                    + host.settings.timeout() / 2
                    + Math.floorMod(host.ports.random(), host.settings.timeout() / 2);
        }
        deliverEarly(open);
    }

    private boolean beginsSlot(LogMessage.OfSlot message) {
        return message instanceof LogMessage.RoundMessage
                ? !host.protocol.needsOffers()
                : !(message instanceof LogMessage.Silence);
    }

    private boolean isFirstProposal(LogMessage message) {
        return message instanceof LogMessage.RoundMessage said && host.protocol.isFirstProposal(said.round());
    }

    private static void keep(Open open, Early early) {
        if (open.early.size() < MOST_EARLY) {
            open.early.add(early);
        }
    }

    private void deliverEarly(Open open) {
        if (!open.early.isEmpty()) {
            List<Early> early = List.copyOf(open.early);
            open.early.clear();
            early.forEach(each -> receive(each.from(), each.disk(), each.message()));
        }
    }

    /** The process of a slot that can run, if it has begun, in this start of the member or an earlier one. */
    private @Nullable SlotInstance resumed(Open open) {
        WalEntry.Voted voted = recovered.isEmpty() ? null : recovered.remove(open.number);
        if (voted != null) {
            begin(open).resume(voted.round(), host.codecs.readState(voted.state(), voted.values()), host.takeover);
        }
        return open.process;
    }

    private SlotInstance begin(Open open) {
        InvariantException.check(isKept(open.number) && canRun(open.number), open.number, "it runs outside the window");
        InvariantException.check(
                open.process == null && (recovered.isEmpty() || !recovered.containsKey(open.number)),
                open.number,
                "a vote is forgotten");
        Membership.ConfigPeriod era = state.membership.at(open.number);
        SlotInstance.Place place = new SlotInstance.Place(
                replica.log, open.number, era.voters().size(), era.process(host.name, host.disk));
        SlotInstance process = new SlotInstance(host.protocol.at(state.level), place, open, host.observer);
        open.process = process;
        touched = Math.max(touched, open.number);
        return process;
    }

    /** The value of the first slot, once this member may act on it. */
    @Nullable
    LogBatch decided() {
        Open head = find(state.slot + 1);
        if (head == null) {
            return null;
        }
        SlotInstance process = head.process;
        LogBatch own = process == null || process.ticket() > host.synced() ? null : process.decision();
        LogBatch value = own == null ? head.learned : own;
        if (own != null) {
            forgettableThrough = head.number + LogLimits.WINDOW;
        }
        if (value != null && host.observer != null) {
            host.observer.committed(replica.log, head.number, value, own != null);
        }
        if (value != null) {
            requireSame(head.number, head.learned, value);
            appliedSlots[(int) (head.number % KEPT)] = head.number;
            appliedHashes[(int) (head.number % KEPT)] = value.hashCode();
        }
        return value;
    }

    /** One more slot was applied, so one more can run. */
    void advanced() {
        Open applied = find(state.slot);
        host.pacer.decided(applied == null ? 0 : applied.weight);
        if (applied != null && applied.isDriven) {
            grace -= grace / 16;
            expect(host.now() - applied.drivenAt);
        }
        ring[(int) (state.slot % KEPT)] = null;
        if (!recovered.isEmpty()) {
            recovered.remove(state.slot);
        }
        Open last = find(state.slot + LogLimits.WINDOW);
        if (last != null) {
            deliverEarly(last);
        }
    }

    /** A snapshot replaced the state. */
    void jumped() {
        recovered.keySet().removeIf(number -> number <= state.slot);
        for (int i = 0; i < KEPT; i++) {
            Open open = ring[i];
            ring[i] = open != null && open.number > state.slot ? open : null;
        }
    }

    /**
     * Drives all slots that can run: proposes in its own while there are proposals, and takes over the others.
     *
     * @param through the slots up to here have to be decided, with proposals or without
     */
    void drive(ProposalQueue proposals, long through) {
        long last = Math.max(through, touched);
        for (long number = state.slot + 1; canRun(number) && (number <= last || !proposals.isEmpty()); number++) {
            int self = state.membership.at(number).process(host.name, host.disk);
            if (number > last && proposals.waits(replica, number > state.slot + UNPACED)) {
                return;
            }
            if (self >= 0) {
                drive(at(number), self == 0 && number > forgottenThrough, proposals);
            }
        }
    }

    private void drive(Open open, boolean mayPropose, ProposalQueue proposals) {
        SlotInstance process = resumed(open);
        if (open.isDecided()) {
            return;
        }
        if (process == null
                || !open.isDriven
                || process.lastRound() != open.round
                || process.ticket() > host.synced()) {
            open.askedAt = host.now();
            open.round = process == null ? 0 : process.lastRound();
        }
        if (process == null && mayPropose) {
            LogBatch value = proposals.take(open.number);
            open.weight = value.weight();
            host.pacer.proposed(open.weight);
            process = begin(open);
            process.propose(value, host.takeover, open.number <= forgettableThrough);
        } else if (process == null) {
            process = begin(open);
            process.join(host.takeover);
            process.takeOver();
        } else if (!open.isDriven) {
            process.takeOver();
        } else if (host.now() - open.dueAt >= 0) {
            timedOut(open, process);
        } else {
            return;
        }
        open.askedAt = process.lastRound() == open.round ? open.askedAt : host.now();
        open.round = process.lastRound();
        open.drivenAt = open.isDriven ? open.drivenAt : host.now();
        open.isDriven = true;
        // a repeat must not add to the load of a link or disk that is still busy with the first copy
        long transit = host.settings.timeout() / LogLimits.COMMAND * open.weight;
        open.dueAt = host.now() + transit + (host.settings.retry() << Math.min(open.timeouts, LONGEST_BACKOFF));
        if (open.isDecided()) {
            host.schedule(replica);
        }
    }

    private void timedOut(Open open, SlotInstance process) {
        // a new phase would send the value again, so a slow link gets up to half the patience
        boolean waits = peers.isAnySlow() && host.now() - open.drivenAt < host.settings.patience() / 2;
        open.timeouts = waits ? 1 : open.timeouts + 1;
        long waited = host.now() - open.askedAt;
        // another member's answer may wait for two syncs, and its disk is likely to be as slow as this one
        boolean givesUp = open.timeouts >= LONGEST_BACKOFF
                && waited > Math.max(grace, 3 * host.settings.timeout() / 4 + 3 * host.syncs.latest());
        if (givesUp) {
            expect(waited);
        }
        // the longer the slot has failed, the longer a round waits for more than a majority
        process.timedOut(waited >= (open.askedAt - open.drivenAt) / (2L * host.protocol.rounds()), givesUp);
    }

    private void expect(long nanos) {
        grace = Math.min(Math.max(grace, 2 * nanos), host.settings.longestAnswer());
    }
}
