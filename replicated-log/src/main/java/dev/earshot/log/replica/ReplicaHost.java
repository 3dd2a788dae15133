package dev.earshot.log.replica;

import dev.earshot.log.clock.MemberClocks;
import dev.earshot.log.data.LogBatch;
import dev.earshot.log.message.LogFrame;
import dev.earshot.log.message.LogMessage;
import dev.earshot.log.message.LogPacket;
import dev.earshot.log.ports.HostPorts;
import dev.earshot.log.ports.HostSettings;
import dev.earshot.log.ports.StateMachinePort;
import dev.earshot.log.repair.OutageNotices;
import dev.earshot.log.repair.RollbackGuard;
import dev.earshot.log.repair.ScrubSchedule;
import dev.earshot.log.repair.SyncTimes;
import dev.earshot.log.slot.SlotObserver;
import dev.earshot.log.slot.SlotProtocol;
import dev.earshot.log.store.LogStore;
import dev.earshot.log.store.WalEntry;
import dev.earshot.log.transit.InFlightMessages;
import dev.earshot.runtime.codec.OutOfBandValueCodecs;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One member of any number of logs. They share its heartbeats, frames and syncs, so an idle log costs nothing but
 * memory. One thread calls it: any inputs, and then {@link #step}.
 */
public final class ReplicaHost {
    /** How long a message that no answer waits for may wait for a frame to ride on, in nanoseconds. */
    private static final long LINGER = 4_000_000;

    private static final int FEW_LOGS = 10;
    private static final String DEAF = " is up, but does not hear this member or waits for its disk";
    private static final List<LogMessage> ABSENT = List.of(new LogMessage.Absent());

    final String name;
    final Map<String, String> founders;
    final HostSettings settings;
    final SlotProtocol protocol;
    final LogStore store;
    final HostPorts ports;
    final MemberClocks clocks;
    final SyncTimes syncs;
    final OutageNotices outages;
    final @Nullable SlotObserver observer;
    final OutOfBandValueCodecs<LogBatch> codecs;
    final LogBatch takeover;
    final boolean allowsLeases;
    final long disk;
    final long boot;

    final LogTail.Pool tails;
    final BatchPacer pacer = new BatchPacer();

    private final Map<String, Replica> replicas = new LinkedHashMap<>();
    private final Set<String> closed = new HashSet<>();
    private final Map<String, PeerLink> byName = new HashMap<>();
    private final List<PeerLink> contacts = new ArrayList<>();
    private final ArrayDeque<Replica> dirty = new ArrayDeque<>();
    private final List<Replica> awake = new ArrayList<>();
    private final List<Replica> waitingForDisk = new ArrayList<>();
    private final Consumer<Replica> scheduler = this::schedule;

    private final RollbackGuard guard;
    private final ScrubSchedule scrubs;
    /** About the heap that a restart needs for the slots after the snapshots of all logs. */
    long replayed;

    /** Whether this is its first start, or it has some log. Otherwise its folder may be a lost one. */
    boolean mayFound;

    private long now;
    private long nextTick;
    private boolean lingers;
    private long lingersUntil;
    private long appended;
    private long wanted;
    private long asked;
    private long synced;

    /**
     * A member without logs.
     *
     * @param founders the names and addresses with which a new log is founded, this member's included
     */
    public ReplicaHost(
            String name,
            SortedMap<String, String> founders,
            HostSettings settings,
            SlotProtocol protocol,
            LogStore store,
            HostPorts ports,
            @Nullable SlotObserver observer) {
        this.name = name;
        this.founders = new LinkedHashMap<>(founders);
        this.settings = settings;
        this.protocol = protocol;
        this.store = store;
        this.ports = ports;

        this.observer = observer;
        codecs = protocol.codecs();
        allowsLeases = protocol.allowsLeases();
        tails = new LogTail.Pool(settings.memory());
        takeover = LogBatch.takeover(name);
        disk = store.disk();
        mayFound = store.mayFound();
        guard = new RollbackGuard(store.upkeep(), this::reconnected);
        scrubs = new ScrubSchedule(store.upkeep(), ports);
        boot = ports.random() | 1;
        clocks = new MemberClocks(name, boot, ports::now, ports::millis, ports::inform, settings.timeout());
        now = ports.now();
        nextTick = now;
        syncs = new SyncTimes(name, settings.timeout(), ports::inform);
        outages = new OutageNotices(ports::inform, now);
        this.founders.forEach((founder, address) -> {
            if (!founder.equals(name)) {
                ports.locate(founder, address);
            }
        });
    }

    /**
     * Opens a log, and brings the application to the state that the store has.
     *
     * @throws IllegalStateException if this host has opened it before
     */
    public Replica open(String log, StateMachinePort application) {
        if (replicas.containsKey(log) || closed.contains(log)) {
            throw new IllegalStateException("the log " + log + " was opened before; a member opens each log once");
        }
        now = ports.now();
        Replica replica = new Replica(this, log, application);
        replicas.put(log, replica);
        replica.recover();
        if (!awaited().isEmpty()) {
            inform(log, replica.diagnosis());
        }
        return replica;
    }

    /** Closes a log, and keeps only its name, so that its state can be collected. */
    public void close(Replica replica) {
        replica.close();
        replicas.remove(replica.log);
        closed.add(replica.log);
    }

    /** The log of this name, if it was opened. */
    public @Nullable Replica replica(String log) {
        return replicas.get(log);
    }

    /** All logs that were opened. */
    public Collection<Replica> replicas() {
        return Collections.unmodifiableCollection(replicas.values());
    }

    /** Takes a frame of another member. */
    public void receive(String from, LogFrame frame) {
        if (from.equals(name) || !guard.admits(from, frame)) {
            return;
        }
        readClock();
        PeerLink contact = contact(from);
        boolean restarted = contact.boot != frame.boot() && contact.boot != 0;
        contact.urgent |= !frame.hears() && now - contact.heardAt > settings.timeout();
        contact.disk = frame.disk();
        contact.boot = frame.boot();
        contact.heardAt = now;
        contact.transit.received(true, now);
        boolean reachable = frame.hears() && !guard.isHeld();
        if (restarted || contact.reachable != reachable) {
            changed(contact, reachable);
        }
        if (guard.isHeld()) {
            return;
        }
        for (LogPacket packet : frame.packets()) {
            Replica replica = replicas.get(packet.log());
            if (replica == null && packet.messages().equals(ABSENT)) {
                contact.transit.absent(packet.log(), now);
                if (clocks.answered(from, packet.log(), frame.millis())) {
                    awake.forEach(scheduler);
                }
            } else if ((replica == null || !replica.receive(contact, packet))
                    && !packet.messages().equals(ABSENT)) {
                contact.refusals.add(new LogPacket(packet.log(), 0, -1, 0, 0, 0, ABSENT));
                contact.urgent = true;
            }
        }
    }

    /** A part of a frame has come, so its sender lives. */
    public void arriving(String from) {
        PeerLink contact = byName.get(from);
        if (contact != null) {
            readClock();
            contact.heardAt = now;
            contact.transit.received(false, now);
        }
    }

    /** A connection to the member is up, so it may be worth a heartbeat. */
    public void reconnected(String peer) {
        contact(peer).urgent = true;
    }

    private void changed(PeerLink contact, boolean reachable) {
        if (contact.reachable != reachable && contact.seats > 0 && !guard.isHeld()) {
            if (reachable) {
                outages.ended(contact, contact.name + " is reachable");
            } else {
                outages.began(contact, contact.name + (hears(contact) ? DEAF : " is unreachable"));
            }
        }
        contact.reachable = reachable;
        contact.transit.reset(now);
        contact.askedIn = PeerLink.NO_ROUND;
        contact.urgent |= reachable;
        replicas.values().forEach(replica -> replica.contactChanged(contact));
    }

    /** Does all that is due after the inputs since the last step, and sends at most one frame to each member. */
    public void step() {
        readClock();
        long durable = store.synced();
        if (durable > synced) {
            synced = durable;
            syncs.ended(asked > synced, now);
            waitingForDisk.forEach(this::schedule);
            waitingForDisk.removeIf(replica -> replica.ticket <= synced);
        }
        if (now - nextTick >= 0) {
            tick();
        }
        if (clocks.isRoundOver()) {
            replicas.values().forEach(replica -> replica.clock().update());
            clocks.nextRound();
        }
        pacer.release(now, scheduler);
        // a replica that is scheduled again by its own step waits for the next, so that a step always ends
        for (int left = dirty.size(); left > 0; left--) {
            Replica replica = dirty.removeFirst();
            replica.isDirty = false;
            replica.step();
        }
        flush();
        if (wanted > asked) {
            if (wanted > synced) {
                syncs.requested(now);
            }
            asked = wanted;
            store.sync();
        }
    }

    /** When the next step is needed, if no input comes before. */
    public long deadline() {
        if (!dirty.isEmpty()) {
            return now;
        }
        return pacer.deadline(now, lingers && lingersUntil - nextTick < 0 ? lingersUntil : nextTick);
    }

    /** A member that was paused has not listened, so it does not count that time as the silence of others. */
    private void readClock() {
        long before = now;
        now = ports.now();
        if (now - before > settings.timeout() / 2) {
            for (PeerLink contact : contacts) {
                contact.heardAt += contact.reachable ? now - before - settings.retry() : 0;
            }
        }
    }

    private void tick() {
        nextTick = now + settings.retry();
        pacer.tick();
        clocks.readOwn();
        scrubs.tick(now);
        outages.tick(now);
        if (guard.tick(now, () -> !replicas.isEmpty() && awaited().isEmpty())) {
            ports.inform("no longer waits: its copied folder is accepted");
        }
        for (PeerLink contact : contacts) {
            if (contact.reachable && !hears(contact)) {
                changed(contact, false);
            }
            contact.urgent |= !contact.sentSinceTick && (contact.seats > 0 || hears(contact));
            contact.sentSinceTick = false;
            contact.urgent |= contact.reachable && contact.transit.tick(now);
            contact.askedIn = PeerLink.NO_ROUND;
        }
        for (String log : store.overdue()) {
            Replica replica = replicas.get(log);
            if (replica != null) {
                replica.compact();
            }
        }
        for (int i = 0, count = awake.size(); i < count; i++) {
            Replica replica = awake.get(i);
            replica.isAwake = replica.tick();
        }
        awake.removeIf(replica -> !replica.isAwake);
        wanted = appended;
    }

    /** The members without whose word a copied folder takes no part. */
    Set<String> awaited() {
        Set<String> names = new TreeSet<>();
        if (guard.isHeld()) {
            replicas.values().forEach(replica -> names.addAll(guard.awaited(name, replica.voters())));
        }
        return names;
    }

    /** The members from which a frame has come within the timeout. */
    List<String> heard() {
        return contacts.stream()
                .filter(contact -> contact.boot != 0 && hears(contact))
                .map(contact -> contact.name)
                .toList();
    }

    private boolean hears(PeerLink contact) {
        return now - contact.heardAt <= settings.timeout();
    }

    private void flush() {
        boolean overdue = lingers && now - lingersUntil >= 0;
        boolean diskWorks = !guard.isHeld() && !syncs.isStalled(now);
        lingers = false;
        for (PeerLink contact : contacts) {
            askForClock(contact);
            if (!contact.urgent && !(overdue && !contact.pending.isEmpty())) {
                lingers |= !contact.pending.isEmpty();
                continue;
            }
            List<LogPacket> packets = new ArrayList<>(contact.refusals);
            for (ReplicaPeer peer : contact.pending) {
                packets.add(peer.owner.take(peer));
            }
            if (guard.isHeld()) {
                packets.clear();
            }
            contact.transit.follow(packets);
            contact.refusals.clear();
            contact.pending.clear();
            contact.urgent = false;
            contact.lingering = 0;
            contact.sentSinceTick = !packets.isEmpty();
            ports.send(
                    contact.name,
                    new LogFrame(
                            disk,
                            boot,
                            diskWorks && hears(contact),
                            packets,
                            ports.millis(),
                            guard.stamp(contact.name)));
        }
    }

    private void askForClock(PeerLink contact) {
        if (contact.askedIn != clocks.round() && contact.reachable && contact.boot != 0 && contact.seats > 0) {
            contact.askedIn = clocks.round();
            if (clocks.wantsEcho(contact.name)) {
                contact.refusals.add(new LogPacket(clocks.echo(), 0, -1, 0, 0, 0, List.of()));
                contact.urgent = true;
            }
        }
    }

    /** Stops all logs, and fails what waits. */
    public void stop(String why) {
        List.copyOf(replicas.values()).forEach(replica -> replica.stop(why));
    }

    /** Tells the operator of an ordinary event in a log, unless the host has so many logs that this would be a flood. */
    void inform(String log, String line) {
        inform(log, line, ports::inform);
    }

    /** The same through another channel. */
    void inform(String log, String line, Consumer<String> channel) {
        if (replicas.size() <= FEW_LOGS) {
            channel.accept("log " + log + ": " + line);
        }
    }

    long now() {
        return now;
    }

    long synced() {
        return synced;
    }

    PeerLink contact(String peer) {
        PeerLink contact = byName.get(peer);
        if (contact == null) {
            contact = new PeerLink(peer, new InFlightMessages(settings, boot, now), now);
            contact.reachable = !guard.isHeld();
            byName.put(peer, contact);
            contacts.add(contact);
        }
        return contact;
    }

    void posted(PeerLink contact, boolean mayWait) {
        contact.urgent |= !mayWait;
        if (mayWait && !lingers) {
            lingers = true;
            lingersUntil = now + Math.min(LINGER, settings.retry() / 4);
        }
    }

    /** Gives the replica a step, and ticks until it has nothing left to do. */
    void wake(Replica replica) {
        schedule(replica);
        if (!replica.isAwake) {
            replica.isAwake = true;
            awake.add(replica);
        }
    }

    void schedule(Replica replica) {
        if (!replica.isDirty) {
            replica.isDirty = true;
            dirty.add(replica);
        }
    }

    /** Appends an entry that becomes durable with the next sync, at the next tick at the latest. Returns its ticket. */
    long append(String log, WalEntry entry) {
        if (store.isDurable()) {
            appended = store.append(log, entry);
        }
        return appended;
    }

    /** Appends an entry to a durable store, syncs it in this step, and gives the replica a step when that is done. */
    long appendAndSync(Replica replica, WalEntry entry) {
        appended = store.append(replica.log, entry);
        wanted = appended;
        if (replica.ticket <= synced) {
            waitingForDisk.add(replica);
        }
        replica.ticket = appended;
        return appended;
    }
}
