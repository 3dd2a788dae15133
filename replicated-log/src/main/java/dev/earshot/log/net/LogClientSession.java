package dev.earshot.log.net;

import dev.earshot.log.data.ChunkAnswers;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.ports.ReplicaStatus;
import dev.earshot.log.session.RequestFailure;
import dev.earshot.log.session.SessionRequest;
import dev.earshot.log.session.SessionSender;
import dev.earshot.runtime.core.RefusedException;
import io.netty.channel.ChannelException;
import io.netty.channel.EventLoop;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A client's session with one log, on its event loop. It talks to one member, and leaves it only when a connection to
 * another is ready: to the leader, or to the next member after a time without answers. So it also works through a
 * follower while it cannot reach the leader.
 */
@SuppressWarnings({"FutureReturnValueIgnored", "ReferenceEquality"})
public final class LogClientSession {
    private static final String CHECK_MEMBERS = "; check its name, and that a majority of its members runs it";

    private static final int TICKS_PER_TIMEOUT = 8;

    /** The bytes that a slow link carries to a member, and on to the others, in a timeout. */
    private static final int SLOW_LINK = 1 << 17;

    private final EventLoop loop;
    private final ConnectionSettings self;
    private final List<HostPort> seeds;
    private final long patience;
    private final boolean goesAnywhere;
    private final SessionSender session = new SessionSender(new SecureRandom()::nextLong);
    private final PendingQueries questions = new PendingQueries();
    private final Runnable step = this::step;
    private List<HostPort> addresses;
    private @Nullable Contact current;
    private @Nullable Contact candidate;
    private @Nullable HostPort leaderTried;
    private long leaderTriedAt;
    private String trouble = "no member has answered" + CHECK_MEMBERS;
    private long timeout = TimeUnit.SECONDS.toNanos(1);
    private long movedAt;
    private long repeatedAt;
    private int next;
    private int dialsInTick;
    private int fruitlessMoves;
    private boolean stays;
    private boolean isDue;
    private boolean isTicking;
    private boolean hasSent;
    private boolean isClosed;

    /**
     * A client that connects to one of the seeds when it has something to send.
     *
     * @param patience in nanoseconds
     * @param goesAnywhere whether it may follow members to addresses that are not loopback
     */
    public LogClientSession(
            EventLoop loop, ConnectionSettings self, List<HostPort> seeds, long patience, boolean goesAnywhere) {
        this.goesAnywhere = goesAnywhere;
        this.loop = loop;
        this.self = self;
        this.seeds = List.copyOf(seeds);
        this.addresses = this.seeds;
        this.patience = patience;
    }

    /** Keeps it from moving beyond its seeds. Call this before the first request. */
    public void stay() {
        stays = true;
    }

    /** Takes a command, to be applied once and after those before it. */
    public void submit(SessionRequest request) {
        hasSent &= !session.isIdle();
        session.add(request, session.isIdle() ? System.nanoTime() : 0);
        wake();
    }

    /** Takes a question. */
    public void ask(ClientQuery question) {
        questions.add(question, System.nanoTime());
        wake();
    }

    /** Whether a member may have received one of the requests that wait, or are failing. */
    public boolean hasSent() {
        return hasSent;
    }

    /** Fails all that waits. Nothing may be submitted or asked afterwards. */
    public void close() {
        isClosed = true;
        String why = "the client was closed";
        drop(current, why);
        drop(candidate, why);
        session.fail(RequestFailure.STOPPED, why);
        questions.fail(System.nanoTime(), 0, RequestFailure.STOPPED, why);
    }

    private static void drop(@Nullable Contact contact, String why) {
        if (contact != null) {
            contact.connection.close(why);
        }
    }

    private void wake() {
        if (!isDue && !isClosed) {
            isDue = true;
            loop.execute(step);
        }
    }

    private void step() {
        isDue = false;
        if (isClosed || (session.isIdle() && questions.isIdle())) {
            return;
        }
        if (!isTicking) {
            isTicking = true;
            loop.schedule(this::tick, Math.min(timeout, patience) / TICKS_PER_TIMEOUT, TimeUnit.NANOSECONDS);
        }
        if (current != null) {
            current.send();
        } else if (candidate == null && dialsInTick++ < addresses.size()) {
            dialNext();
        }
    }

