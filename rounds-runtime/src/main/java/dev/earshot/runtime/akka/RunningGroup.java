package dev.earshot.runtime.akka;

import akka.actor.typed.ActorSystem;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.member.Heartbeats;
import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.runtime.model.ModelContext;
import dev.earshot.runtime.monitor.CutWatch;
import dev.earshot.runtime.monitor.Looked;
import dev.earshot.runtime.monitor.Recorder;
import dev.earshot.runtime.text.DurationText;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/**
 * A group whose members run in this JVM, and the watch over all of them: it alone sees every input and every result.
 */
final class RunningGroup<P extends RoundProcess<?, ?>, O> {
    /** Members tell each other what is over where nobody has proposed anything for this many nanoseconds. */
    private static final long NOTICE = 1_000_000_000;

    final Faults faults;
    final int n;
    private final Protocol<P> protocol;
    private final GroupBuilder<?, ?> settings;
    private final Mailboxes<P> mailboxes;
    private final Actors actors;
    private final boolean ownsSystem;
    private final AtomicInteger inFlight = new AtomicInteger();
    private final AtomicReference<Looked> looked = new AtomicReference<>(Looked.NOTHING);
    private final Object proposing = new Object();
    private final Intake<P> intake;
    private final Set<CompletableFuture<ProcessStatus>> questions = ConcurrentHashMap.newKeySet();
    /** By process; empty if nobody is suspected. Only the actor of a process uses its element. */
    private final List<Heartbeats> heartbeats = new ArrayList<>();

    private long last;
    private volatile boolean stopped;
    private volatile boolean failed;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    /** The system is the application's, or null if the group is to have its own. */
    RunningGroup(GroupBuilder<?, ?> settings, Protocol<P> protocol, ActorSystem<?> system) {
        this.ownsSystem = system == null;
        this.settings = settings;
        this.protocol = protocol;
        this.faults = settings.faults;
        this.n = settings.n;
        this.mailboxes = new Mailboxes<>(n, settings.mailBound);
        this.intake = new Intake<>(n, Intake.PART, mailboxes::everybody);
        this.actors = actors(system);
        for (int p = 0; p < heartbeats.size(); p++) {
            Heartbeats own = heartbeats.get(p);
            mailboxes.tell(p, (member, now) -> member.suspectBy(own, now));
        }
        if (!ownsSystem) {
            actors.onShutdown(system, this::stop);
        }
    }

    private Actors actors(ActorSystem<?> system) {
        List<MemberMachine<P>> members = new ArrayList<>();
        for (int p = 0; p < n; p++) {
            members.add(member(Pid.of(p)));
        }
        return ownsSystem
                ? Actors.start(members, mailboxes, settings.threads)
                : Actors.startIn(system, members, mailboxes);
    }

    private MemberMachine<P> member(Pid p) {
        Faults.Sender sender = faults.from(p, n);
        ModelContext.of(sender.site()).startsAtFirstEvent();
        ProcessContext<P> context = ProcessContext.of(protocol, sender.site(), settings.policy);
        if (settings.sendable != null) {
            settings.sendable.guard(context);
        }
        if (settings.suspectAfter != null) {
            long patience = TimeUnit.NANOSECONDS.convert(settings.suspectAfter);
            heartbeats.add(new Heartbeats(context, sender, patience, this::carry));
        }
        return MemberMachine.builder(context, settings.through.apply(mailboxes.from(p.index())))
                .limits(settings.mostInstances, settings.archived)
                .seed(settings.seed)
                .noticesAfter(NOTICE)
                .timersPerTick(MemberActor.TIMERS)
                .faults(sender)
                .overseen()
                .retainUntilOver()
                .build();
    }

    private void carry(int to, Heartbeats.Heartbeat heartbeat) {
        mailboxes.tell(to, (member, now) -> heartbeats.get(to).receive(heartbeat, now));
    }

    CompletionStage<Decisions<O>> propose(List<?> inputs, Duration within) {
        if (within.isNegative() || within.isZero()) {
            throw new IllegalArgumentException(
                    "within = " + DurationText.of(within) + "; a deadline is longer than zero");
        }
        synchronized (proposing) {
            CompletionStage<Decisions<O>> stage = propose(last + 1, inputs);
            String late =
                    "instance " + last + " was not decided within " + TimeUnit.MILLISECONDS.convert(within) + " ms";
            if (stage instanceof Pending<?, ?>.Stage pending) {
                Future<?> alarm = actors.after(within, () -> pending.expire(new TimeoutException(late)));
                stage.whenComplete((decisions, thrown) -> alarm.cancel(false));
            }
            return stage;
        }
    }

    CompletionStage<Decisions<O>> propose(List<?> inputs) {
        synchronized (proposing) {
            return propose(last + 1, inputs);
        }
    }

    CompletionStage<Decisions<O>> proposeWatching(List<?> inputs, Runnable onResult) {
        synchronized (proposing) {
            return propose(last + 1, inputs, onResult);
        }
    }

    private void check(List<?> inputs) {
        Objects.requireNonNull(inputs, "inputs");
        if (inputs.size() != n) {
            throw new IllegalArgumentException(
                    inputs.size() + " inputs for a group of " + n + "; there is one for each of p0..p" + (n - 1));
        }
        protocol.requireGiven(inputs);
    }

    CompletionStage<Decisions<O>> propose(long number, List<?> inputs) {
        return propose(number, inputs, null);
    }

