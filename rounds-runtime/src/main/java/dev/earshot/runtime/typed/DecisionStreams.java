package dev.earshot.runtime.typed;

import akka.Done;
import akka.NotUsed;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import akka.stream.BoundedSourceQueue;
import akka.stream.BufferOverflowException;
import akka.stream.javadsl.Source;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.typed.MemberBehavior.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** The streams that read a member's decisions, each with a bounded backlog. */
final class DecisionStreams<O> {
    private static final int LONGEST_RETRY_SECONDS = 32;

    /** Sent until it is taken, since a supervisor's stash or a bounded mailbox may drop it. */
    record Subscribe<I, O>(BoundedSourceQueue<Decision<O>> queue, CompletableFuture<Done> ended, AtomicBoolean taken)
            implements Command<I, O> {}

    /** The retained decisions with which a stream starts enlarge its buffer. */
    private record Reader<O>(Subscribe<?, O> stream, int retained) {
        int backlog() {
            return stream.queue().size() - retained;
        }
    }

    private final List<Reader<O>> readers = new ArrayList<>();
    private final int buffer;
    private final int limit;

    /** The limit leaves room for the results of this many proposals that were accepted before the buffer was full. */
    DecisionStreams(int buffer, int mostOpen) {
        this.buffer = buffer;
        this.limit = 2 * buffer + mostOpen;
    }

    static <I, O> Source<Decision<O>, NotUsed> source(ActorRef<Command<I, O>> member) {
        // a linked queue, which the member bounds
        return Source.<Decision<O>>queue(Integer.MAX_VALUE)
                .watch(Adapter.toClassic(member))
                .watchTermination((queue, ended) -> {
                    var stream = new Subscribe<I, O>(queue, ended.toCompletableFuture(), new AtomicBoolean());
                    subscribe(member, stream, 1);
                    return NotUsed.notUsed();
                });
    }

    private static <I, O> void subscribe(ActorRef<Command<I, O>> member, Subscribe<I, O> stream, int seconds) {
        if (!stream.taken().get() && !stream.ended().isDone()) {
            member.tell(stream);
            CompletableFuture.delayedExecutor(seconds, TimeUnit.SECONDS, Runnable::run)
                    .execute(() -> subscribe(member, stream, Math.min(2 * seconds, LONGEST_RETRY_SECONDS)));
        }
    }

    void add(Subscribe<?, O> stream, List<Decision<O>> retained) {
        dropEnded();
        retained.forEach(stream.queue()::offer);
        readers.add(new Reader<>(stream, retained.size()));
    }

    private void dropEnded() {
        readers.removeIf(reader -> reader.stream().ended().isDone());
    }

    boolean isBehind() {
        dropEnded();
        return !readers.isEmpty() && readers.stream().anyMatch(reader -> reader.backlog() >= buffer);
    }

    void publish(Decision<O> decision) {
        dropEnded();
        readers.removeIf(reader -> {
            boolean overflows = reader.backlog() >= limit;
            if (overflows) {
                fail(
                        reader.stream(),
                        new BufferOverflowException(
                                "the stream is " + limit
                                        + " decisions behind; run it again for those that are retained, or raise stream-buffer"));
            } else {
                reader.stream().queue().offer(decision);
            }
            return overflows;
        });
    }

    void failAll(RuntimeException reason) {
        readers.forEach(reader -> fail(reader.stream(), reason));
        readers.clear();
    }

    static void fail(Subscribe<?, ?> stream, RuntimeException reason) {
        try {
            stream.queue().fail(reason);
        } catch (IllegalStateException e) {
            // the stream has ended meanwhile
        }
    }
}
