package dev.earshot.protocols.recovery;

import dev.earshot.runtime.core.Persisted;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RefusedException;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.journal.JournalCodecs;
import dev.earshot.runtime.journal.JournalFile;
import dev.earshot.runtime.journal.MemoryDisk;
import dev.earshot.runtime.member.Batch;
import dev.earshot.runtime.member.Instance;
import dev.earshot.runtime.member.Journal;
import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.runtime.member.Recovered;
import dev.earshot.runtime.monitor.BrokenRun;
import dev.earshot.runtime.monitor.Conformance;
import dev.earshot.runtime.monitor.CutWatch;
import dev.earshot.runtime.monitor.Recorder;
import dev.earshot.runtime.monitor.RunRecord;
import dev.earshot.runtime.policy.RoundPolicy;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One seeded instance of three members with journals: first with loss, early timeouts and crashes, then in peace. */
final class CrashingRun<P extends RoundProcess<?, ?>> {
    static final int N = 3;
    private static final long TIMEOUT = 10_000_000;
    private static final RoundPolicy POLICY =
            RoundPolicy.timeout(Duration.ofNanos(TIMEOUT)).acknowledgingSynchrony();

    /** A mistake in keeping or recovering. */
    enum Mutant {
        NONE,
        PERSIST_AFTER_SEND,
        PERSIST_NOTHING,
        PERSIST_X_BUT_NOT_TS,
        FORGET_THE_ROUND,
        SEND_TWICE_DIFFERENTLY
    }

    private static final Identity OWNER = Identity.ofText("'run' (n=3, Any, fingerprint 0000000000000000)");

    private record Sent(int from, int to, Batch batch) {}

    final List<MemoryDisk> disks = Stream.generate(MemoryDisk::new).limit(N).toList();
    int recoveries;

    /** The rounds in which processes have recovered. */
    final Set<Integer> resumed = new TreeSet<>();

    private final Protocol<P> protocol;
    private final JournalCodecs codecs;
    private final Mutant mutant;
    private final SplittableRandom random;
    private final List<Object> inputs;
    private final Recorder<P> recorder;
    private final List<MemberMachine<P>> members = new ArrayList<>(Collections.nCopies(N, null));
    private final List<JournalFile<P>> files = new ArrayList<>(Collections.nCopies(N, null));
    private final List<Sent> network = new ArrayList<>();
    private final List<List<Object>> outputs =
            Stream.<List<Object>>generate(ArrayList::new).limit(N).toList();
    private PidSet done = PidSet.empty();
    private ProcessFailure thrown;
    private long now;

    CrashingRun(Protocol<P> protocol, Mutant mutant, long seed) {
        this.protocol = protocol;
        this.codecs = JournalCodecs.of(protocol, Integer.class);
        this.mutant = mutant;
        this.random = new SplittableRandom(seed);
        this.inputs = new ArrayList<>(protocol.someInputs(N));
        this.recorder = new Recorder<>(protocol, inputs);
    }

    /** @param crashes the probability that a step is a crash, or lets the next write fail */
    CrashingRun<P> run(double crashes) {
        IntStream.range(0, N).forEach(this::boot);
        for (int step = 0; step < 50; step++) {
            int p = random.nextInt(N);
            double dice = random.nextDouble();
            if (dice < crashes / 2) {
                boot(p);
            } else if (dice < crashes) {
                disks.get(p).fail(0, random::nextBoolean);
            } else if (network.isEmpty() || dice > 0.9) {
                now += TIMEOUT;
                members.get(p).tick(now);
                flush(p);
            } else {
                Sent sent = network.remove(random.nextInt(network.size()));
                if (random.nextInt(8) > 0) {
                    deliver(sent);
                }
            }
        }
        for (int step = 0; step < 3000 && !areAllDone(); step++) {
            if (network.isEmpty()) {
                now += TIMEOUT;
                for (int p = 0; p < N; p++) {
                    members.get(p).tick(now);
                    flush(p);
                }
            } else {
                deliver(network.remove(0));
            }
        }
        return this;
    }

    private void deliver(Sent sent) {
        members.get(sent.to()).receive(sent.from(), sent.batch(), now);
        flush(sent.to());
    }

    private void flush(int p) {
        try {
            if (members.get(p).gathered() > 0) {
                members.get(p).flush();
                if (mutant == Mutant.PERSIST_AFTER_SEND) {
                    files.get(p).keep();
                }
            }
        } catch (RefusedException powerFailed) {
            boot(p);
        }
    }

