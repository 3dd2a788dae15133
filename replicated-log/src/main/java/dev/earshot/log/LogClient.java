package dev.earshot.log;

import dev.earshot.log.LogException.Reason;
import dev.earshot.log.data.ChunkAnswers;
import dev.earshot.log.data.LogLimits;
import dev.earshot.log.data.MembershipChange;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.net.ClientQuery;
import dev.earshot.log.net.ConnectionSettings;
import dev.earshot.log.net.HostPort;
import dev.earshot.log.net.LogClientSession;
import dev.earshot.log.net.NoticeThrottle;
import dev.earshot.log.ports.ReplicaStatus;
import dev.earshot.log.session.RequestFailure;
import dev.earshot.log.session.SessionRequest;
import dev.earshot.log.shell.HostEventLoop;
import dev.earshot.log.shell.LoopTask;
import dev.earshot.log.shell.RequestByteBudget;
import dev.earshot.runtime.akka.cluster.GroupConfig;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.text.DurationText;
import dev.earshot.runtime.tls.KeyFiles;
import dev.earshot.runtime.tls.Tls;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Uses a log from a process that is no member. It finds the leader and retries, and each command is applied once.
 *
 * <p>Thread-safe. A client has one thread, which completes its futures and must not be blocked. Futures fail with a
 * {@link LogException}.
 *
 * <p>This appends to the log "counter" of the members in a group file:
 *
 * <pre>{@code
 * try (LogClient client = LogClient.connect(GroupConfig.read(file), "counter")) {
 *     byte[] answer = client.append(new byte[] {3}).join().value();
 *     System.out.println(answer[0]);
 * }
 * }</pre>
 */
public final class LogClient implements AutoCloseable {
    private static final byte[] EMPTY = {};

    final String log;

    /** Held during a backup, since a connection carries one at a time. */
    final Object backups = new Object();

    private final boolean goesAnywhere;
    private final ConnectionSettings self;
    private final HostEventLoop loop;
    private final RequestByteBudget budget;
    private final LogClientSession caller;
    private volatile boolean isClosed;

    private LogClient(ConnectionSettings self, List<HostPort> addresses, Builder settings) {
        this.self = self;
        log = NameValidator.log(self.address());
        goesAnywhere = settings.insecure || self.tls().isPresent();
        budget = new RequestByteBudget(settings.pendingBytes);
        loop = new HostEventLoop(Tls.CLIENT, true);
        caller = new LogClientSession(loop.events(), self, addresses, settings.patience.toNanos(), goesAnywhere);
    }

    /** A builder with the default settings. */
    public static Builder builder() {
        return new Builder();
    }

    /** As {@link Builder#connect(GroupConfig, String)}, with the default settings. */
    public static LogClient connect(GroupConfig group, String log) {
        return builder().connect(group, log);
    }

    /** As {@link Builder#connect(List, String)}, with the default settings. */
    public static LogClient connect(List<String> addresses, String log) {
        return builder().connect(addresses, log);
    }

    /** Appends a copy of the command. Commands are applied in the order of these calls. */
    public CompletableFuture<Result<byte[]>> append(byte[] command) {
        return post(new Command(command.clone()));
    }

    /** Asks {@link StateMachine#query}. It may overtake commands that have no answer yet. */
    public CompletableFuture<Result<byte[]>> query(Read guarantee, byte[] query) {
        ClientQuery.Kind kind = switch (guarantee) {
            case LINEARIZABLE -> ClientQuery.Kind.LINEARIZABLE;
            case LEASE -> ClientQuery.Kind.LEASE;
            case STALE -> ClientQuery.Kind.STALE;
        };
        return ask(kind, query.clone());
    }

