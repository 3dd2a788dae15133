package dev.earshot.runtime.akka;

import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.member.FilteringTransport;
import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.runtime.monitor.Recorder;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.runtime.policy.CatchUp;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.policy.TimeoutPolicy;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Lock-step schedules executed by the processes of this runtime: actors that send each other messages. A process
 * receives only the messages that the schedule lets it hear. Its round closes when all of them have arrived, regardless
 * of time and of {@code enough}. So nothing depends on time, and the states must be those of lock-step.
 *
 * <pre>{@code
 * Replay replay = Replay.of(protocol, schedule, Duration.ofSeconds(30));
 * replay.difference().ifPresent(System.out::println);
 * }</pre>
 *
 * @param record what the processes did; they may have begun the round after the last one of the schedule
 * @param difference the first difference from lock-step, or why the run did not finish
 */
public record Replay(RunRecord record, Optional<String> difference) {
    /**
     * Executes the schedule. Where the code of a round throws in lock-step, it must throw the same here.
     *
     * @param limit how long to wait for the end; a correct run needs only the time to deliver its messages
     * @throws RefusedException if the schedule does not begin with inputs, messages are altered in it, or an algorithm
     *     that waits would have to close a round that it keeps open
     * @throws InterruptedException if the thread is interrupted before the end
     */
    public static <P extends RoundProcess<?, ?>> Replay of(Protocol<P> protocol, Schedule schedule, Duration limit)
            throws InterruptedException {
        if (schedule.start().isPresent()) {
            throw new RefusedException("the run starts from a stored state in round "
                    + (schedule.start().get().round() + 1)
                    + ", but processes on Akka can only start from their inputs; replay it in lock-step");
        }
        for (int r = 0; r < schedule.rounds().size(); r++) {
            if (!schedule.rounds().get(r).altered().isEmpty()) {
                throw new RefusedException("in round " + (r + 1)
                        + " the run alters messages, which a replay on Akka cannot do; replay it in lock-step");
            }
        }
        RoundPolicy policy = policy(schedule);
        ProcessContext.check(protocol, schedule.n(), policy);
        ExecutedSchedule<P> plan = new ExecutedSchedule<>(protocol, schedule);
        Recorder<P> recorder = new Recorder<>(protocol, schedule.inputs());
        Scripted<P> instance = new Scripted<>(plan, schedule.inputs(), recorder);
        Optional<String> obstacle = executed(protocol, plan, policy, instance, limit);
        RunRecord record = recorder.record();
        return new Replay(record, plan.difference(record).or(() -> obstacle));
    }

    /** All early messages are buffered. The schedule replaces the network, so it is responsible for synchrony. */
    private static RoundPolicy policy(Schedule schedule) {
        int rounds = schedule.rounds().size() + 1;
        return RoundPolicy.of(TimeoutPolicy.never())
                .withCatchUp(CatchUp.never())
                .withAhead(rounds)
                .withLeap(rounds + 1)
                .acknowledgingSynchrony();
    }

    private static <P extends RoundProcess<?, ?>> Optional<String> executed(
            Protocol<P> protocol, ExecutedSchedule<P> plan, RoundPolicy policy, Scripted<P> instance, Duration limit)
            throws InterruptedException {
        Mailboxes<P> mailboxes = new Mailboxes<>(plan.n(), Integer.MAX_VALUE);
        List<MemberMachine<P>> members = new ArrayList<>();
        for (int p = 0; p < plan.n(); p++) {
            Pid pid = Pid.of(p);
            members.add(MemberMachine.builder(
                            ProcessContext.of(protocol, plan.n(), pid, policy, plan.script(p)),
                            new FilteringTransport(p, mailboxes.from(p), plan))
                    .limits(Integer.MAX_VALUE, 1)
                    .build());
        }
        Actors actors = Actors.start(members, mailboxes, 1);
        try {
            new Intake<P>(plan.n(), 1, mailboxes::everybody).add(instance);
            return instance.obstacle().get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            return Optional.of("the run on Akka did not end in " + limit.toMillis() + " ms: " + instance.progress());
        } catch (ExecutionException e) {
            throw new AssertionError("nothing completes this with an exception", e);
        } finally {
            actors.close();
        }
    }

    /** Checks that both are there. */
    public Replay {
        Objects.requireNonNull(record, "record");
        Objects.requireNonNull(difference, "difference");
    }
}
