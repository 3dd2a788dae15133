package dev.earshot.log.typed;

import akka.actor.DeadLetterSuppression;
import akka.actor.NoSerializationVerificationNeeded;
import akka.actor.typed.ActorRef;
import akka.actor.typed.Behavior;
import akka.actor.typed.MailboxSelector;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.Behaviors;
import akka.pattern.StatusReply;
import dev.earshot.log.LogException;
import dev.earshot.log.Read;
import dev.earshot.log.ReplicatedLog;
import dev.earshot.log.Result;
import dev.earshot.log.StateMachine;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;

/**
 * A typed actor in front of a {@link ReplicatedLog}. The log keeps its own thread and connections, and whoever opened
 * its host closes that. The actor stops when the log is closed, and fails when the log stops by itself.
 *
 * <p>The error in a reply is the log's {@link LogException}. A command that never reached the log gets a
 * {@link RejectedExecutionException} if the mailbox was full, or a {@link CancellationException} if the actor stopped.
 *
 * <p>This spawns the actor, and appends a command:
 *
 * <pre>{@code
 * var counter = context.spawn(LogBehavior.create(log), "counter", LogBehavior.props());
 * counter.tell(new LogBehavior.Append<>(new byte[] {5}, answerTo));
 * }</pre>
 */
public final class LogBehavior {
    /** A message to the actor, from its own actor system: commands and replies have no serializer. */
    public interface Command<S> extends NoSerializationVerificationNeeded {}

    /** As {@link ReplicatedLog#append}. The commands of one sender are applied in order. */
    @SuppressWarnings("ArrayRecordComponent") // the log takes arrays
    public record Append<S>(byte[] command, ActorRef<StatusReply<Result<byte[]>>> replyTo) implements Command<S> {
        /** Rejects null, and copies the command. */
        public Append {
            command = Objects.requireNonNull(command, "command").clone();
            Objects.requireNonNull(replyTo, "replyTo");
        }
    }

    /** As {@link ReplicatedLog#read}. The query runs on the log's thread, so it must not touch an actor's state. */
    public record Query<S, T>(Read guarantee, Function<S, T> query, ActorRef<StatusReply<Result<T>>> replyTo)
            implements Command<S> {
        /** Rejects null. */
        public Query {
            Objects.requireNonNull(guarantee, "guarantee");
            Objects.requireNonNull(query, "query");
            Objects.requireNonNull(replyTo, "replyTo");
        }
    }

    private record Stopped<S>() implements Command<S>, DeadLetterSuppression {}

    private LogBehavior() {}

    /** The behavior for an open log, to be spawned with {@link #props}. */
    public static <S extends StateMachine> Behavior<Command<S>> create(ReplicatedLog<S> log) {
        CompletableFuture<Void> stopped = log.stopped();
        return Behaviors.setup(context -> {
            if (stopped.isDone()) {
                return end(stopped);
            }
            context.pipeToSelf(stopped, (done, failure) -> new Stopped<>());
            return Behaviors.receiveMessage(command -> {
                if (command instanceof Append<S> append) {
                    pipe(log.append(append.command()), append.replyTo());
                } else if (command instanceof Query<S, ?> query) {
                    read(log, query);
                } else {
                    return stopped.isDone() ? end(stopped) : Behaviors.unhandled();
                }
                return Behaviors.same();
            });
        });
    }

    /** Selects a bounded mailbox that answers the commands for which it has no room. A dispatcher may be added. */
    public static Props props() {
        return MailboxSelector.fromConfig("earshot.log.mailbox");
    }

    private static <S> Behavior<Command<S>> end(CompletableFuture<Void> stopped) {
        try {
            stopped.join();
            return Behaviors.stopped();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private static <S extends StateMachine, T> void read(ReplicatedLog<S> log, Query<S, T> query) {
        pipe(log.read(query.guarantee(), query.query()), query.replyTo());
    }

    private static <T> void pipe(CompletionStage<T> answer, ActorRef<StatusReply<T>> replyTo) {
        answer.whenComplete((value, failure) ->
                replyTo.tell(failure == null ? StatusReply.success(value) : StatusReply.error(failure)));
    }
}
