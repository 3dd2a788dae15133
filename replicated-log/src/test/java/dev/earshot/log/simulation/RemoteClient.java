package dev.earshot.log.simulation;

import dev.earshot.log.data.ChunkAnswers;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.session.RequestFailure;
import dev.earshot.log.session.SessionRequest;
import dev.earshot.log.session.SessionSender;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A {@link SessionSender} outside the group. It is connected to one member at a time, and moves on when that is silent. */
final class RemoteClient {
    final LogOracle ledger;
    private final World world;
    private final String name;
    private final SessionSender session;
    private @Nullable Connection connection;
    private long commit;
    private boolean watching;

    RemoteClient(World world, LogOracle ledger, String name) {
        this.world = world;
        this.ledger = ledger;
        this.name = name;
        this.session = new SessionSender(world.random::nextLong);
    }

    void submit(SessionRequest request) {
        session.add(request, world.time.now());
        if (connection == null) {
            connect();
        }
        flush();
        watch();
    }

    private void watch() {
        if (watching || session.isIdle()) {
            return;
        }
        watching = true;
        long patience = world.about(Scenario.TIMEOUT);
        world.time.after(patience, () -> {
            watching = false;
            long silence = session.isIdle() ? 0 : world.time.now() - session.since();
            if (silence > world.scenario.settings().patience()) {
                session.fail(RequestFailure.TIMEOUT, "no answer came");
            } else if (silence >= patience) {
                connect();
            }
            watch();
        });
    }

    private void connect() {
        if (connection != null) {
            connection.close();
        }
        List<Machine> running =
                world.machines.stream().filter(each -> each.member() != null).toList();
        connection =
                running.isEmpty() ? null : new Connection(world.anyOf(running).member());
        if (connection != null) {
            world.trace(name, () -> "connects to " + connection.member);
            commit = Math.max(
                    commit, connection.member.replica(ledger).position().slot());
            session.repeat(connection::send);
            flush();
        }
    }

    private void flush() {
        while (connection != null) {
            RequestChunk chunk = session.next(commit);
            if (chunk == null) {
                return;
            }
            connection.send(chunk);
        }
    }

    @Override
    public String toString() {
        return name;
    }

    /** Both directions keep their order. */
    private final class Connection {
        private final Member member;
        private final long latency = world.about(world.scenario.latency());
        private final Set<Long> sessions = new TreeSet<>();

        Connection(Member member) {
            this.member = member;
        }

        private void back(ChunkAnswers answers) {
            world.time.after(latency, () -> receive(answers));
        }

        void send(RequestChunk chunk) {
            sessions.add(chunk.session());
            world.time.after(
                    latency, () -> member.run(() -> member.replica(ledger).relay(chunk, this::back)));
        }

        void close() {
            world.time.after(latency, () -> member.run(() -> sessions.forEach(member.replica(ledger)::forget)));
        }

        private void receive(ChunkAnswers answers) {
            if (equals(connection)) {
                if (answers.isEvicted()) {
                    world.count(Event.SESSION_EVICTED);
                    commit = Math.max(commit, member.replica(ledger).position().slot());
                }
                session.answered(answers, world.time.now());
                flush();
            }
        }
    }
}
