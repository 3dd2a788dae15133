package dev.earshot.runtime.node;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.instances.GapReader;
import dev.earshot.runtime.instances.InputWarnings;
import dev.earshot.runtime.instances.InstanceHistory;
import dev.earshot.runtime.instances.InstanceId;
import dev.earshot.runtime.journal.Disk;
import dev.earshot.runtime.journal.JournalFile;
import dev.earshot.runtime.member.FailureDetector;
import dev.earshot.runtime.member.Journal;
import dev.earshot.runtime.member.ResultStore;
import dev.earshot.runtime.model.ModelContext;
import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.runtime.sideline.Sidelining;
import dev.earshot.runtime.storage.FolderMarks;
import dev.earshot.runtime.storage.Founding;
import dev.earshot.runtime.wire.AdmissionState;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.InstanceBar;
import dev.earshot.runtime.wire.InstanceSet;
import dev.earshot.runtime.wire.InstanceState;
import dev.earshot.runtime.wire.JournalStanding;
import dev.earshot.runtime.wire.JournalStanding.Doubt;
import dev.earshot.runtime.wire.MemberCondition;
import dev.earshot.runtime.wire.MemberStatus;
import dev.earshot.runtime.wire.PeerAdmission;
import dev.earshot.runtime.wire.Reply;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.PrintedLines;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A whole member as a deterministic machine: admission, frames, groups, back-pressure, journal and heartbeats. Clock,
 * randomness, disk and carrier are ports, so a deployment and a simulation drive the same code.
 *
 * <p>A turn is {@link #begin}, any number of requests, and {@link #finish}. There the waiting frames are read, timers
 * run out, the journal syncs once, and only then results and messages leave. An exception from any step stops the
 * member: its driver must drop the machine. Only {@link #arrived} is thread-safe.
 *
 * @param <P> the process
 * @hidden
 */
@Internal
@NullMarked
public final class NodeMachine<P extends RoundProcess<?, ?>> {
    /** After so many heartbeats, a member has usually met the peers that are up. */
    private static final int BEATS_TO_MEET = 12;

    private final int self;
    private final int groupCount;
    private final NodePorts ports;
    private final ProcessContext<P> context;
    private final Notices notices;
    private final Optional<JournalFile<P>> journal;
    private final Optional<FolderMarks> marks;
    private final JournalStanding standing;
    private final PeerAdmission links;
    private final OperatorConsent consent;
    private final FailureDetector detector;
    private final Contacts contacts;
    private final InboundFrameQueue intake;
    private final FrameInbox inbox;
    private final FrameOutbox outbox;
    private final Groups<P> groups;
    private final StalledInstanceWarner waits;
    private final NodeAssertions invariants;
    private final Identity identity;
    private final @Nullable Disk disk;
    private final boolean isNew;
    private final int mostHeld;

    /** The requests that wait until a copied journal is confirmed. */
    private final List<Runnable> heldRequests = new ArrayList<>();

    /** The answers that wait for the next sync. */
    private final List<Runnable> givenUp = new ArrayList<>();

    private long now;
    private PidSet saidSidelined = PidSet.empty();

    /**
     * Reads the journal. Nothing is written or sent before {@link #start}.
     *
     * @param disk holds the journal; null if nothing is to survive a crash
     * @param random draws tokens, incarnations and coins; unpredictable in a deployment
     * @param probe injects faults and observes rounds in an experiment; otherwise null
     * @throws RefusedException if the journal does not fit
     */
    public NodeMachine(
            GroupDefinition<P> blueprint,
            NodeSettings settings,
            @Nullable Disk disk,
            RandomGenerator random,
            NodePorts ports,
            @Nullable Probe<P> probe) {
        int n = blueprint.n;
        this.self = settings.self();
        this.groupCount = blueprint.groups;
        this.ports = ports;
        this.now = ports.now();
        this.notices = new Notices(self, ports::notice, ports::warning, ports::now);
        ModelContext site = ModelContext.alone(probe == null ? now : probe.seed(), Pid.of(self), n);
        site.startedAt(now);
        this.context = ProcessContext.of(blueprint.protocol, site, settings.policy());
        blueprint.wire.guard(context);
        int retained = Groups.share(blueprint.groups, settings.retained(disk != null));
        this.journal = Optional.ofNullable(disk)
                .map(it -> new JournalFile<>(
                        it, blueprint.wire.own(), context, blueprint.codecs(), retained, settings.fileBytes()));
        this.disk = disk;
        this.identity = journal.map(JournalFile::identity).orElse(blueprint.wire.own());
        byte[] note = journal.map(JournalFile::note).orElse(new byte[0]);
        this.isNew = note.length == 0;
        if (!isNew && settings.founding() == Founding.DECLARED) {
            throw new RefusedException("p" + self + " has run before: its journal is " + disk
                    + "; start it without --first-start or firstStart(true)");
        }
        this.marks = Optional.ofNullable(disk)
                .flatMap(it -> it.folder().map(folder -> new FolderMarks(folder, it::perform, this::position)));
        long mark = isNew ? 0 : AdmissionState.read(note).mark();
        MajorityReliance majority = new MajorityReliance(blueprint, context, notices);
        this.standing = new JournalStanding(
                majority.getAsBoolean(), context.tells(), doubtAtStart(settings.founding(), mark), mark);
        this.links = new PeerAdmission(
                n,
                self,
                identity,
                note,
                journal.map(JournalFile::bar)
                        .filter(bar -> bar.length > 0)
                        .map(bar -> InstanceBar.read(new ByteReader(bar), blueprint.groups))
                        .orElse(null),
                position(),
                standing,
                random,
                notices::complain);
        this.consent = new OperatorConsent(
                links, blueprint.protocol, majority.getAsBoolean(), context.tells(), n, disk, notices);
        this.mostHeld = 3 * settings.mostInstances();
        refuseIfWentBack();
        if (context.rules().adds(RuntimeRule.SIDELINE) && !context.maySideline()) {
            notices.warn("excludes no stragglers, since that rule needs flow control and an asynchronous algorithm that"
                    + " claims agreement, Consensus.validity and a termination without from(…) whose goal is"
                    + " Consensus.allDecided() and whose good rounds can come in a later phase");
        }
        this.invariants = new NodeAssertions(self, this::isSynced);
        this.detector = new FailureDetector(n, self, RuleSet.SILENCE.toNanos(), context::isCutOff, now);
        this.contacts = new Contacts(n, self, detector, links, notices);
        this.outbox = new FrameOutbox(n, self, blueprint.wire, links, contacts, ports, notices);
        this.groups = new Groups<>(
                blueprint,
                settings,
                context,
                group -> journal.map(it -> it.of(group)).orElseGet(Journal::none),
                group -> journal.map(it -> it.results(group)).orElseGet(() -> new ResultStore(retained)),
                outbox,
                probe,
                notices,
                invariants,
                majority,
                // the lower half decides the common coin, and is the same at all members
                probe == null ? random.nextLong() << Integer.SIZE : probe.seed(),
                random.nextLong(),
                now,
                this::outcome);
        this.intake = new InboundFrameQueue(settings.intakeBytes());
        this.inbox = new FrameInbox(blueprint.wire, links, contacts, groups, notices);
        this.waits = new StalledInstanceWarner(groups, notices, now);
        if (probe == null) {
            // an experiment sees all inputs, and checks them itself
            InputWarnings.of(context.protocol(), settings.sharesInputs()).forEach(notices::warn);
            PrintedLines.warningOfUnmutedLog(context.protocol().type()).ifPresent(notices::warn);
        }
    }

    private Doubt doubtAtStart(Founding founding, long mark) {
        if (isNew) {
            return founding == Founding.NEVER ? Doubt.EMPTY : Doubt.NEW;
        }
        try {
            return (marks.isPresent() ? marks.get().isCopy(mark) : mark != 0) ? Doubt.COPIED : Doubt.NONE;
        } catch (IOException e) {
            throw unusableFolder(e);
        }
    }

    private RefusedException unusableFolder(IOException e) {
        return new RefusedException("the folder of the journal " + disk + " cannot be used: " + e.getMessage()
                + "; restart the process when the disk works and has room");
    }

    /** A copied journal is resumed, but the groups stand still until it is confirmed. */
    private boolean isUnconfirmed() {
        return links.doubt() == Doubt.COPIED;
    }

    private void refuseIfWentBack() {
        links.wentBack().ifPresent(why -> {
            throw new RefusedException(why + "; this journal is " + disk);
        });
    }

    /** What it runs, as its peers and clients are to see it. */
    public Identity identity() {
        return identity;
    }

    /** How many syncs its journal has had; 0 without one. */
    public long position() {
        return journal.isEmpty() ? 0 : journal.get().position();
    }

    private boolean isSynced() {
        return journal.isEmpty() || journal.get().nextPosition() == position();
    }

    /** Whether it has no journal of an earlier start. */
    public boolean isNew() {
        return isNew;
    }

    /** Whether it has a journal, or has begun one. */
    public boolean isAdmitted() {
        return links.isAdmitted();
    }

    /** Resumes the instances of the journal. Call this once, and then run a turn. */
    public void start() {
        begin();
        detector.countSilenceFrom(now);
        if (links.isAdmitted()) {
            groups.admit(links.bar(), links.barred());
            journal.ifPresent(this::recover);
        }
    }

    private void recover(JournalFile<P> file) {
        // the checkpoint evicts by the bar
        file.groups().forEach(groups::prepare);
        sync(true);
        file.remarks().forEach(notices::say);
        file.identityNote().ifPresent(note -> notices.say("notes that its journal " + note));
        file.groups().forEach(group -> groups.recover(group, file.recovered(group)));
        if (groups.heard().runs() > 0) {
            notices.say(
                    "has read its journal: instances up to " + groups.heard().highest() + ", "
                            + file.groups().stream()
                                    .flatMap(group -> file.recovered(group).live().values().stream())
                                    .filter(it -> it.result() == null)
                                    .count()
                            + " of them undecided");
        }
    }

    /**
     * Queues a frame for the next turn, or drops it if too many wait. Any thread may call this.
     *
     * @return whether the driver must schedule a turn; otherwise one is due already, or the frame was dropped
     */
    public boolean arrived(byte[] frame) {
        return intake.offer(frame);
    }

    /** Begins a turn at the time of the clock. */
    public void begin() {
        at(ports.now());
    }

    private void at(long time) {
        invariants.timePasses(time - now);
        now = time;
        groups.at(time);
    }

    /**
     * Proposes an input here, or forwards it to its process.
     *
     * @param input as {@link dev.earshot.runtime.wire.Wire} has checked it
     * @param asker gets one reply, at once or in a later turn, unless the input is forwarded
     */
    public void request(Frame.Input input, Consumer<Reply> asker) {
        if (input.process() == self && isUnconfirmed()) {
            if (heldRequests.size() < mostHeld) {
                heldRequests.add(() -> request(input, asker));
            } else {
                asker.accept(Reply.unanswered(input.group(), input.instance()));
            }
        } else if (input.process() == self) {
            groups.propose(input.group(), input.instance(), input.value(), asker);
        } else {
            outbox.add(input.process(), input);
        }
    }

    /**
     * The same for the connection of a client, whose proposals wait if the member is full. The client is to have at most
     * {@code most-instances} open, and further ones are refused.
     */
    public void requestOfClient(Frame.Input input, Consumer<Reply> client) {
        if (input.process() == self && !isUnconfirmed()) {
            groups.enqueue(input.group(), input.instance(), input.value(), client);
        } else {
            request(input, client);
        }
    }

    /**
     * Reads the result of an instance, and starts nothing. It waits until the member is admitted.
     *
     * @param instance with its group, as {@link dev.earshot.runtime.wire.Wire#requireInstance} has checked them
     * @param reader gets one state, at once or in a later turn
     */
    public void read(int group, long instance, Consumer<InstanceState> reader) {
        if (isUnconfirmed()) {
            heldRequests.add(() -> read(group, instance, reader));
        } else {
            groups.read(new InstanceId(group, instance), reader);
        }
    }

    /**
     * Gives up the results of the instances up to this one. A new incarnation that is not admitted has none.
     *
     * @param done runs once that is durable
     */
    public void giveUp(int group, long last, Runnable done) {
        if (groups.isAdmitted()) {
            groups.giveUp(group, last);
            journal.ifPresent(it -> it.gaveUp(group));
        }
        givenUp.add(done);
    }

    /** The failure that a reply of the kind {@link Reply.Kind#ABSENT} stands for. */
    public static NoResultException noResult(long instance) {
        return new NoResultException(instance);
    }

    /** The asker is gone, so no undecided instance keeps it. */
    public void forget(Consumer<Reply> asker) {
        groups.forget(asker);
    }

    /**
     * Ends the turn.
     *
     * @return the latest time for the next turn
     * @throws RefusedException if the member must stop, as on a full disk
     */
    public long finish() {

        readFrames();
        consent.ask(context.n() == 1 || detector.beats() > BEATS_TO_MEET);
        inbox.admitGroups();
        groups.suspect(contacts.suspected(now));
        long next = runGroups();
        boolean beat = now >= detector.nextBeat();
        boolean hellos = beat && detector.repeatsReport();
        invariants.hellosLeave(!links.needsSync(), position());
        if (beat && !isUnconfirmed()) {
            groups.repeatOffers();
        }
        links.requestPages(beat, (request, to) -> outbox.add(to, request));
        outbox.flush(beat, hellos);
        if (beat) {
            detector.endBeat(now);
        }
        if (hellos) {
            contacts.report(now);
            if (!isUnconfirmed()) {
                waits.report(now);
            }
            reportSidelined();
        }
        return Math.min(next, detector.nextBeat());
    }

    /** Lets timers run out, syncs, and releases what waited for that. Returns the time of the next timer. */
    private long runGroups() {
        if (!isUnconfirmed()) {
            heldRequests.forEach(Runnable::run);
            heldRequests.clear();
        }
        sync((!isUnconfirmed() && groups.tick()) || (!givenUp.isEmpty() && links.isAdmitted()));
        givenUp.forEach(Runnable::run);
        givenUp.clear();
        return isUnconfirmed() ? Long.MAX_VALUE : groups.flush();
    }

    private void reportSidelined() {
        PidSet late = sidelined();
        late.minus(saidSidelined)
                .forEach(it -> notices.say("excludes the straggler " + it + ", which half the group finds late"));
        saidSidelined.minus(late).forEach(it -> notices.say("no longer excludes " + it));
        saidSidelined = late;
    }

    private void readFrames() {
        try {
            for (byte[] frame : intake.drain()) {
                inbox.read(frame, now);
            }
        } catch (RefusedException e) {
            if (links.wentBack().isPresent()) {
                // or the next start could run with a peer that does not remember
                sync(false);
                refuseIfWentBack();
            }
            throw e;
        }
    }

    private void sync(boolean somethingLeaves) {
        if (journal.isEmpty()) {
            var unused = links.toKeep();
        } else if (mayMark() && marks.orElseThrow().isDue(now)) {
            keepWithNewMark();
        } else if (links.needsSync() || (somethingLeaves && !isSynced())) {
            keep(false);
        }
    }

    /** A new mark would make a copy pass for the original. */
    private boolean mayMark() {
        return marks.isPresent() && links.doubt() == Doubt.NONE;
    }

    /** Call this last at an orderly stop, so that each earlier copy of the folder is noticed. */
    public void stop() {
        if (mayMark() && marks.orElseThrow().isStale()) {
            keepWithNewMark();
        }
    }

    private void keepWithNewMark() {
        try {
            marks.orElseThrow().replace(mark -> {
                standing.marked(mark);
                keep(true);
            });
        } catch (IOException e) {
            throw unusableFolder(e);
        }
    }

    private void keep(boolean hasNewMark) {
        JournalFile<P> file = journal.orElseThrow();
        if (file.position() == 0) {
            links.barToKeep(groupCount).ifPresent(file::bar);
        }
        links.toKeep()
                .or(() -> hasNewMark ? Optional.of(links.state()) : Optional.empty())
                .ifPresentOrElse(file::note, () -> file.noteLazily(links.state()));
        long before = ports.now();
        file.keep();
        links.synced(file.position());
        at(ports.now());
        ports.synced(now - before);
    }

    private void outcome(Reply reply, long nanos) {
        if (reply.kind() == Reply.Kind.FAILED) {
            notices.complain("gives up instance " + reply.instance() + ": " + reply.value());
        }
        ports.outcome(reply, nanos);
    }

    /** Its status, without what only the carrier knows. Silences last until now, also if no turn has begun for long. */
    public MemberStatus status() {
        long time = ports.now();
        MemberStatus status = new MemberStatus(
                !links.isInDoubt(self),
                links.floor(),
                groups.heard().frontier(),
                groups.undecided(),
                groups.live(),
                groups.oldest().map(Groups.Waiting::round).orElse(-1),
                journalBytes(),
                refused(),
                dropped(),
                IntStream.range(0, context.n())
                        .mapToObj(q -> new MemberStatus.Peer(contacts.silentMillis(q, time), hint(q, "-")))
                        .toList());
        return isLearning() || groups.isCatchingUp() ? MemberCondition.LEARNING.shownIn(status, self) : status;
    }

    /** The hint of the status about a process, of which the carrier believes this. */
    String hint(int process, String believed) {
        if (process == self && !consent.question().isEmpty()) {
            return believed + MemberCondition.QUESTION + consent.question();
        }
        return believed
                + (sidelined().contains(process) ? MemberCondition.SIDELINED : "")
                + (process == self && groups.cannotLearn() ? MemberCondition.CANNOT_LEARN : "");
    }

    /** Whether a peer may still be able to tell it the result of an instance from which it is barred. */
    public boolean isLearning() {
        return groups.histories.isLearning();
    }

    /** All durable results that it retains. A {@link ResultBacklog} gives them without filling the memory. */
    public List<Decision<Object>> results() {
        List<Decision<Object>> all = new ArrayList<>();
        groups().forEach(group -> all.addAll(results(group, InstanceSet.exact().complement(), Integer.MAX_VALUE)));
        return all;
    }

    List<Integer> groups() {
        return groups.used();
    }

    List<Decision<Object>> results(int group, InstanceSet wanted, int most) {
        return groups.results(group, wanted, most);
    }

    /** Whether a result that is not below the wanted ones is on the disk. */
    boolean hasArchived(int group, InstanceSet wanted) {
        return wanted.runs() > 0
                && groups.pastResults(group).nextArchived(wanted.first(0)).isPresent();
    }

    /** What it knows of the instances of group 0; empty until it is admitted. */
    public Optional<InstanceHistory> history() {
        return groups.isAdmitted() ? Optional.of(groups.histories.of(0)) : Optional.empty();
    }

    /** The next gap in its results that this reader has not been told of. */
    public Optional<GapReader.Gap> nextGap(GapReader reader) {
        return reader.next(groups.histories);
    }

    /** Whether it takes no part in the instance, since an earlier incarnation may have. */
    public boolean isBarred(int group, long instance) {
        return links.bar().of(group).contains(instance, instance);
    }

    /** The number of messages that wait for their instances to start. */
    public int held() {
        return groups.held();
    }

    // metrics read the following from other threads, and may see stale values

    ProcessContext<P> context() {
        return context;
    }

    PidSet sidelined() {
        Sidelining sidelining = context.sidelining();
        return sidelining == null ? PidSet.empty() : sidelining.sidelined();
    }

    PidSet suspected() {
        return detector.suspected();
    }

    int undecided() {
        return groups.undecided();
    }

    int live() {
        return groups.live();
    }

    long journalBytes() {
        return journal.map(JournalFile::size).orElse(-1);
    }

    long refused() {
        return notices.refused();
    }

    long dropped() {
        return intake.dropped() + inbox.dropped() + outbox.dropped();
    }
}
