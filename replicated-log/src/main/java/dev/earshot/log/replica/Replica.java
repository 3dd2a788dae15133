package dev.earshot.log.replica;

import dev.earshot.log.clock.LogClock;
import dev.earshot.log.data.ChunkAnswers;
import dev.earshot.log.data.ConfiguredMember;
import dev.earshot.log.data.LogBatch;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.message.LogMessage;
import dev.earshot.log.message.LogPacket;
import dev.earshot.log.ports.ReadCallback;
import dev.earshot.log.ports.ReplicaStatus;
import dev.earshot.log.ports.StateMachinePort;
import dev.earshot.log.repair.LogLineage;
import dev.earshot.log.repair.OutageDiagnosis;
import dev.earshot.log.session.RequestFailure;
import dev.earshot.log.session.SessionRequest;
import dev.earshot.log.slot.InvariantException;
import dev.earshot.log.store.LogStore;
import dev.earshot.log.store.WalEntry;
import dev.earshot.runtime.core.RefusedException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** One log at one member. It hands each message to the part that it concerns, and applies what is decided. */
public final class Replica {
    final String log;

    /** The host's marks: whether a step is due, whether it gets ticks, and the last ticket that it waits for. */
    boolean isDirty;

    boolean isAwake;
    long ticket;

    private final ReplicaHost host;
    private final ReplicatedState state;
    private final ReplicaPeers peers;
    private final LeaseGrant promise;
    private final SlotWindow window;
    private final LeaderElection election;
    private final LogClock clock;
    private final ProposalQueue proposals;
    private final ProgressTracker progress;
    private final RequestRouter requests;
    private final LinearizableReads reads;
    private final LogTail tail;
    private final Snapshotter snapshots;
    private final CatchUpSender donor;
    private final CatchUpFetcher catchUp;
    private final DivergenceDetector digests;
    private @Nullable LogBootstrap founding;
    private @Nullable String stopped;

    private boolean hasWarned;

    /** What the store had at the start, until it is replayed. */
    private List<WalEntry> entries = List.of();

    Replica(ReplicaHost host, String log, StateMachinePort application) {
        this.host = host;
        this.log = log;
        state = new ReplicatedState(host.protocol, application, host.settings.memory());
        peers = new ReplicaPeers(host, this::packet);
        promise = new LeaseGrant(host, state);
        window = new SlotWindow(host, this, state, peers, promise);
        election = new LeaderElection(host, state, peers);
        clock = new LogClock(
                host.clocks,
                () -> state.isBlank() ? List.of() : state.membership.head().voters());
        tail = new LogTail(host.tails);
        proposals = new ProposalQueue(host, state, clock, new ChangeVetter(host, state, peers, election, tail));
        progress = new ProgressTracker(host, log, state, peers, election, proposals);
        requests = new RequestRouter(host, state, peers, election, proposals);
        reads = new LinearizableReads(host, state, peers, window);
        snapshots = new Snapshotter(host, this, state);
        donor = new CatchUpSender(host, peers, tail, snapshots);
        catchUp = new CatchUpFetcher(host, this, state, peers, snapshots);
        digests = new DivergenceDetector(host, this, state, peers);
    }

    /** Appends a command, or changes the membership. */
    public void submit(SessionRequest request) {
        if (stopped != null) {
            request.failed(RequestFailure.STOPPED, stopped);
            return;
        }
        requests.submit(request);
        host.wake(this);
    }

    /** Passes on a chunk of a client's session. That session's answers go to the consumer, once they are applied here. */
    public void relay(RequestChunk chunk, Consumer<ChunkAnswers> to) {
        if (stopped == null) {
            requests.relay(chunk, to);
            host.wake(this);
        }
    }

    /** The client of this session is gone. */
    public void forget(long session) {
        requests.forget(session);
    }

    /** Calls back when the state has all commands that were answered anywhere before this call. */
    public void read(boolean byLease, ReadCallback reading) {
        if (stopped != null) {
            reading.failed(RequestFailure.STOPPED, stopped);
        } else if (host.protocol.at(state.level).decidesByMajority()) {
            reads.read(byLease && host.allowsLeases, reading);
            host.wake(this);
        } else {
            submit(new ReadBarrier(this, reading));
        }
    }

    /** The time in the log, as this member would go on with it. */
    public LogClock clock() {
        return clock;
    }