    private CompletionStage<Decisions<O>> propose(long number, List<?> inputs, Runnable onResult) {
        check(inputs);
        synchronized (proposing) {
            if (number <= last) {
                throw new IllegalArgumentException("instance " + number + " after instance " + last
                        + "; instance numbers must increase, so that late messages cannot reach a new instance");
            }
            if (stopped) {
                return CompletableFuture.failedStage(new RejectedExecutionException("the group is stopped"));
            }
            if (inFlight.get() >= settings.mostInstances) {
                return CompletableFuture.failedStage(new RejectedExecutionException(inFlight.get()
                        + " instances are in flight; wait for decisions before proposing more, or raise"
                        + " mostInstances"));
            }
            Pending<P, O> pending;
            try {
                pending = pending(number, protocol.inputs().copies(inputs), onResult);
            } catch (RuntimeException | Error e) {
                return CompletableFuture.failedStage(e);
            }
            inFlight.incrementAndGet();
            last = number;
            intake.add(pending);
            return pending.decisions();
        }
    }

    private Pending<P, O> pending(long number, List<?> inputs, Runnable onResult) {
        Pending<P, O> pending = new Pending<>(this, number, inputs, onResult);
        if (settings.recorded || settings.watched) {
            pending.observe(
                    settings.recorded ? new Recorder<>(protocol, inputs) : null,
                    settings.watched ? new CutWatch<>(protocol, inputs, pending::broken) : null);
        }
        return pending;
    }

    /** Every process has reported; they learn that with the next part of the proposals. */
    void settled(long number) {
        intake.settled(number);
    }

    /** Every process has reported, and somebody waits until all have left. */
    void over(long number) {
        mailboxes.everybody((member, now) -> member.over(number));
    }

    /** The instance is to be left by every process. */
    void abandon(long number) {
        intake.drain();
        mailboxes.everybody((member, now) -> member.abandon(number));
    }

    void finished(Looked at) {
        if (at.runs() > 0) {
            looked.accumulateAndGet(at, Looked::plus);
        }
        inFlight.decrementAndGet();
    }

    Looked looked() {
        return looked.get();
    }

    /** The code of a process threw. */
    void failed() {
        failed = true;
    }

    boolean hasFailed() {
        return failed;
    }

    boolean isStopped() {
        return stopped;
    }

    int inFlight() {
        return inFlight.get();
    }

    void crash(Pid p) {
        inOrder(checked(p), (member, now) -> member.crash());
    }

    void restart(Pid p) {
        synchronized (proposing) {
            long lastNumber = last;
            inOrder(checked(p), (member, now) -> member.restart(lastNumber));
        }
    }

    void pause(Pid p, Duration length) {
        inOrder(checked(p), (member, now) -> member.pause(length.toNanos(), now));
    }

    /** Tells the process so that it comes after what was proposed before, and before what is proposed afterwards. */
    private void inOrder(int p, MemberCommand<P> command) {
        synchronized (proposing) {
            intake.drain();
            mailboxes.tell(p, command);
        }
    }

    private int checked(Pid p) {
        if (p.index() >= n) {
            throw new IllegalArgumentException(p + " is not in this group; its processes are p0..p" + (n - 1));
        }
        return p.index();
    }

    CompletionStage<List<ProcessStatus>> status() {
        synchronized (proposing) {
            return stopped
                    ? CompletableFuture.failedStage(new RejectedExecutionException("the group is stopped"))
                    : inspect();
        }
    }

    private CompletionStage<List<ProcessStatus>> inspect() {
        intake.drain();
        List<CompletableFuture<ProcessStatus>> answers = new ArrayList<>();
        for (int p = 0; p < n; p++) {
            CompletableFuture<ProcessStatus> answer = new CompletableFuture<>();
            answers.add(answer);
            questions.add(answer);
            mailboxes.tell(p, (member, now) -> {
                answer.complete(status(member));
                questions.remove(answer);
            });
        }
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new))
                .thenApply(all -> answers.stream().map(CompletableFuture::join).toList());
    }

    private ProcessStatus status(MemberMachine<P> member) {
        return new ProcessStatus(
                member.isUp(),
                member.live(),
                member.held(),
                member.counts(),
                member.unclaimed(),
                mailboxes.overflow(member.self()),
                member.posted());
    }

    /** Whoever calls this waits until all have stopped, unless that could block an actor. */
    void stop() {
        synchronized (proposing) {
            if (!stopped) {
                stopped = true;
                intake.drain();
                mailboxes.everybody((member, now) -> member.crash());
                // whatever was proposed before has been cancelled when all have answered
                inspect().whenComplete((all, thrown) -> actors.terminate());
                actors.terminated().whenComplete((done, thrown) -> {
                    ended.complete(null);
                    cancelUnread();
                });
            }
        }
        if (ownsSystem && !mailboxes.isOwnThread()) {
            ended.join();
        }
    }

    /** A system that ends without coordinated shutdown stops the actors before they have read their mail. */
    private void cancelUnread() {
        CancellationException reason = new CancellationException("the group's actor system has terminated");
        for (Proposal<P> proposal : intake.unstarted()) {
            if (proposal instanceof Pending<?, ?> pending) {
                pending.decisions().completeExceptionally(reason);
            }
        }
        questions.forEach(answer -> answer.completeExceptionally(reason));
    }

    CompletableFuture<PidSet> suspected(int process) {
        CompletableFuture<PidSet> answer = new CompletableFuture<>();
        mailboxes.tell(process, (member, now) -> answer.complete(member.suspected()));
        return answer;
    }

    int alarms() {
        return actors.alarms();
    }
}
