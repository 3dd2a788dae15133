package dev.earshot.runtime.sim;

import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.faults.Journals;
import dev.earshot.runtime.member.Instance;
import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.runtime.member.Recovered;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/** What outlasts the crashes of a simulated group with journals: their disks, and the instances that are not over. */
@NullMarked
final class CrashRecoveryState<P extends RoundProcess<?, ?>> {
    private final Protocol<P> protocol;
    private final List<SimulatedJournal<P>> journals = new ArrayList<>();
    /** For each process, an object in which observers are shown its earlier states. */
    private final List<ProcessHost<P>> shown = new ArrayList<>();

    private final SortedMap<Long, RecoverableInstance<P>> open = new TreeMap<>();
    private final boolean[] down;
    private final int[] plannedRestarts;
    private UnaryOperator<Recovered> damage = UnaryOperator.identity();

    CrashRecoveryState(List<ProcessContext<P>> contexts, Journals model, long seed) {
        int n = contexts.size();
        this.protocol = contexts.get(0).protocol();
        this.down = new boolean[n];
        this.plannedRestarts = new int[n];
        SplittableRandom random = new SplittableRandom(seed);
        for (ProcessContext<P> context : contexts) {
            journals.add(new SimulatedJournal<>(context, model, random.split()));
            shown.add(protocol.host(n, context.self(), Coordinators.rotating(n), Coins.none()));
        }
    }

    /** Plants a fault in what journals give back, to show that runs notice it. */
    void damage(UnaryOperator<Recovered> fault) {
        damage = fault;
    }

    SimulatedJournal<P> journal(int process) {
        return journals.get(process);
    }

    boolean isUp(int process) {
        return !down[process];
    }

    /** Whether a restart of the process is planned. */
    boolean isExpected(int process) {
        return plannedRestarts[process] > 0;
    }

    /** Counts restarts that are planned, and with a negative number those that have come. */
    void expect(int process, int restarts) {
        plannedRestarts[process] += restarts;
    }

    Object[] stateOf(P process) {
        return protocol.fields().values(process);
    }

    /** The process in a state at the start of a round; valid until the next call. */
    P processIn(Object[] state, Pid p, int round) {
        ProcessHost<P> host = shown.get(p.index());
        protocol.fields().restore(host.process(), state);
        host.moveTo(round);
        return host.process();
    }

    /** What the processes are to report to, in place of the instance. */
    Instance<P> open(long number, List<?> inputs, Instance<P> instance, boolean patient) {
        RecoverableInstance<P> it = new RecoverableInstance<>(this, inputs, instance, patient);
        open.put(number, it);
        return it;
    }

    void giveUpDown(long number) {
        RecoverableInstance<P> it = open.get(number);
        if (it != null) {
            it.giveUpDown();
        }
    }

    void close(long number) {
        RecoverableInstance<P> it = open.remove(number);
        if (it != null) {
            it.close();
        }
    }

    void crash(MemberMachine<P> member) {
        journal(member.self()).crash();
        down[member.self()] = true;
        member.crash();
        List.copyOf(open.values()).forEach(RecoverableInstance::giveUpIfOnlyDownAreMissing);
    }

    /**
     * A new machine resumes the open instances that are in its journal, and starts those that are not, as if their
     * inputs were proposed again.
     */
    void recover(MemberMachine<P> member, long now) {
        int p = member.self();
        down[p] = false;
        Recovered kept = damage.apply(journal(p).recover(number -> {
            RecoverableInstance<P> it = open.get(number);
            return it != null && !it.observer().hasEnded(p);
        }));
        member.recover(kept, number -> Objects.requireNonNull(open.get(number)), now);
        new TreeMap<>(open).forEach((number, it) -> {
            if (it.observer().hasEnded(p)) {
                it.left(p, kept.results().get(number));
            } else if (!member.hasUsed(number)) {
                member.start(number, it.input(p), it, now);
            }
        });
    }

    long syncs() {
        return journals.stream().mapToLong(SimulatedJournal::syncs).sum();
    }
}