    /** 2 from the first batch after all members were heard, and 1 before. Any thread may ask. */
    public int level() {
        return state.level;
    }

    /** The name of the log. */
    public String name() {
        return log;
    }

    /** The index of the last applied command. */
    public long applied() {
        return state.index;
    }

    /** Why it has stopped, if it has. */
    public @Nullable String stopped() {
        return stopped;
    }

    /** The leader, unless it is missed or has no quorum. */
    public @Nullable ConfiguredMember leader() {
        if (state.isBlank() || stopped != null) {
            return null;
        }
        ConfiguredMember leader = state.membership.latest().voters().get(0);
        return election.isAble(leader) ? leader : null;
    }

    /** Whether it has a leader, and has heard enough clocks to give a batch its time. */
    public boolean isReady() {
        return leader() != null && clock.isKnown();
    }

    /** How it stands. */
    public ReplicaStatus position() {
        ConfiguredMember leader = leader();
        return new ReplicaStatus(
                leader == null ? null : leader.name(),
                Math.max(state.slot, 0),
                progress.highestIndex(),
                state.index,
                Math.max(snapshots.slot, 0),
                state.isBlank() ? 0 : state.membership.latest().config().epoch(),
                progress.members(stopped == null),
                stopped);
    }

    /** Why the log does not serve here, and what to do; empty if it does. */
    public String diagnosis() {
        if (!host.awaited().isEmpty()) {
            return OutageDiagnosis.ofCopy(
                    host.name,
                    host.awaited(),
                    Objects.requireNonNull(host.store.upkeep()).confirmationRequest());
        }
        if (snapshots.lost >= 0) {
            return OutageDiagnosis.ofLostSnapshot(host.name, snapshots.lost);
        }
        return founding != null
                ? OutageDiagnosis.ofBlank(host.name, founding.unheard(), catchUp.source() != null, host.mayFound)
                : OutageDiagnosis.of(host.name, position(), host.heard());
    }

    /** A line for the operator if this member's disk is slow; otherwise empty. */
    public String diskWarning() {
        return host.syncs.warning(host.ports.now());
    }

    /** The milliseconds of a round trip to each other member that is reachable and has been measured. */
    public SortedMap<String, Long> roundTrips() {
        SortedMap<String, Long> trips = new TreeMap<>();
        for (ReplicaPeer peer : peers.all()) {
            if (peer.isMember && peer.isUp()) {
                host.clocks.roundTrips().to(peer.name()).ifPresent(millis -> trips.put(peer.name(), millis));
            }
        }
        return trips;
    }

    /**
     * Opens a snapshot of this slot or a later one; null while that is being written.
     *
     * @throws RefusedException if none can be written
     */
    public LogStore.@Nullable Snapshot snapshot(long least) {
        List<LogStore.@Nullable Snapshot> opened = new ArrayList<>();
        guarded(() -> opened.add(snapshots.open(least)));
        if (opened.isEmpty() || (opened.get(0) == null && snapshots.hasFailed())) {
            throw new RefusedException(host.name + " cannot write a snapshot; its output says why");
        }
        return opened.get(0);
    }

    /** Has the snapshot replaced, because it could not be read. */
    public void snapshotUnreadable() {
        snapshots.unreadable();
    }

    Collection<String> voters() {
        return state.isBlank()
                ? host.founders.keySet()
                : state.membership.latest().voters().stream()
                        .map(ConfiguredMember::name)
                        .toList();
    }

    /** Stops taking part. This host cannot open the log again. */
    public void close() {
        stop("the log " + log + " is closed");
    }

    void stop(String why) {
        if (stopped != null) {
            return;
        }
        stopped = why;
        host.outages.forget(this);
        host.outages.forget(progress);
        peers.broadcast(new LogMessage.Absent());
        peers.all().forEach(peer -> ReplicaPeers.setMember(peer, false));
        host.schedule(this);
        tail.reset(state.slot);
        donor.stop();
        catchUp.discard();
        requests.stop(why);
        reads.fail(RequestFailure.STOPPED, why);
    }

    void notice(String line) {
        host.ports.notice("log " + log + ": " + line);
    }

    /** Runs something that may stop this replica, unless it has stopped. */
    void guarded(Runnable action) {
        if (stopped == null) {
            try {
                action.run();
                host.wake(this);
            } catch (ReplicaHaltException | InvariantException halt) {
                halt(halt);
            }
        }
    }

