package dev.earshot.protocols.recovery;

import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.faults.Delay;
import dev.earshot.runtime.faults.Faults;
import dev.earshot.runtime.member.Instance;
import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.runtime.monitor.CutWatch;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** One watched instance in virtual time, among members that are told whom to suspect. A message takes 5 ms. */
final class SuspectingGroup<P extends RoundProcess<?, ?>> implements Instance<P> {
    static final long MS = 1_000_000;

    final Faults faults = Faults.seeded(1).delay(Delay.of(Duration.ofMillis(5)));
    final List<MemberMachine<P>> members = new ArrayList<>();
    /** When each process told its result, in milliseconds. */
    final Map<Integer, Long> decided = new TreeMap<>();

    final CutWatch<P> watch;
    private final List<ProcessContext<P>> contexts = new ArrayList<>();
    private final List<Object> inputs;
    private long now;

    SuspectingGroup(Protocol<P> protocol, int n, RoundPolicy policy, long syncMillis) {
        List<Object> domain = protocol.inputs().domain(n);
        inputs = IntStream.range(0, n)
                .mapToObj(p -> domain.get(p % domain.size()))
                .toList();
        watch = new CutWatch<>(protocol, inputs, broken -> {});
        for (int p = 0; p < n; p++) {
            int from = p;
            contexts.add(ProcessContext.of(protocol, n, Pid.of(p), policy));
            members.add(MemberMachine.builder(
                            contexts.get(p), (to, batch) -> members.get(to).receive(from, batch, now))
                    .faults(faults.from(Pid.of(p), n))
                    .syncTime(() -> syncMillis * MS)
                    .build());
        }
    }

    static PidSet first(int count) {
        return count == 0 ? PidSet.empty() : PidSet.all(count);
    }

    SuspectingGroup<P> crash(PidSet processes) {
        processes.forEach(p -> members.get(p.index()).crash());
        return this;
    }

    SuspectingGroup<P> allSuspect(PidSet silent) {
        members.forEach(member -> suspect(member.self(), silent.without(Pid.of(member.self()))));
        return this;
    }

    SuspectingGroup<P> suspect(int process, PidSet silent) {
        members.get(process).suspect(silent, now);
        return this;
    }

    SuspectingGroup<P> start() {
        members.forEach(member -> member.start(1, inputs.get(member.self()), this, now));
        return this;
    }

    SuspectingGroup<P> runUntil(long millis) {
        while (true) {
            members.stream().filter(member -> member.gathered() > 0).forEach(MemberMachine::flush);
            MemberMachine<P> next = members.stream()
                    .min(Comparator.comparingLong(MemberMachine::nextTick))
                    .orElseThrow();
            if (next.nextTick() > millis * MS) {
                now = millis * MS;
                return this;
            }
            now = Math.max(now, next.nextTick());
            next.tick(now);
        }
    }

    /** When the last result so far was told, in milliseconds. */
    long latency() {
        return decided.values().stream().max(Long::compare).orElseThrow();
    }

    long timeouts() {
        return contexts.stream().mapToLong(it -> it.closed(Cause.TIMEOUT)).sum();
    }

    List<Long> closedOnSuspicion() {
        return contexts.stream().map(ProcessContext::closedOnSuspicion).toList();
    }

    @Override
    public void output(int process, int round, Object value) {
        decided.put(process, now / MS);
    }

    @Override
    public void learned(int process, int from, Object value) {
        decided.put(process, now / MS);
    }

    @Override
    public void failed(int process, ProcessFailure failure) {
        throw failure;
    }

    @Override
    public void failedLater(int process, ProcessFailure failure) {
        throw failure;
    }

    @Override
    public void absent(int process) {}

    @Override
    public RunObserver<? super P> observer() {
        return watch;
    }
}
