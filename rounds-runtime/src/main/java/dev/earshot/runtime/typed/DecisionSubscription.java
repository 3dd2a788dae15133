package dev.earshot.runtime.typed;

import akka.Done;
import akka.NotUsed;
import akka.actor.typed.ActorRef;
import akka.actor.typed.javadsl.Adapter;
import akka.stream.ActorAttributes;
import akka.stream.BoundedSourceQueue;
import akka.stream.Materializer;
import akka.stream.Supervision;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Sink;
import akka.stream.javadsl.Source;
import dev.earshot.runtime.node.Decision;
import dev.earshot.runtime.typed.MemberBehavior.Command;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import scala.util.Failure;
import scala.util.Success;
import scala.util.Try;

/**
 * One run of a stream of decisions. It is sent to the member until it is taken, since a supervisor's stash or a bounded
 * mailbox may drop it. A failure queues behind the decisions: Akka drops the content of a queue that fails.
 *
 * @param first present if the reader wants every instance from this one on, across restarts
 */
record DecisionSubscription<I, O>(
        OptionalLong first,
        BoundedSourceQueue<Try<Decision<O>>> queue,
        CompletableFuture<Done> ended,
        AtomicBoolean taken)
        implements Command<I, O> {
    private static final int LONGEST_RETRY_SECONDS = 32;

    static <I, O> Source<Decision<O>, NotUsed> source(ActorRef<Command<I, O>> member, OptionalLong first) {
        // a linked queue, which the member bounds
        var decisions = Source.<Try<Decision<O>>>queue(Integer.MAX_VALUE);
        return Source.fromMaterializer((materializer, attributes) -> decisions
                        .map(Try::get)
                        // a supervision strategy that resumes would skip the failure
                        .withAttributes(ActorAttributes.withSupervisionStrategy(Supervision.getStoppingDecider()))
                        .watchTermination((queue, ended) -> {
                            var stream = new DecisionSubscription<I, O>(
                                    first, queue, ended.toCompletableFuture(), new AtomicBoolean());
                            stream.watch(member, materializer);
                            stream.sendTo(member, 1);
                            return stream;
                        }))
                .mapMaterializedValue(stream -> NotUsed.notUsed());
    }

    private void watch(ActorRef<?> member, Materializer materializer) {
        var watch = Source.maybe()
                .watch(Adapter.toClassic(member))
                .toMat(Sink.ignore(), Keep.both())
                .run(materializer);
        watch.second().exceptionally(stopped -> {
            fail(stopped);
            return Done.done();
        });
        var unused = ended.whenComplete((done, failure) -> watch.first().complete(Optional.empty()));
    }

    private void sendTo(ActorRef<Command<I, O>> member, int seconds) {
        if (!taken.get() && !ended.isDone()) {
            member.tell(this);
            CompletableFuture.delayedExecutor(seconds, TimeUnit.SECONDS, Runnable::run)
                    .execute(() -> sendTo(member, Math.min(2 * seconds, LONGEST_RETRY_SECONDS)));
        }
    }

    boolean wants(long instance) {
        return instance >= first.orElse(1);
    }

    void offer(Decision<O> decision) {
        queue.offer(new Success<>(decision));
    }

    void fail(Throwable reason) {
        queue.offer(new Failure<>(reason));
    }
}
