package dev.earshot.runtime.node;

import dev.earshot.runtime.codec.ByteReader;
import dev.earshot.runtime.codec.MalformedException;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.wire.Connection;
import dev.earshot.runtime.wire.Frame;
import dev.earshot.runtime.wire.InstanceState;
import dev.earshot.runtime.wire.MemberStatus;
import dev.earshot.runtime.wire.Reply;
import dev.earshot.runtime.wire.Wire;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Serves the users of a member: clients on a connection, and callers in this JVM. Both run on their own threads. */
final class Requests {
    /** A client waits for the member after so many bytes of requests. Until then, all that it sends can share a sync. */
    private static final int BYTES_AHEAD = 1 << 18;

    private final int self;
    private final int mostInstances;
    private final Wire wire;
    private final NodeMachine<?> machine;
    private final MemberThread thread;
    private final Notices notices;
    private final Supplier<CompletableFuture<MemberStatus>> status;
    /** Bounds the open proposals and reads. It is wider than the bound on instances, which only the member's thread can check. */
    private final Semaphore proposals;

    Requests(
            int self,
            int mostInstances,
            Wire wire,
            NodeMachine<?> machine,
            MemberThread thread,
            Notices notices,
            Supplier<CompletableFuture<MemberStatus>> status) {
        this.self = self;
        this.mostInstances = mostInstances;
        this.wire = wire;
        this.machine = machine;
        this.thread = thread;
        this.notices = notices;
        this.status = status;
        this.proposals = new Semaphore(3 * mostInstances);
    }

    /** A client can be only a little ahead of the member, so TCP holds back one that floods it. */
    void serve(Connection client) throws IOException {
        Consumer<Reply> asker = reply -> client.send(out -> wire.write(reply, out));
        try {
            long ahead = 0;
            while (!thread.isStopping()) {
                List<Frame.Input> inputs = new ArrayList<>();
                AtomicBoolean asked = new AtomicBoolean();
                ByteReader requests = client.read();
                ahead += requests.remaining();
                wire.readRequests(requests, inputs::add, () -> asked.set(true));
                CompletableFuture<MemberStatus> answer = asked.get() ? status.get() : null;
                CompletableFuture<?> taken = inputs.isEmpty()
                        ? CompletableFuture.completedFuture(null)
                        : thread.ask(() -> {
                            inputs.forEach(input -> machine.requestOfClient(input, asker));
                            return null;
                        });
                if (answer != null && tell(client, answer.join()).isDiskHung()) {
                    // once it has read that, the client is to turn to other members
                    client.read();
                    return;
                }
                if (ahead >= BYTES_AHEAD && !inputs.isEmpty()) {
                    taken.join();
                    ahead = 0;
                }
            }
        } catch (MalformedException e) {
            notices.refuse("a client: " + e.getMessage());
        } finally {
            thread.execute(() -> machine.forget(asker));
        }
    }

    private static MemberStatus tell(Connection client, MemberStatus now) {
        client.send(out -> Wire.write(now, out));
        client.flush();
        return now;
    }

    CompletableFuture<Object> propose(int group, long instance, Object value) {
        Frame.Input input = wire.input(self, group, instance, value);
        if (!thread.isStopping() && !proposals.tryAcquire()) {
            return CompletableFuture.failedFuture(busy());
        }
        return thread.later(future -> machine.request(input, reply -> {
            proposals.release();
            switch (reply.kind()) {
                case OUTPUT, LEARNED -> future.complete(reply.value());
                case FAILED -> future.completeExceptionally(ProcessFailure.reported((String) reply.value(), false));
                case ABSENT -> future.completeExceptionally(new NoResultException(instance));
                case BUSY -> future.completeExceptionally(reply.isUnanswered() ? Unanswered.failure(instance) : busy());
            }
            MemberThread.clearInterrupt();
        }));
    }

    CompletableFuture<Optional<Object>> read(int group, long instance) {
        wire.requireInstance("read", group, instance);
        if (!thread.isStopping() && !proposals.tryAcquire()) {
            return CompletableFuture.failedFuture(busy());
        }
        return thread.later(future -> machine.read(group, instance, state -> {
            proposals.release();
            if (state.kind() == InstanceState.Kind.GONE) {
                future.completeExceptionally(new NoResultException(instance));
            } else if (state.kind() == InstanceState.Kind.UNANSWERED) {
                future.completeExceptionally(Unanswered.failure(instance));
            } else {
                future.complete(Optional.ofNullable(state.result()));
            }
            MemberThread.clearInterrupt();
        }));
    }

    CompletableFuture<Void> forget(int group, long last) {
        wire.requireInstance("forget", group, last);
        return thread.later(future -> machine.giveUp(group, last, () -> {
            future.complete(null);
            MemberThread.clearInterrupt();
        }));
    }

    private RejectedExecutionException busy() {
        return new RejectedExecutionException("p" + self + " has " + mostInstances
                + " proposals without a result; wait for some, or raise most-instances");
    }
}
