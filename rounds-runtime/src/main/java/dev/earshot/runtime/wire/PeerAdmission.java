package dev.earshot.runtime.wire;

import dev.earshot.runtime.codec.ByteWriter;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.api.Internal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides which peers a member listens to, and in which instances it may speak. It owns no clock, thread or socket.
 *
 * <p><b>Who speaks.</b> A member sends each other one a token. Only that process reads what is sent to it, so a frame
 * with its token is from it.
 *
 * <p><b>Who has forgotten.</b> A journal begins with a random incarnation. A member stores the incarnation of every
 * other member. When it meets a new one, it retires the old one for good, and names the instances that it has heard of.
 * A new incarnation is admitted when <em>all</em> others have named theirs, since any of them may have counted a vote
 * of the old one. It takes part in none of those. It first asks for their {@linkplain BarCollector exact
 * numbers}. {@link JournalStanding} says when the operator must agree too. A founder also waits for all others,
 * since only they can show that it has run before.
 *
 * <p><b>Who went back.</b> A member also stores a mark of each other one's journal, and listens only to the
 * start that the mark names. It shows the mark in its hellos. A member that has started again confirms that its journal
 * has that point, and only then the other adopts the new start. If the journal lacks it, the member stops for good. A
 * sound journal has every point that it ever had, so no delay of a hello can stop its member.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class PeerAdmission {
    /** The floor of an incarnation that is retired. */
    private static final long NEVER = Long.MAX_VALUE;

    private static final class Link {
        long incarnation;
        InstanceSet demanded = new InstanceSet();
        List<Long> retired = List.of();
        /** How far the other's journal has come; none until a start of it is adopted. */
        JournalSyncMark mark = JournalSyncMark.NONE;
        /** The answer to the mark that the other has shown last. */
        Optional<JournalSyncMark> confirmed = Optional.empty();

        Token given = Token.NONE;
        Token taken = Token.NONE;
        /** The highest version of the wire in the start that has offered that token. */
        int version;
        /** Whether the other has accepted this incarnation, and this start. */
        boolean accepted;

        boolean helloDue;

        /** Whether an earlier incarnation of the other may have run. */
        boolean isReplacement;

        /** Whether the other has last said that its journal is in doubt. */
        boolean isInDoubt;

        /** Whether the other has said the opposite in its present start. A doubt never returns within a start. */
        boolean isSure;
        /**
         * For a hello that is not believed. It goes to the address of the claimed sender, so a stranger learns nothing.
         */
        @Nullable
        Answer answer;
    }

    private record Answer(Token shown, long accepted, long floor) {}

    private final int self;
    private final Identity identity;

    private final RandomGenerator random;
    private final Consumer<String> notices;
    private final Link[] links;
    private final long incarnation;
    private final JournalLineage lineage;
    /** The numbers that the peers have demanded. They cover the bar. */
    private final InstanceSet barred;

    private final InstanceBar bar;
    private final BarCollector collector;
    private final JournalStanding standing;
    private PidSet silent = PidSet.empty();
    private String wentBack;
    private boolean admitted;
    private boolean unkept;

    /**
     * Of one process in a group of n.
     *
     * @param kept what {@link #state} gave last; empty for a new incarnation
     * @param keptBar what {@link #barToKeep} gave; null if it gave nothing
     * @param position at which its journal was opened
     * @param random an unpredictable source of randomness
     */
    public PeerAdmission(
            int n,
            int self,
            Identity identity,
            byte[] kept,
            @Nullable InstanceBar keptBar,
            long position,
            JournalStanding standing,
            RandomGenerator random,
            Consumer<String> notices) {
        this.self = self;
        this.identity = identity;
        this.random = random;
        this.standing = standing;
        this.notices = notices;
        this.links = new Link[n];
        AdmissionState old = kept.length == 0 ? null : AdmissionState.read(kept);
        List<Long> confirmedIn = new ArrayList<>(Collections.nCopies(n, 0L));
        for (int q = 0; q < n; q++) {
            Link link = new Link();
            links[q] = link;
            link.given = Token.random(random);
            if (old != null) {
                AdmissionState.Peer peer = old.peers().get(q);
                link.incarnation = peer.incarnation();
                link.demanded = peer.demanded();
                link.retired = peer.retired();
                link.isReplacement = peer.isReplacement();
                link.mark = peer.mark();
                confirmedIn.set(q, peer.confirmedIn());
            }
        }
        links[self].accepted = true;
        this.incarnation = old == null ? random.nextLong() | 1 : old.incarnation();
        this.lineage = new JournalLineage(
                old == null ? List.of() : old.starts(), confirmedIn, position, random.nextLong() | 1);
        this.barred = old == null ? new InstanceSet() : old.barred();
        this.bar = keptBar == null ? new InstanceBar() : keptBar;
        if (keptBar == null) {
            bar.addEverywhere(barred);
        }
        this.collector = new BarCollector(incarnation, bar);
        this.wentBack = old == null ? "" : old.wentBack();
        this.admitted = old != null;
        this.unkept = true;
        if (!admitted) {
            // the founder of a group of one waits for nobody
            admitIfComplete();
        }
    }

    /** What keeps it from taking part in instances. */
    public JournalStanding.Doubt doubt() {
        return standing.doubt();
    }

    /** The peers whose journals are in doubt, as they have last said. */
    public PidSet peersInDoubt() {
        return PidSet.of(IntStream.range(0, links.length)
                .filter(q -> links[q].isInDoubt)
                .mapToObj(Pid::of)
                .toArray(Pid[]::new));
    }

    /** Whether the process has last said that its journal is in doubt. */
    public boolean isInDoubt(int process) {
        return process == self ? doubt() != JournalStanding.Doubt.NONE : links[process].isInDoubt;
    }

    /** The operator accepts the loss of the journal, or vouches that the copy is the latest. */
    public void vouch() {
        standing.vouch();
        admitIfComplete();
    }

    /** Whether it has a journal, or may begin one. */
    public boolean isAdmitted() {
        return admitted;
    }

    /** It takes no part in the instances up to this one that others had heard of when it was admitted. */
    public long floor() {
        return barred.frontier();
    }

    /** Numbers that cover the bar of each group. */
    public InstanceSet barred() {
        return barred.copy();
    }

    /** The instances in which it takes no part. They are final once it is admitted. */
    public InstanceBar bar() {
        return bar;
    }

    /** The bar of a member with so many groups; empty if the {@linkplain #state state} implies it. */
    public Optional<byte[]> barToKeep(int groups) {
        if (bar.isUniformly(barred, groups)) {
            return Optional.empty();
        }
        ByteWriter out = new ByteWriter();
        bar.write(out);
        return Optional.of(out.take());
    }

    /** The incarnation of the process that it listens to. */
    public long incarnationOf(int process) {
        return links[process].incarnation;
    }

    /** Whether a frame with this token is from that process. */
    public boolean proves(int from, Token token) {
        return from != self && links[from].given.matches(token);
    }

    /** Whether the two have accepted each other, so that messages may go there. */
    public boolean isLinked(int process) {
        return links[process].accepted;
    }

    /** Whether the process can read silence. A member of 0.9.0 would drop the whole frame. */
    public boolean readsSilence(int process) {
        return links[process].version >= Wire.WITH_SILENCE;
    }

    /** The token that frames for the process must carry. */
    public Token token(int to) {
        return links[to].taken;
    }

    /**
     * What frames say of this member's journal.
     */
    public SenderJournalPosition stamp() {
        return new SenderJournalPosition(
                lineage.current().id(), lineage.current().position());
    }

    /**
     * A frame without a hello came, with the right token. Returns whether it is of the start that this member listens
     * to, and if so remembers how far that one's journal has come.
     */
    public boolean listensTo(int from, SenderJournalPosition stamp) {
        Link link = links[from];
        if (link.mark.id() != stamp.id()) {
            return false;
        }
        if (stamp.position() > link.mark.position()) {
            link.mark = link.mark.at(stamp.position());
        }
        return true;
    }

    /**
     * A hello came.
     *
     * @param trailer null if the sender speaks only wire 1, which is refused
     * @param heard the instances that this member has heard of
     * @return whether it is of the process and the start that this member listens to
     * @throws RefusedException if this member must stop
     */
    public boolean hello(int from, Token token, Frame.Hello hello, @Nullable HelloTrailer trailer, InstanceSet heard) {
        Link link = links[from];

        if (!proves(from, token)) {
            link.answer = new Answer(hello.offered(), 0, 0);
            return false;
        }
        if (trailer == null) {
            refuse(from, Wire.refusalOf(Wire.VERSION).orElseThrow());
            return false;
        }
        Optional<String> difference = Wire.refusalOf(trailer.version()).or(() -> difference(trailer.identity()));
        difference.ifPresent(it -> refuse(from, it));
        return difference.isEmpty() && believes(from, hello, trailer, heard);
    }

    private boolean believes(int from, Frame.Hello hello, HelloTrailer trailer, InstanceSet heard) {
        Link link = links[from];
        boolean known = hello.incarnation() == link.incarnation;
        if (hello.incarnation() == 0 || link.retired.contains(hello.incarnation())) {
            link.answer = new Answer(hello.offered(), hello.incarnation(), NEVER);
            return false;
        }
        if (hello.accepted() == incarnation && hello.floor() == NEVER) {
            throw replaced(from);
        }
        JournalSyncMark remembered =
                trailer.rememberedOf() == incarnation ? trailer.remembered() : JournalSyncMark.NONE;
        confirm(from, remembered);
        if (!known) {
            meet(from, hello.incarnation(), heard);
        }
        if (!adopts(from, trailer)) {
            link.answer = new Answer(hello.offered(), link.incarnation, link.demanded.highest());
            return false;
        }

        link.isSure |= !trailer.isInDoubt();
        link.isInDoubt = !link.isSure;
        learnOfGroup(link, hello.accepted() == incarnation && trailer.remembers());
        link.helloDue |= !link.taken.matches(hello.offered());
        link.taken = hello.offered();
        link.version = trailer.version();
        if (remembered.id() != lineage.current().id()) {
            // the other waits for the confirmation
            link.helloDue = true;
        } else if (hello.accepted() == incarnation) {
            accepted(from, trailer.demanded());
        }
        return true;
    }

    private void learnOfGroup(Link from, boolean isRemembered) {
        JournalStanding.Doubt before = doubt();
        if (isRemembered) {
            standing.remembered();
        } else if (from.isSure) {
            standing.groupExists();
        }
        if (doubt() != before) {
            Stream.of(links).forEach(link -> link.helloDue = true);
        }
    }

    /** A member that has run before only complains, since the others may need it. */
    private void refuse(int from, String difference) {
        String text = "p" + from + " does not fit: " + difference;
        if (!admitted) {
            throw new RefusedException(text);
        }
        notices.accept("refuses p" + from + ": " + text);
    }

    private Optional<String> difference(Identity other) {
        try {
            return other.equals(identity) ? Optional.empty() : identity.difference(other);
        } catch (MalformedException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Checks that this journal has the point that the other remembers of it. */
    private void confirm(int from, JournalSyncMark remembered) {
        links[from].confirmed = lineage.confirm(from, remembered);
        if (links[from].confirmed.isEmpty()) {
            wentBack = "p" + from + " has seen it at " + remembered + ", which it lacks";
            unkept = true;
            throw new RefusedException(wentBack().orElseThrow());
        }
        unkept |= lineage.confirmedTo(from);
    }

    /**
     * Why this member must not run with its journal, and what to do; empty unless a peer has shown that it went back.
     */
    public Optional<String> wentBack() {
        return wentBack.isEmpty()
                ? Optional.empty()
                : Optional.of("the journal of p" + self + " went back: " + wentBack
                        + "; it is an older copy, or its disk has lost writes, so p" + self
                        + " could vote twice; start p" + self + " with its latest journal, or else move this one away"
                        + " and start again: p" + self + " then joins as a new process");
    }

    /** Whether the hello is of the start that this member listens to. A confirmation of the mark makes it so. */
    private boolean adopts(int from, HelloTrailer trailer) {
        Link link = links[from];
        JournalSyncMark journal = trailer.journal();
        if (journal.id() != link.mark.id()) {
            if (trailer.confirmed().filter(it -> it.covers(link.mark)).isEmpty()) {
                return false;
            }
            link.mark = journal;
            link.isSure = false;
            link.accepted = false;
            link.helloDue = true;
            unkept = true;
            identity.note(trailer.identity()).ifPresent(note -> notices.accept("notes that p" + from + " " + note));
        }
        return listensTo(from, new SenderJournalPosition(journal.id(), journal.position()));
    }

    private void meet(int from, long other, InstanceSet heard) {
        Link link = links[from];
        List<Long> retired = new ArrayList<>(link.retired);
        if (link.incarnation != 0) {
            retired.add(link.incarnation);
            notices.accept("meets a new p" + from + ", which has no earlier journal");
            // while a group is founded, a member that waits for the others may be restarted
            link.isReplacement |= admitted || link.isSure;
        }
        link.incarnation = other;
        link.isSure = false;
        link.retired = retired;
        link.demanded = new InstanceSet();
        if (!retired.isEmpty()) {
            link.demanded.addAll(barred);
            link.demanded.addAll(heard);
        }
        link.mark = JournalSyncMark.NONE;
        // what an earlier incarnation has sent may be on its way
        link.given = Token.random(random);
        link.answer = null;
        link.accepted = false;
        link.helloDue = true;
        unkept = true;
    }

    private void accepted(int from, InstanceSet demanded) {
        if (admitted && !barred.containsAll(demanded)) {
            throw replaced(from);
        }
        barred.addAll(demanded);
        links[from].helloDue |= !links[from].accepted;
        links[from].accepted = true;
        if (!admitted) {
            collector.demand(from, demanded);
        }
        admitIfComplete();
    }

    /** A linked peer has sent a page of the instances behind its demand. */
    public void page(int from, BarMessage.Page page) {
        if (!admitted) {
            collector.receive(from, page);
            admitIfComplete();
        }
    }

    private void admitIfComplete() {
        boolean haveAllAnswered = Stream.of(links).allMatch(link -> link.accepted) && collector.isComplete();
        boolean arePeersSure = links.length > 1 && peersInDoubt().isEmpty();
        if (standing.resolve(haveAllAnswered, arePeersSure)) {
            admitted = true;
            unkept = true;
            Stream.of(links).forEach(link -> link.helloDue = true);
        }
    }

    /**
     * Hands over the requests for pages that are due, each with its destination.
     *
     * @param heartbeat whether to repeat those that have no answer
     */
    public void requestPages(boolean heartbeat, ObjIntConsumer<BarMessage> send) {
        if (!admitted) {
            collector.request(heartbeat, send);
        }
    }

    private RefusedException replaced(int witness) {
        return new RefusedException(
                "p" + witness + " has known p" + self + " with another journal, so this one may lack what p" + self
                        + " has promised; move it away and start again: p" + self
                        + " then joins as a new process");
    }

    /**
     * The state that must be durable before any frame is sent. Empty before admission, since until then the member has
     * heard of nobody.
     */
    public Optional<byte[]> toKeep() {
        if (!needsSync()) {
            return Optional.empty();
        }
        unkept = false;
        return Optional.of(state());
    }

    /**
     * Whether {@link #toKeep} has something.
     */
    public boolean needsSync() {
        return admitted && unkept;
    }

    /**
     * The state with the latest marks. They need no sync of their own, but belong in every sync: then a member that has
     * acted on a message remembers the point of the journal from which it came.
     */
    public byte[] state() {
        List<AdmissionState.Peer> peers = new ArrayList<>();
        for (int q = 0; q < links.length; q++) {
            Link it = links[q];
            peers.add(new AdmissionState.Peer(
                    it.incarnation, it.demanded, it.retired, it.mark, lineage.confirmedIn(q), it.isReplacement));
        }
        return new AdmissionState(incarnation, barred, lineage.starts(), wentBack, peers, standing.mark()).bytes();
    }

    /**
     * The journal is durable up to this position.
     */
    public void synced(long position) {
        lineage.synced(position);
    }

    /**
     * Hands over the hellos that are due, each with its destination.
     *
     * @param heartbeat whether all others are to get one
     */
    public void speak(boolean heartbeat, ObjIntConsumer<Frame> send) {
        for (int q = 0; q < links.length; q++) {
            Link link = links[q];
            if (q != self && link.answer != null) {
                send.accept(frame(link, link.answer.shown(), link.answer.accepted(), link.answer.floor()), q);
            }
            if (q != self && (heartbeat || link.helloDue)) {
                send.accept(frame(link, link.taken, link.incarnation, link.demanded.highest()), q);
            }
            link.answer = null;
            link.helloDue = false;
        }
    }

    /**
     * The process is to get a hello at the next {@link #speak}.
     */
    public void greet(int process) {
        links[process].helloDue = true;
    }

    /** Its hellos are to say that it has not heard these for long. The others learn of a change at once. */
    public void reportSilent(PidSet processes) {
        if (!processes.equals(silent)) {
            silent = processes;
            for (int q = 0; q < links.length; q++) {
                links[q].helloDue |= links[q].mark.id() != 0;
            }
        }
    }

    private Frame frame(Link link, Token shown, long accepted, long floor) {
        // a group is founded by all of its members, so one that is no founder accepts nobody until the group exists
        long acknowledged = doubt() == JournalStanding.Doubt.EMPTY ? 0 : accepted;
        Frame.Hello hello = new Frame.Hello(link.given, identity.text(), incarnation, acknowledged, floor);

        return new Frame(
                self,
                shown,
                List.of(
                        hello,
                        new HelloTrailer(
                                Wire.LATEST,
                                identity,
                                lineage.current(),
                                link.incarnation,
                                link.mark,
                                link.confirmed,
                                link.demanded,
                                silent,
                                link.isReplacement,
                                isInDoubt(self))));
    }
}