    private void halt(RuntimeException halt) {
        notice("stopped: " + halt.getMessage());
        stop("the log " + log + " has stopped: " + halt.getMessage());
    }

    /** Rebuilds the state from the snapshot and the entries. A replica that fails to do so never takes part. */
    void recover() {
        try {
            entries = host.store.recover(log);
            guarded(() -> {
                snapshots.recover(entries);
                if (snapshots.lost < 0) {
                    replay();
                } else {
                    contactFounders();
                }
            });
        } catch (RuntimeException | Error e) {
            stop("the log " + log + " could not be recovered: " + e.getMessage());
            throw e;
        }
    }

    private void replay() {
        tail.reset(Math.max(state.slot, 0));
        clock.restored(state.time);
        Map<Long, WalEntry.Voted> states = new HashMap<>();
        for (WalEntry entry : entries) {
            if (entry instanceof WalEntry.Founded founded && state.isBlank()) {
                state.found(founded.lineage(), founded.config());
                donor.genesis = founded.config();
            } else if (entry instanceof WalEntry.Voted voted) {
                states.put(voted.slot(), voted);
            } else if (entry instanceof WalEntry.Chosen chosen && !state.isBlank() && chosen.slot() == state.slot + 1) {
                states.remove(chosen.slot());
                apply(chosen.value());
            }
        }
        entries = List.of();
        if (state.isBlank()) {
            founding = new LogBootstrap(host, log, peers);
            host.inform(
                    log,
                    host.mayFound
                            ? "has no state here; it is fetched if another member has it, and otherwise bootstrapped once all of "
                                    + host.founders.keySet() + " are up"
                            : OutageDiagnosis.ofEmptyFolder(host.name),
                    line -> host.outages.began(this, line));
            contactFounders();
        } else {
            window.recover(states.values());
            promise.restarted();
            progress.reseat();
        }
    }

    private void contactFounders() {
        host.founders.keySet().stream()
                .filter(name -> !name.equals(host.name))
                .forEach(name -> ReplicaPeers.setMember(peers.get(name), true));
    }

    private void found(WalEntry.Founded founded) {
        endFounding();
        promise.founded(host.append(log, founded));
        state.found(founded.lineage(), founded.config());
        donor.genesis = founded.config();
        progress.reseat();
    }

    private void endFounding() {
        founding = null;
        host.mayFound = true;
        host.outages.forget(this);
    }

    /** Goes on from the snapshot that has been fetched. */
    void restore() {
        if (snapshots.lost >= 0 && snapshots.restore()) {
            snapshots.lost = -1;
            notice("has repaired its snapshot from another member, and kept its votes");
            replay();
        } else if (snapshots.restore()) {
            endFounding();
            tail.reset(state.slot);
            window.jumped();
            clock.restored(state.time);
            progress.reseat();
            requests.repeat();
        }
    }

    /** The store wants to delete segments that this log still needs. */
    void compact() {
        guarded(snapshots::take);
    }

    private LogPacket packet(List<LogMessage> messages) {
        return new LogPacket(log, state.lineage, state.slot, state.index, window.touched(), progress.floor, messages);
    }

    /** The member has restarted, or has become reachable or unreachable. */
    void contactChanged(PeerLink contact) {
        for (ReplicaPeer peer : peers.all()) {
            if (peer.contact == contact && stopped == null) {
                if (contact.reachable) {
                    peer.commit = ReplicaPeer.UNKNOWN;
                    peer.absent = false;
                    peer.quorate = true;
                    digests.forget(contact.name);
                }
                if (founding != null) {
                    founding.forget(contact.name);
                }
                host.wake(this);
            }
        }
    }

    /** Takes a packet, unless this replica has stopped or the packet is of another founding. */
    boolean receive(PeerLink contact, LogPacket packet) {
        if (stopped != null) {
            return false;
        }
        ReplicaPeer from = peers.get(contact.name);
        host.wake(this);
        if (packet.lineage() != 0 && state.lineage != 0 && packet.lineage() != state.lineage) {
            meetStranger(from, packet);
            progress.absent(from);
            return false;
        }
        progress.heard(from, packet);
        if (founding != null && packet.lineage() != 0) {
            founding.forget(contact.name);
        }
        try {
            for (LogMessage message : packet.messages()) {
                if (message instanceof LogMessage.Absent) {
                    progress.absent(from);
                } else if (state.isBlank()) {
                    receiveBlank(from, packet, message);
                } else if (packet.lineage() == 0) {
                    receiveFromBlank(from, message);
                } else {
                    receive(from, packet, message);
                }
            }
        } catch (ReplicaHaltException | InvariantException halt) {
            halt(halt);
        }
        return true;
    }

