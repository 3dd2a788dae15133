package dev.earshot.log;

import dev.earshot.log.data.LogLimits;
import dev.earshot.log.data.MembershipChange;
import dev.earshot.log.ports.StateMachinePort;
import dev.earshot.log.shell.HostEventLoop;
import dev.earshot.log.shell.HostRunner;
import dev.earshot.log.shell.OpenLog;
import java.io.IOException;
import java.io.InputStream;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One log at one member, with that member's state machine. Any thread may call it, at the leader or elsewhere.
 *
 * <p>Futures complete on the host's thread, and fail with a {@link LogException}. A callback there may append and read,
 * but must not block: {@code join} and {@code get} throw instead. Cancelling a future does not withdraw its command.
 *
 * <p>With the counter of {@link StateMachine}:
 *
 * <pre>{@code
 * log.append(new byte[] {2}).join();
 * long total = log.read(Read.LINEARIZABLE, counter -> counter.sum).join().value();
 * }</pre>
 *
 * @param <S> the state machine
 */
public final class ReplicatedLog<S extends StateMachine> implements AutoCloseable {
    /** The largest command: 1 MiB. */
    public static final int MAX_COMMAND_BYTES = LogLimits.COMMAND;

    final HostRunner shell;
    final OpenLog open;
    private final S machine;
    private volatile boolean isClosed;

    /** Opens it, on the loop. */
    ReplicatedLog(HostRunner shell, String name, S machine) {
        this.shell = shell;
        this.machine = machine;
        this.open = shell.open(name, new Machine(machine, shell::captured), machine::query);
    }

    /** The name under which it was opened. */
    public String name() {
        return open.name();
    }

    /**
     * Appends a command, and completes with its answer once this member has applied it. It is applied at most once,
     * whoever leads meanwhile. Commands are applied in the order of the calls. This call never blocks: beyond
     * {@link LogHost.Builder#pendingBytes} the future fails at once. The command is copied.
     */
    public CompletableFuture<Result<byte[]>> append(byte[] command) {
        if (Objects.requireNonNull(command, "the command is null").length > MAX_COMMAND_BYTES) {
            return CompletableFuture.failedFuture(LogException.tooLarge(command.length));
        }
        return new PendingRequest.Append(this, command.clone()).send();
    }

    /**
     * Reads this member's state machine once it is as recent as the guarantee demands. It need not see a command whose
     * future has not completed.
     *
     * @param query runs on the host's thread; it changes nothing, and returns nothing that later commands change. What
     *     it throws fails the future.
     */
    public <T extends @Nullable Object> CompletableFuture<Result<T>> read(
            Read guarantee, Function<? super S, T> query) {
        Objects.requireNonNull(guarantee, "the guarantee is null");
        Objects.requireNonNull(query, "the query is null");
        return new PendingRequest.Query<S, T>(this, guarantee, machine, query).send();
    }

    /** How the log stands at this member, also after it has stopped. Other threads wait for the host's current step. */
    public LogStatus status() {
        return shell.loop()
                .call(() -> LogStatus.of(name(), shell.name(), open.replica().position()));
    }

    /**
     * Adds a member, promotes a learner, or gives a voter a new address. A new member votes once it has caught up, so
     * the quorum never waits for it. The future completes when the change is in effect.
     *
     * @param address as {@code host:port}; empty keeps that of a member
     * @throws IllegalArgumentException if the name or the address is malformed
     * @throws dev.earshot.runtime.core.RefusedException if the address needs TLS
     */
    public CompletableFuture<Void> addVoter(String name, String address) {
        return change(MembershipChange.Kind.VOTER, name, checked(address));
    }

    /** As {@link #addVoter}, for a member that applies the log and does not vote. It also demotes a voter. */
    public CompletableFuture<Void> addLearner(String name, String address) {
        return change(MembershipChange.Kind.LEARNER, name, checked(address));
    }

    /** Removes a member. If it leads, the next voter takes over. */
    public CompletableFuture<Void> remove(String name) {
        return change(MembershipChange.Kind.REMOVE, name, "");
    }

    /** Makes this voter the leader. It is refused if the voter is down, or is still behind after two timeouts. */
    public CompletableFuture<Void> handOver(String name) {
        return change(MembershipChange.Kind.LEAD, name, "");
    }

    private String checked(String address) {
        if (!Objects.requireNonNull(address, "the address is null").isEmpty()) {
            shell.transport().check(address);
        }
        return address;
    }

    private CompletableFuture<Void> change(MembershipChange.Kind kind, String name, String address) {
        return new PendingRequest.Reconfiguration(this, new MembershipChange(kind, NameValidator.member(name), address))
                .send();
    }

    /**
     * Completes when the log or its host is closed. It fails with the reason if the log stops here by itself: its state
     * machine threw, its state differs from that of the others, or the host failed.
     */
    public CompletableFuture<Void> stopped() {
        return open.stopped().copy();
    }

    /** Closes the log at this member, which keeps its seat and its files. Requests that still wait fail. A host opens a log once. */
    @Override
    public void close() {
        isClosed = true;
        CompletableFuture<?> closed = shell.loop().execute(() -> shell.close(open));
        if (!HostEventLoop.isAnyLoop()) {
            closed.join();
        }
    }

    @Nullable
    String refusal() {
        return isClosed ? "the log '" + name() + "' is closed at " + shell.name() : shell.refusal();
    }

    String whyStopped() {
        String refusal = refusal();
        return refusal != null ? refusal : String.valueOf(open.replica().stopped());
    }

    record Machine(StateMachine machine, Runnable onCapture) implements StateMachinePort {
        private static final byte[] NO_ANSWER = {};

        @Override
        public void advance(long millis) {
            machine.advance(millis);
        }

        /** The log keeps the command for its peers and the answer for a repeated request, so it shares neither. */
        @Override
        public byte[] apply(byte[] command) {
            return Objects.requireNonNullElse(machine.apply(command.clone()), NO_ANSWER)
                    .clone();
        }

        @Override
        public byte[] prolong(byte[] command, long millis) {
            return machine instanceof LogInternals.Expiring expiring ? expiring.prolong(command, millis) : command;
        }

        @Override
        public long digest() {
            return machine.digest();
        }

        @Override
        public Capture snapshot() {
            onCapture.run();
            return Objects.requireNonNull(machine.snapshot(), "snapshot returned null")::writeTo;
        }

        @Override
        public boolean snapshotsInBackground() {
            return machine.snapshotsInBackground();
        }

        @Override
        public void restore(InputStream in) throws IOException {
            machine.restore(in);
        }
    }
}