    /** Nothing but the disk is left of the life before. The coins of each life are other ones. */
    private void boot(int p) {
        boolean again = members.get(p) != null;
        ProcessContext<P> context = ProcessContext.of(protocol, N, Pid.of(p), POLICY);
        JournalFile<P> file = new JournalFile<>(disks.get(p), OWNER, context, codecs, 4, 32 << 10);
        MemberMachine<P> member = MemberMachine.builder(context, (to, batch) -> network.add(new Sent(p, to, batch)))
                .limits(64, 4)
                .seed(random.nextLong())
                .journal(mutated(file.of(0)))
                .noticesEvery(1_000_000)
                .build();
        files.set(p, file);
        members.set(p, member);
        Recovered kept = file.recovered(0);
        recoveries += kept.live().size();
        kept.live().values().forEach(it -> resumed.add(it.round()));
        kept.live().replaceAll((number, it) -> mutated(it));
        member.recover(kept, number -> new Told(), now);
        if (member.result(1) != null) {
            done = done.with(Pid.of(p));
        }
        if (!member.hasUsed(1)) {
            if (again && mutant == Mutant.SEND_TWICE_DIFFERENTLY) {
                inputs.set(p, 100 + p);
            }
            member.start(1, inputs.get(p), new Told(), now);
        }
        flush(p);
    }

    private Journal<P> mutated(Journal<P> journal) {
        return mutant == Mutant.PERSIST_NOTHING
                ? Journal.none()
                : new Journal<>() {
                    @Override
                    public void state(long instance, int round, P process) {
                        // the first message leaves although the input is not kept, and the client comes back with
                        // another one
                        if (mutant != Mutant.SEND_TWICE_DIFFERENTLY || round > 0) {
                            journal.state(instance, round, process);
                        }
                    }

                    @Override
                    public void result(long instance, int round, Object value) {
                        journal.result(instance, round, value);
                    }

                    @Override
                    public void ended(long instance) {
                        journal.ended(instance);
                    }

                    @Override
                    public void keep() {
                        if (mutant != Mutant.PERSIST_AFTER_SEND) {
                            journal.keep();
                        }
                    }
                };
    }

    private Persisted mutated(Persisted it) {
        if (mutant == Mutant.PERSIST_X_BUT_NOT_TS) {
            it.states().get(0)[protocol.fields().names().indexOf("ts")] = 0;
        }
        return mutant == Mutant.FORGET_THE_ROUND ? new Persisted(0, it.states(), it.result(), it.resultRound()) : it;
    }

    boolean areAllDone() {
        return done.size() == N;
    }

    /** What went wrong: the run is not that of lock-step, a result was told that was undone later, or a claim is false. */
    Optional<String> fault() {
        if (thrown != null) {
            return Optional.of(thrown.getMessage());
        }
        RunRecord seen = recorder.record();
        RunRecord record = new RunRecord(seen.protocol(), seen.parameters(), inputs, seen.coins(), seen.processes());
        Optional<String> difference = Conformance.difference(protocol, record);
        if (difference.isPresent() || !inputs.equals(seen.inputs())) {
            return difference;
        }
        for (int p = 0; p < N; p++) {
            Object last = record.processes().get(p).output().orElse(null);
            if (!outputs.get(p).stream().allMatch(told -> told.equals(last))) {
                return Optional.of("p" + p + " told " + outputs.get(p) + ", and its run has " + last);
            }
        }
        CutWatch<P> watch = new CutWatch<>(protocol, inputs, broken -> {});
        recorder.replay(watch);
        boolean synchronous = protocol.spec().synchrony() == Spec.Synchrony.SYNCHRONOUS;
        return watch.broken()
                .filter(run -> !synchronous || run.brokenAssumption().isEmpty())
                .map(BrokenRun::report);
    }

    private final class Told implements Instance<P> {
        @Override
        public void output(int process, int round, Object value) {
            outputs.get(process).add(new RunRecord.Result(round, value));
            done = done.with(Pid.of(process));
        }

        @Override
        public void learned(int process, int from, Object value) {
            done = done.with(Pid.of(process));
        }

        @Override
        public void failed(int process, ProcessFailure failure) {
            thrown = failure;
        }

        @Override
        public void failedLater(int process, ProcessFailure failure) {
            thrown = failure;
        }

        @Override
        public void absent(int process) {}

        @Override
        public RunObserver<? super P> observer() {
            return recorder;
        }
    }
}
