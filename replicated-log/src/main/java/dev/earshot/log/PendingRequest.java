package dev.earshot.log;

import dev.earshot.log.data.ChunkAnswers;
import dev.earshot.log.data.MembershipChange;
import dev.earshot.log.data.RequestChunk;
import dev.earshot.log.ports.ReadCallback;
import dev.earshot.log.replica.Replica;
import dev.earshot.log.session.RequestFailure;
import dev.earshot.log.session.SessionRequest;
import dev.earshot.log.shell.HostRunner;
import dev.earshot.log.shell.LoopTask;
import dev.earshot.log.shell.RequestByteBudget;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A user's request, which is also their future, the task in the inbox, and the replica's callback. */
abstract class PendingRequest<T extends @Nullable Object> extends LoopTask<T> {
    final ReplicatedLog<?> log;

    private PendingRequest(ReplicatedLog<?> log) {
        this.log = log;
    }

    /** What it takes of the budget. */
    int bytes() {
        return RequestByteBudget.OVERHEAD;
    }

    abstract void begin(Replica replica);

    /** Admits it or fails it, on any thread. */
    final CompletableFuture<T> send() {
        HostRunner shell = log.shell;
        boolean isNext = shell.loop().isNext();
        String refusal = log.refusal();
        if (refusal != null) {
            completeExceptionally(new LogException(LogException.Reason.STOPPED, false, refusal));
        } else if (!shell.budget().take(bytes(), isNext)) {
            completeExceptionally(new LogException(
                    LogException.Reason.OVERLOADED,
                    false,
                    "too many requests wait at " + shell.name() + ": the limit is "
                            + shell.budget().limit()
                            + " bytes; try again when some have completed, or raise pendingBytes"));
        } else if (isNext && this instanceof Append) {
            // only a command: a read may complete at once, and a chain of them would overflow the stack
            run();
        } else {
            shell.loop().post(this);
        }
        return this;
    }

    @Override
    protected final void run() {
        HostRunner shell = log.shell;
        if (shell.isStopped() || log.open.replica().stopped() != null) {
            fail(new LogException(LogException.Reason.STOPPED, false, log.whyStopped()));
            return;
        }
        try {
            begin(log.open.replica());
            shell.wake();
        } catch (Throwable e) {
            shell.fail(e);
            completeExceptionally(new LogException(LogException.Reason.STOPPED, true, log.whyStopped()));
        }
    }

    final void succeed(T value) {
        log.shell.budget().release(bytes());
        complete(value);
    }

    final void fail(Throwable failure) {
        log.shell.budget().release(bytes());
        completeExceptionally(failure);
    }

    /** A request that goes into the log. */
    private abstract static class Submitted<T extends @Nullable Object> extends PendingRequest<T>
            implements SessionRequest {
        private final byte[] command;

        Submitted(ReplicatedLog<?> log, byte[] command) {
            super(log);
            this.command = command;
        }

        @Override
        int bytes() {
            return RequestByteBudget.OVERHEAD + command.length;
        }

        @Override
        void begin(Replica replica) {
            replica.submit(this);
        }

        @Override
        public byte[] command() {
            return command;
        }

        @Override
        public void failed(RequestFailure failure, String message) {
            fail(LogException.of(failure, true, message));
        }
    }

    static final class Append extends Submitted<Result<byte[]>> {
        Append(ReplicatedLog<?> log, byte[] command) {
            super(log, command);
        }

        @Override
        public void answered(long index, byte[] answer) {
            if (answer == ChunkAnswers.OMITTED) {
                fail(new LogException(LogException.Reason.TOO_LARGE, true, ChunkAnswers.omitted(index)));
            } else {
                succeed(new Result<>(answer, index));
            }
        }
    }

    static final class Reconfiguration extends Submitted<@Nullable Void> {
        Reconfiguration(ReplicatedLog<?> log, MembershipChange change) {
            super(log, change.bytes());
        }

        @Override
        public RequestChunk.Kind kind() {
            return RequestChunk.Kind.CHANGE;
        }

        @Override
        @SuppressWarnings("NullAway") // it loses the nullness of a type argument through two superclasses
        public void answered(long index, byte[] refusal) {
            if (refusal == ChunkAnswers.OMITTED) {
                fail(new LogException(LogException.Reason.TOO_LARGE, true, ChunkAnswers.omitted(index)));
            } else if (refusal.length == 0) {
                succeed(null);
            } else {
                fail(new LogException(LogException.Reason.REFUSED, false, new String(refusal, StandardCharsets.UTF_8)));
            }
        }
    }

    static final class Query<S extends StateMachine, T extends @Nullable Object> extends PendingRequest<Result<T>>
            implements ReadCallback {
        private final Read guarantee;
        private final S machine;
        private final Function<? super S, T> query;

        Query(ReplicatedLog<S> log, Read guarantee, S machine, Function<? super S, T> query) {
            super(log);
            this.guarantee = guarantee;
            this.machine = machine;
            this.query = query;
        }

        @Override
        void begin(Replica replica) {
            if (guarantee == Read.STALE) {
                ready(replica.applied());
            } else {
                replica.read(guarantee == Read.LEASE, this);
            }
        }

        @Override
        public void ready(long index) {
            T value;
            try {
                value = query.apply(machine);
            } catch (Throwable e) {
                fail(e);
                return;
            }
            succeed(new Result<>(value, index));
        }

        @Override
        public void failed(RequestFailure failure, String message) {
            fail(LogException.of(failure, false, message));
        }
    }
}