    private void tick() {
        isTicking = false;
        dialsInTick = 0;
        long now = System.nanoTime();
        if (!session.isIdle() && now - session.since() >= patience) {
            session.fail(RequestFailure.TIMEOUT, overdue());
        }
        if (questions.isOverdue(now, patience)) {
            questions.fail(now, patience, RequestFailure.TIMEOUT, overdue());
        }
        if (current != null) {
            retry(current, now);
        }
        step();
    }

    private String overdue() {
        return "the log '" + self.address() + "' gave no answer for " + TimeUnit.NANOSECONDS.toMillis(patience)
                + " ms: " + trouble;
    }

    private void retry(Contact contact, long now) {
        // what may still be under way, in either direction, is not sent or asked for again
        long transit = (long) Math.min(patience / 4.0, (double) timeout * (double) session.unanswered() / SLOW_LINK);
        long quiet = now - contact.arrivingAt;
        long stalled = session.isIdle() ? 0 : Math.min(quiet, now - session.since() - transit);
        long silence = Math.max(stalled, questions.isIdle() ? 0 : Math.min(quiet, now - questions.since() - transit));
        if (contact.connection.isFlushed()) {
            if (!contact.leads
                    || contact.position == null
                    || Math.max(silence, transit) > timeout / TICKS_PER_TIMEOUT) {
                contact.poll();
            }
            if (Math.min(stalled, now - repeatedAt) >= timeout / 2) {
                contact.repeat();
            }
            if (quiet >= timeout / 2) {
                questions.repeat(contact.connection, now, timeout / 2);
            }
            contact.connection.flush();
        }
        // the wait grows, or a slow link would never finish a large chunk
        if (candidate == null && Math.min(silence, now - movedAt) >= timeout << Math.min(fruitlessMoves / 2, 3)) {
            fruitlessMoves++;
            movedAt = now;
            dialNext();
        }
    }

    private void dialNext() {
        next %= addresses.size();
        if (current != null && current.address.equals(addresses.get(next))) {
            next = (next + 1) % addresses.size();
        }
        dial(addresses.get(next++));
    }

    private void dial(HostPort address) {
        drop(candidate, "another member leads");
        try {
            Contact contact = new Contact(address);
            candidate = contact;
            contact.connection.onClose(contact::closed);
        } catch (ChannelException e) {
            trouble = "no socket can be opened: " + e.getCause();
        }
    }

    /** Learns the members' addresses, and begins to move to the leader. */
    private void learn(Contact from, ReplicaStatus position) {
        if (position.members().isEmpty()) {
            trouble = from.name + " has not bootstrapped or joined it yet; a new log needs all its members up";
            return;
        }
        addresses = new ArrayList<>(seeds);
        HostPort leader = null;
        for (ReplicaStatus.Member member : position.members()) {
            try {
                HostPort address = HostPort.parse(member.seat().address()).allowed(goesAnywhere);
                if (!addresses.contains(address)) {
                    addresses.add(address);
                }
                leader = member.seat().name().equals(position.leader()) ? address : leader;
            } catch (IllegalArgumentException e) {
                self.notices().accept("cannot connect to " + member.seat().name() + ": " + e.getMessage());
            }
        }
        trouble = position.leader() == null
                ? from.name + " knows no leader, as when no majority of the voters is up; earshot log status says why"
                : from.name + " says that " + position.leader() + " leads; check that " + position.leader()
                        + " can be reached from here, and whether earshot log status shows a lag or a slow disk";
        long now = System.nanoTime();
        boolean wasTried = leader != null && leader.equals(leaderTried) && now - leaderTriedAt < 2 * timeout;
        if (leader != null && !from.name.equals(position.leader()) && !wasTried) {
            leaderTried = leader;
            leaderTriedAt = now;
            dial(leader);
        }
    }

    /** The connection to one member. */
    private final class Contact implements FramedTcpConnection.Receiver {
        final HostPort address;
        final FramedTcpConnection connection;
        String name = "";
        boolean leads;

        /** When a part of a reply came last. */
        long arrivingAt = System.nanoTime() - patience;

        /** Chunks wait for a position that names the members, and whose slot a new session may begin with. */
        private @Nullable ReplicaStatus position;