    /** A new client that asks only the member at this address; empty if this client may not go there. */
    Optional<LogClient> only(String address, Duration patience) {
        Builder settings = builder().patience(patience);
        settings.insecure = goesAnywhere;
        try {
            LogClient client =
                    new LogClient(self, List.of(HostPort.parse(address).allowed(goesAnywhere)), settings);
            client.caller.stay();
            return Optional.of(client);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    CompletableFuture<Result<byte[]>> ask(ClientQuery.Kind kind, byte[] query) {
        return post(new Query(kind, query));
    }

    /** The log as its leader sees it, or as another member does while no leader is within reach. */
    public CompletableFuture<LogStatus> status() {
        return post(new Status());
    }

    /** As {@link ReplicatedLog#addVoter}. */
    public CompletableFuture<Void> addVoter(String name, String address) {
        return change(MembershipChange.Kind.VOTER, name, address);
    }

    /** As {@link ReplicatedLog#addLearner}. */
    public CompletableFuture<Void> addLearner(String name, String address) {
        return change(MembershipChange.Kind.LEARNER, name, address);
    }

    /** As {@link ReplicatedLog#remove}. */
    public CompletableFuture<Void> remove(String name) {
        return change(MembershipChange.Kind.REMOVE, name, "");
    }

    /** As {@link ReplicatedLog#handOver}. */
    public CompletableFuture<Void> handOver(String name) {
        return change(MembershipChange.Kind.LEAD, name, "");
    }

    private CompletableFuture<Void> change(MembershipChange.Kind kind, String name, String address) {
        if (!address.isEmpty()) {
            check(HostPort.parse(address), goesAnywhere);
        }
        return post(new Reconfiguration(new MembershipChange(kind, NameValidator.member(name), address)));
    }

    private static void check(HostPort address, boolean goesAnywhere) {
        if (!goesAnywhere && !address.isLoopback()) {
            throw new RefusedException(
                    address + " is not a loopback address, and there is no TLS: anybody could answer in a member's"
                            + " place; give the builder tls(...), or call insecure()");
        }
    }

    private <T extends @Nullable Object> CompletableFuture<T> post(Call<T> call) {
        if (call.bytes.length > LogLimits.COMMAND) {
            call.completeExceptionally(LogException.tooLarge(call.bytes.length));
        } else if (budget.take(call.weight(), false)) {
            loop.post(call);
        } else {
            String why = "the client has " + budget.pending() + " bytes that wait for their answers, and the limit is "
                    + budget.limit() + "; wait for some of them, or raise pendingBytes";
            call.completeExceptionally(new LogException(Reason.OVERLOADED, false, why));
        }
        return call;
    }

    /** Fails all that waits, and ends the client's thread. */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored")
    public void close() {
        loop.execute(() -> {
            if (!isClosed) {
                isClosed = true;
                caller.close();
            }
        });
        loop.end();
        if (!HostEventLoop.isAnyLoop()) {
            loop.awaitEnd();
        }
    }

    /** A future that holds its bytes of the budget until it has an outcome. */
    private abstract class Call<T extends @Nullable Object> extends LoopTask<T> {
        final byte[] bytes;

        Call(byte[] bytes) {
            this.bytes = bytes;
        }

        final int weight() {
            return bytes.length + RequestByteBudget.OVERHEAD;
        }

        abstract void start();

        @Override
        protected final void run() {
            if (isClosed) {
                fail(new LogException(Reason.STOPPED, false, "the client was closed"));
            } else {
                start();
            }
        }

        final void succeed(T value) {
            budget.release(weight());
            complete(value);
        }

        final void fail(LogException why) {
            budget.release(weight());
            completeExceptionally(why);
        }
    }

    private abstract class Write<T extends @Nullable Object> extends Call<T> implements SessionRequest {
        Write(byte[] command) {
            super(command);
        }

        @Override
        final void start() {
            caller.submit(this);
        }

        @Override
        public final byte[] command() {
            return bytes;
        }

        @Override
        public final void failed(RequestFailure failure, String message) {
            fail(LogException.of(failure, caller.hasSent(), message));
        }
    }

    private final class Command extends Write<Result<byte[]>> {
        Command(byte[] command) {
            super(command);
        }

        @Override
        public void answered(long index, byte[] answer) {
            if (answer == ChunkAnswers.OMITTED) {
                fail(new LogException(Reason.TOO_LARGE, true, ChunkAnswers.omitted(index)));
            } else {
                succeed(new Result<>(answer, index));
            }
        }
    }

    private final class Reconfiguration extends Write<@Nullable Void> {
        Reconfiguration(MembershipChange change) {
            super(change.bytes());
        }

        @Override
        public RequestChunk.Kind kind() {
            return RequestChunk.Kind.CHANGE;
        }

        @Override
        @SuppressWarnings("NullAway") // it does not follow a nullable type argument through two classes
        public void answered(long index, byte[] refusal) {
            if (refusal == ChunkAnswers.OMITTED) {
                fail(new LogException(LogException.Reason.TOO_LARGE, true, ChunkAnswers.omitted(index)));
            } else if (refusal.length == 0) {
                succeed(null);
            } else {
                fail(new LogException(Reason.REFUSED, false, new String(refusal, StandardCharsets.UTF_8)));
            }
        }
    }

    private abstract class Ask<T> extends Call<T> implements ClientQuery {
        private final Kind kind;

        Ask(Kind kind, byte[] query) {
            super(query);
            this.kind = kind;
        }

        @Override
        final void start() {
            caller.ask(this);
        }

        @Override
        public final Kind kind() {
            return kind;
        }

        @Override
        public final byte[] bytes() {
            return bytes;
        }

        @Override
        public final void refused(String why) {
            fail(new LogException(Reason.REFUSED, false, "the query is refused: " + why));
        }

        @Override
        public final void failed(RequestFailure failure, String message) {
            fail(LogException.of(failure, false, message));
        }
    }

    private final class Query extends Ask<Result<byte[]>> implements ClientQuery.OfState {
        Query(Kind kind, byte[] query) {
            super(kind, query);
        }

        @Override
        public void answered(long index, byte[] answer) {
            succeed(new Result<>(answer, index));
        }
    }

    private final class Status extends Ask<LogStatus> implements ClientQuery.OfPosition {
        Status() {
            super(Kind.STATUS, EMPTY);
        }

        @Override
        public void answered(String member, ReplicaStatus position) {
            succeed(LogStatus.of(log, member, position));
        }
    }

    /** The settings of a client. */
    public static final class Builder {
        private Duration patience = Duration.ofSeconds(30);
        private long pendingBytes = 64 << 20;
        private Consumer<String> notices = LoggerFactory.getLogger(LogClient.class)::warn;
        private String group = "";
        private @Nullable KeyFiles keys;
        private boolean insecure;

        private Builder() {}

        /** Calls fail after this time without an answer: from 1 ms to 365 days, and 30 s by default. */
        public Builder patience(Duration patience) {
            if (patience.compareTo(Duration.ofMillis(1)) < 0 || patience.compareTo(Duration.ofDays(365)) > 0) {
                throw new IllegalArgumentException(
                        "the patience is " + DurationText.of(patience) + "; give from 1 ms to 365 days");
            }
            this.patience = patience;
            return this;
        }

        /** Calls fail at once while so many bytes wait for their answers; 64 MiB by default. */
        public Builder pendingBytes(long bytes) {
            if (bytes < 1) {
                throw new IllegalArgumentException("pendingBytes is " + bytes + "; give at least 1");
            }
            this.pendingBytes = bytes;
            return this;
        }

        /** Takes lines for the operator, such as why a member refuses the client. By default they go to SLF4J. */
        public Builder notices(Consumer<String> notices) {
            this.notices = Objects.requireNonNull(notices);
            return this;
        }

        /** The group's name and the files of its holder {@code client}, for {@link #connect(List, String)}. */
        public Builder tls(String group, KeyFiles files) {
            this.group = Objects.requireNonNull(group);
            this.keys = Objects.requireNonNull(files);
            return this;
        }

        /** Allows addresses that are not loopback without TLS. */
        public Builder insecure() {
            this.insecure = true;
            return this;
        }

        /**
         * A client of a log of the group. It connects when it is first used.
         *
         * @throws RefusedException if the group needs TLS and has none, or its files are not valid
         */
        public LogClient connect(GroupConfig group, String log) {
            NoticeThrottle once = new NoticeThrottle(notices);
            ConnectionSettings self = new ConnectionSettings(
                    group.name(), Tls.CLIENT, log, group.tls(Tls.CLIENT, insecure, once), 0, once);
            List<HostPort> addresses = group.members().stream()
                    .map(member -> new HostPort(member.host(), member.port()))
                    .toList();
            return new LogClient(self, addresses, this);
        }

        /**
         * A client of a log, of which one of these addresses must reach a member. It learns the others from there.
         *
         * @param addresses each as {@code host:port}
         * @throws RefusedException if they need TLS and have none, or its files are not valid
         */
        public LogClient connect(List<String> addresses, String log) {
            List<HostPort> parsed = addresses.stream().map(HostPort::parse).toList();
            if (parsed.isEmpty()) {
                throw new IllegalArgumentException("there is no address; give that of at least one member");
            }
            parsed.forEach(each -> check(each, insecure || keys != null));
            NoticeThrottle once = new NoticeThrottle(notices);
            Optional<Tls> tls = Optional.ofNullable(keys).map(files -> new Tls(files, group, Tls.CLIENT, once));
            return new LogClient(new ConnectionSettings(group, Tls.CLIENT, log, tls, 0, once), parsed, this);
        }
    }
}
