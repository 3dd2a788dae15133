package dev.earshot.protocols.progress;

import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.member.Instance;
import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.runtime.notation.Policies;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.runtime.progress.RuleSet;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Members in virtual time that nobody oversees: each has its own rules, and starts the instances that it is given. */
@NullMarked
final class SeparateMembers<P extends RoundProcess<?, ?>> implements Instance<P> {
    /** The nanoseconds that a message sent now takes; negative if it is lost. */
    interface Network {
        long delay(int from, int to, long now);
    }

    private record Delivery(long at, long order, Runnable what) {}

    private final List<MemberMachine<P>> members = new ArrayList<>();
    private final PriorityQueue<Delivery> mail =
            new PriorityQueue<>(Comparator.comparingLong(Delivery::at).thenComparingLong(Delivery::order));
    private long now;
    private long order;

    SeparateMembers(Protocol<P> protocol, List<RuleSet> rules, Network network) {
        for (int p = 0; p < rules.size(); p++) {
            int from = p;
            RoundPolicy policy = rules.get(p).over(RoundPolicy.of(Policies.timeout(Policies.defaultTimeout())));
            ProcessContext<P> context = ProcessContext.of(protocol, rules.size(), Pid.of(p), policy);
            members.add(MemberMachine.builder(context, (to, batch) -> {
                        long delay = network.delay(from, to, now);
                        if (delay >= 0) {
                            mail.add(new Delivery(
                                    now + delay, order++, () -> member(to).receive(from, batch, now)));
                        }
                    })
                    .build());
        }
    }

    MemberMachine<P> member(int process) {
        return members.get(process);
    }

    void start(int process, long instance, Object input) {
        member(process).start(instance, input, this, now);
    }

    /** Returns whether the condition came to hold before the time. */
    boolean runUntil(BooleanSupplier condition, long limit) {
        while (!condition.getAsBoolean()) {
            members.forEach(MemberMachine::flush);
            long timer =
                    members.stream().mapToLong(MemberMachine::nextTick).min().orElseThrow();
            long next = mail.isEmpty() ? timer : Math.min(timer, mail.element().at());
            now = Math.max(now, Math.min(next, limit));
            if (next > limit) {
                return false;
            }
            while (!mail.isEmpty() && mail.element().at() <= now) {
                mail.remove().what().run();
            }
            members.stream().filter(it -> it.nextTick() <= now).forEach(it -> it.tick(now));
        }
        return true;
    }

    long now() {
        return now;
    }

    @Override
    public void output(int process, int round, Object value) {}

    @Override
    public void learned(int process, int from, Object value) {}

    @Override
    public void absent(int process) {}

    @Override
    public void failed(int process, ProcessFailure failure) {
        throw new AssertionError(failure);
    }

    @Override
    public void failedLater(int process, ProcessFailure failure) {
        throw new AssertionError(failure);
    }

    @Override
    public @Nullable RunObserver<? super P> observer() {
        return null;
    }
}