    private void meetStranger(ReplicaPeer from, LogPacket packet) {
        long lineage = packet.lineage();
        if (LogLineage.replaces(lineage, state.lineage)) {
            halt(
                    new ReplicaHaltException(
                            from.name()
                                    + " is in a new group, which was restored or recovered from this one; this folder cannot join it, and may have writes that it lacks; rename the folder, keep it, and start again"));
        } else if (LogLineage.replaces(state.lineage, lineage)) {
            warn(from.name() + " is refused, because it has a folder of the group that this one replaces");
            progress.tell(from);
        } else if (LogLineage.areRivals(lineage, state.lineage) && isMostlyJoining()) {
            halt(
                    new ReplicaHaltException(
                            from.name() + " is in another group that was restored or recovered from the same log;"
                                    + " stop all members, keep all folders, rename those of the group that you discard, and start again"));
        } else {
            if (LogLineage.areRivals(lineage, state.lineage)
                    && packet.messages().stream()
                            .anyMatch(it -> it instanceof LogMessage.Status status && status.asks())) {
                progress.tell(from);
            }
            warn(from.name() + " has another log of this name, which was bootstrapped separately;"
                    + " keep both folders, since each may be the last copy of its log;"
                    + " stop the member whose log you discard, and rename its folder");
        }
    }

    /** Whether the voters are no majority of those who will vote, so that a rival group can serve beside them. */
    private boolean isMostlyJoining() {
        Membership.ConfigPeriod era = state.membership.latest();
        return era.config().seats().stream()
                        .filter(seat -> seat.role() == ConfiguredMember.Role.JOINING)
                        .count()
                >= era.voters().size();
    }

    private void warn(String line) {
        if (!hasWarned) {
            hasWarned = true;
            notice(line);
        }
    }

    private void receiveBlank(ReplicaPeer from, LogPacket packet, LogMessage message) {
        if (message instanceof LogMessage.NotFounded blank && founding != null && !founding.heard(from, blank)) {
            warn(from.name() + " was started with another list of members than " + host.founders
                    + ", so the log cannot be bootstrapped; start all members with the same list");
        } else if (message instanceof LogMessage.Genesis genesis && founding != null && !snapshots.isWriting()) {
            found(new WalEntry.Founded(packet.lineage(), genesis.config()));
        } else if (message instanceof LogMessage.Piece piece) {
            catchUp.piece(from, piece);
        }
    }

    private void receiveFromBlank(ReplicaPeer from, LogMessage message) {
        if (message instanceof LogMessage.NotFounded || message instanceof LogMessage.Status) {
            progress.tell(from);
        } else if (message instanceof LogMessage.Fetch) {
            donor.fetch(from, -1);
        } else if (message instanceof LogMessage.FetchPiece asked) {
            donor.fetchPiece(from, -1, asked);
        }
    }

    private void receive(ReplicaPeer from, LogPacket packet, LogMessage message) {
        if (message instanceof LogMessage.OfSlot ofSlot) {
            if (ofSlot instanceof LogMessage.Wake && ofSlot.slot() <= state.slot) {
                progress.tell(from);
            }
            window.receive(from, from.contact.disk, ofSlot);
        } else if (message instanceof LogMessage.Submit submit) {
            from.eagerUntil = host.now() + host.settings.timeout();
            requests.received(submit);
        } else if (message instanceof LogMessage.Decided decided) {
            window.learn(decided.slot(), decided.value());
            commit();
        } else if (message instanceof LogMessage.Probe probe) {
            probed(from, probe);
        } else if (message instanceof LogMessage.Probed probed) {
            reads.replied(from, probed);
        } else if (message instanceof LogMessage.Status status) {
            progress.received(from, status);
        } else if (message instanceof LogMessage.PreVote canvass && !election.canvassed(from, canvass)) {
            progress.tell(from);
        } else if (message instanceof LogMessage.PreVoteGranted support) {
            election.supported(from, support);
        } else if (message instanceof LogMessage.Fetch) {
            donor.fetch(from, packet.commit());
        } else if (message instanceof LogMessage.FetchPiece asked) {
            donor.fetchPiece(from, packet.commit(), asked);
        } else if (message instanceof LogMessage.Fetched) {
            catchUp.fetched(from);
        } else if (message instanceof LogMessage.Piece piece) {
            catchUp.piece(from, piece);
        } else if (message instanceof LogMessage.Digest digest) {
            digests.received(from, digest);
        }
    }