        private long polledAt;

        Contact(HostPort address) {
            this.address = address;
            ConnectionHello own = ConnectionHello.of(self, new byte[0]);
            this.connection =
                    FramedTcpConnection.dial(loop, address, FramedTcpConnection.ANYBODY, self, own, this::greet);
        }

        private FramedTcpConnection.Receiver greet(FramedTcpConnection unused, ConnectionHello member) {
            if (member.isClient()) {
                throw new RefusedException("both ends are clients");
            }
            name = member.name();
            timeout = EnvelopeFormat.within(member.timeout(), TICKS_PER_TIMEOUT, Long.MAX_VALUE >> 4);
            return this;
        }

        @Override
        public int largest() {
            return ClientWireFormat.LARGEST_REPLY;
        }

        @Override
        public void opened() {
            poll();
        }

        void closed() {
            if (this == current || (this == candidate && current == null)) {
                trouble = connection.failure() + CHECK_MEMBERS;
            }
            current = this == current ? null : current;
            candidate = this == candidate ? null : candidate;
            wake();
        }

        void poll() {
            polledAt = System.nanoTime();
            connection.sendSoon(ClientWireFormat.question(0, ClientQuery.Kind.STATUS, new byte[0]));
        }

        void send() {
            ReplicaStatus known = position;
            for (RequestChunk chunk; known != null && (chunk = session.next(Math.max(0, known.slot()))) != null; ) {
                hasSent = true;
                write(chunk);
            }
            if (!questions.isIdle()) {
                questions.send(connection, System.nanoTime());
            }
            connection.flush();
        }

        void repeat() {
            repeatedAt = System.nanoTime();
            session.repeat(this::write);
        }

        private void write(RequestChunk chunk) {
            connection.write(ClientWireFormat.relay(chunk));
        }

        @Override
        public void receive(byte kind, ByteBuffer in) {
            long now = System.nanoTime();
            // the members may change under one leader, and the client needs them when that one is gone
            if (now - polledAt >= 2 * timeout) {
                poll();
            }
            if (kind == EnvelopeFormat.PING) {
                return;
            }
            EnvelopeFormat.require(kind == EnvelopeFormat.REPLY, EnvelopeFormat.UNKNOWN);
            leads = EnvelopeFormat.flag(in);
            ClientReply reply = ClientWireFormat.reply(in);
            if (reply instanceof ClientReply.Applied applied) {
                applied(applied.answers(), now);
            } else if (reply instanceof ClientReply.Value value) {
                fruitlessMoves = 0;
                questions
                        .answered(value.id(), ClientQuery.OfState.class, now)
                        .ifPresent(query -> query.answered(value.index(), value.bytes()));
            } else if (reply instanceof ClientReply.Described described) {
                described(described.id(), described.position(), now);
            } else if (reply instanceof ClientReply.Refused refused) {
                questions
                        .answered(refused.id(), ClientQuery.class, now)
                        .ifPresent(query -> query.refused(refused.why()));
            } else {
                connection.close(((ClientReply.Unavailable) reply).why());
            }
        }

        private void applied(ChunkAnswers answers, long now) {
            if (answers.isEvicted() && answers.session() == session.id()) {
                position = null;
                poll();
            }
            fruitlessMoves = 0;
            session.answered(answers, now);
        }

        private void described(long id, ReplicaStatus latest, long now) {
            if (this == candidate) {
                Contact old = current;
                current = this;
                candidate = null;
                drop(old, "the client has moved");
                movedAt = now;
                repeat();
                questions.repeat(connection, now, 0);
            } else if (position != null && !Objects.equals(position.leader(), latest.leader())) {
                repeat();
            }
            position = latest.members().isEmpty() ? null : latest;
            if (!stays) {
                learn(this, latest);
            }
            // the leader, which the client is about to reach, knows more
            if (candidate == null || !questions.defer(id)) {
                questions
                        .answered(id, ClientQuery.OfPosition.class, now)
                        .ifPresent(status -> status.answered(name, latest));
            }
        }

        @Override
        public void arriving() {
            arrivingAt = System.nanoTime();
        }

        @Override
        public void drained() {
            wake();
        }
    }
}
