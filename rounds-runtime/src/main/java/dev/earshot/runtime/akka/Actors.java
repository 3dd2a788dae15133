package dev.earshot.runtime.akka;

import akka.Done;
import akka.actor.Cancellable;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.MailboxSelector;
import akka.actor.typed.PostStop;
import akka.actor.typed.Props;
import akka.actor.typed.Terminated;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.specs.RoundProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** The members of a group as actors, in their own actor system or the application's, with an alarm that wakes them. */
final class Actors implements AutoCloseable {
    private static final AtomicLong GROUPS = new AtomicLong();

    private final Runnable terminate;
    private final CompletableFuture<?> terminated;
    private final Alarm alarm;

    private Actors(Runnable terminate, CompletableFuture<?> terminated, Alarm alarm) {
        this.terminate = terminate;
        this.terminated = terminated;
        this.alarm = alarm;
    }

    /** Starts an actor for each of the members p0, p1, … and connects the mailboxes with them. */
    static <P extends RoundProcess<?, ?>> Actors start(
            List<MemberMachine<P>> members, Mailboxes<P> mailboxes, int threads) {
        Alarm alarm = new Alarm();
        CompletableFuture<List<ActorRef<MemberCommand<P>>>> spawned = new CompletableFuture<>();
        Behavior<Void> guardian = Behaviors.setup(context -> {
            try {
                spawned.complete(spawn(context, members, mailboxes, alarm));
                return Behaviors.empty();
            } catch (Throwable thrown) {
                // whoever starts the group waits for this
                spawned.completeExceptionally(thrown);
                return Behaviors.stopped();
            }
        });
        try {
            ActorSystem<Void> created = ActorSystem.create(guardian, "earshot", config(threads));
            mailboxes.connect(spawned.join());
            return new Actors(created::terminate, created.getWhenTerminated().toCompletableFuture(), alarm);
        } catch (Throwable thrown) {
            alarm.close();
            throw thrown;
        }
    }

    /** The same in the application's system. It does not wait for the actors, so an actor may call it. */
    static <P extends RoundProcess<?, ?>> Actors startIn(
            ActorSystem<?> system, List<MemberMachine<P>> members, Mailboxes<P> mailboxes) {
        Alarm alarm = new Alarm();
        String name = "earshot-group-" + GROUPS.incrementAndGet();
        // the application's default mailbox may drop commands; Mailboxes and Intake bound this one
        Props props = MailboxSelector.fromConfig("akka.actor.mailbox.unbounded-queue-based")
                .withDispatcherFromConfig("earshot.rounds-dispatcher");
        List<ActorRef<MemberCommand<P>>> actors = new ArrayList<>();
        for (int p = 0; p < members.size(); p++) {
            actors.add(system.systemActorOf(
                    MemberActor.create(members.get(p), mailboxes, alarm, p), name + "-p" + p, props));
        }
        mailboxes.connect(actors);
        CompletableFuture<Void> terminated = new CompletableFuture<>();
        system.systemActorOf(watching(actors, terminated), name, props);
        terminated.thenRun(alarm::close);
        return new Actors(() -> mailboxes.everybody(new MemberActor.Stop<>()), terminated, alarm);
    }

    private static Behavior<Void> watching(List<? extends ActorRef<?>> actors, CompletableFuture<Void> terminated) {
        return Behaviors.setup(context -> {
            actors.forEach(context::watch);
            AtomicInteger left = new AtomicInteger(actors.size());
            return Behaviors.receive(Void.class)
                    .onSignal(
                            Terminated.class,
                            one -> left.decrementAndGet() == 0 ? Behaviors.stopped() : Behaviors.same())
                    .onSignal(PostStop.class, all -> {
                        terminated.complete(null);
                        return Behaviors.same();
                    })
                    .build();
        });
    }

    /** Has coordinated shutdown run this action and wait for the actors. It also runs when they have stopped. */
    void onShutdown(ActorSystem<?> system, Runnable stop) {
        Supplier<CompletionStage<Done>> task = () -> {
            stop.run();
            return terminated.thenApply(any -> Done.done());
        };
        try {
            String phase = system.settings().config().getString("earshot.shutdown-phase");
            Cancellable added =
                    CoordinatedShutdown.get(system).addCancellableTask(phase, "stop a group of Earshot", task);
            terminated.thenRun(added::cancel).thenRun(stop);
        } catch (RuntimeException e) {
            stop.run();
            throw e;
        }
    }

    private static <P extends RoundProcess<?, ?>> List<ActorRef<MemberCommand<P>>> spawn(
            ActorContext<Void> context, List<MemberMachine<P>> members, Mailboxes<P> mailboxes, Alarm alarm) {
        List<ActorRef<MemberCommand<P>>> actors = new ArrayList<>();
        for (int p = 0; p < members.size(); p++) {
            actors.add(context.spawn(
                    MemberActor.create(members.get(p), mailboxes, alarm, p),
                    "p" + p,
                    DispatcherSelector.fromConfig("earshot.dispatcher")));
        }
        return actors;
    }

    /** Does something after this delay, unless all have stopped by then. */
    Future<?> after(Duration time, Runnable what) {
        return alarm.after(time, what);
    }

    /** The number of pending wake-ups. */
    int alarms() {
        return alarm.queued();
    }

    /** Asks all actors to stop. */
    void terminate() {
        terminate.run();
        alarm.close();
    }

    /** Complete when all actors have stopped. */
    CompletableFuture<?> terminated() {
        return terminated;
    }

    /** Stops all actors; returns when they have stopped. */
    @Override
    public void close() {
        terminate();
        terminated().join();
    }

    private static Config config(int threads) {
        String pool = "earshot.dispatcher.fork-join-executor.";
        return ConfigFactory.parseMap(Map.of(pool + "parallelism-min", threads, pool + "parallelism-max", threads))
                .withFallback(ConfigFactory.parseResources(Actors.class.getClassLoader(), "earshot-akka.conf"))
                .withFallback(ConfigFactory.defaultReference(ActorSystem.class.getClassLoader()))
                .resolve();
    }
}