    private void probed(ReplicaPeer from, LogMessage.Probe probe) {
        // a promise to a leader that cannot lead would keep every other member from taking over
        ConfiguredMember driver = state.membership.driver();
        boolean promises =
                probe.lease() && driver.name().equals(from.name()) && election.isAble(driver) && !election.drives();
        from.eagerUntil = host.now() + host.settings.timeout();
        peers.send(
                from,
                new LogMessage.Probed(probe.number(), window.touched(), promises ? promise.give(from.name()) : 0));
    }

    /** Does what the inputs since the last step have made possible. */
    void step() {
        if (stopped != null) {
            return;
        }
        try {
            if (founding != null) {
                stepBlank(founding);
            } else if (snapshots.lost >= 0) {
                catchUp.step(false);
            }
            if (!state.isBlank()) {
                stepFounded();
            }
        } catch (ReplicaHaltException | InvariantException halt) {
            halt(halt);
        }
    }

    private void stepBlank(LogBootstrap blank) {
        WalEntry.Founded founded = snapshots.isWriting() ? null : blank.result();
        if (founded == null) {
            blank.ask();
            catchUp.step(false);
        } else {
            peers.broadcast(new LogMessage.Genesis(founded.config()));
            found(founded);
        }
    }

    private void stepFounded() {
        commit();
        catchUp.step(window.isHeadRunning());
        reads.step();
        requests.send(catchUp.source() != null);
        requests.answer();
        if (stopped != null) {
            return;
        }
        InvariantException.check(tail.last() == state.slot, state.slot, "the kept slots do not end with it");
        InvariantException.check(snapshots.slot <= state.slot, snapshots.slot, "it is trimmed, and not applied");
        if (election.drives() && promise.allows(host.name) && clock.isKnown()) {
            long through = election.isCandidate()
                    ? Long.MAX_VALUE
                    : state.membership.latest().from() - 1;
            proposals.releaseChanges();
            window.drive(proposals, Math.max(through, progress.touchedElsewhere));
        }
        snapshots.step();
        donor.step();
    }

    /** Applies the slots that are decided, in order. */
    private void commit() {
        // the news of a decision leaves before a header that counts it
        peers.release();
        long before = state.slot;
        for (LogBatch value = window.decided(); value != null && stopped == null; value = window.decided()) {
            host.append(log, new WalEntry.Chosen(state.slot + 1, value));
            progress.teachLearners(value);
            apply(value);
            window.advanced();
            progress.reseat();
            digests.applied();
            if (!state.sessions.isWhole()) {
                // memory is short, so the answers of several slots must not pile up
                requests.answer();
            }
        }
        if (state.slot > before) {
            progress.advanced();
            tail.trim(progress.floor - 2 * LogLimits.WINDOW, 2 * snapshots.interval());
        }
        requests.answer();
    }

    private void apply(LogBatch value) {
        state.apply(value, requests::answered);
        snapshots.applied(value);
        clock.applied(value, state.time);
        tail.add(value);
    }

    /** Repeats what may have been lost, and says whether ticks are still needed. */
    boolean tick() {
        if (stopped != null) {
            return false;
        }
        host.schedule(this);
        // the callback of one that fails may begin another
        reads.tick();
        boolean waits = requests.tick() || !reads.isIdle();
        if (snapshots.lost >= 0) {
            peers.broadcast(new LogMessage.Status(false, true));
        }
        if (state.isBlank() || stopped != null) {
            return true;
        }
        boolean isBusy = progress.hasAdvanced();
        try {
            if (!isBusy) {
                digests.announce();
            }
        } catch (ReplicaHaltException | InvariantException halt) {
            halt(halt);
            return false;
        }
        boolean isOpen = Math.max(window.touched(), state.membership.latest().from() - 1) > state.slot;
        boolean asked = progress.compare(waits || isOpen);
        boolean missesLeader = election.tick();
        return donor.tick()
                || missesLeader
                || waits
                || isBusy
                || isOpen
                || asked
                || !proposals.isIdle()
                || catchUp.source() != null;
    }
}
