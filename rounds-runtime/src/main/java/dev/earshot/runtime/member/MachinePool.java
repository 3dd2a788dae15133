package dev.earshot.runtime.member;

import dev.earshot.runtime.core.Effects;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Reuses the machines of one process. An observed instance gets a machine of its own.
 *
 * <p>With a machine, an instance takes over the {@link LiveInstance} of an ended one, and so its entry in the
 * {@link Deadlines}. Its timer still runs out once and never early, but among overdue events it may be ranked by the old
 * entry's time. That order is part of a simulated run, so an observed instance must have a new entry.
 */
final class MachinePool<P extends RoundProcess<?, ?>> {
    private final ProcessContext<P> context;
    private final Effects effects;
    private final Deque<LiveInstance<P>> spare = new ArrayDeque<>();

    MachinePool(ProcessContext<P> context, Effects effects) {
        this.context = context;
        this.effects = effects;
    }

    /** Returns an unstarted machine. Exceptions from the constructor of the process pass through. */
    LiveInstance<P> forInstance(long number, Instance<P> instance) {
        boolean observed = instance.observer() != null;
        LiveInstance<P> it = observed ? null : spare.pollLast();
        if (it == null) {
            it = new LiveInstance<>();
            it.machine = observed ? context.machine(effects, instance.observer()) : context.machine(effects);
        }
        it.machine.coordinateFrom(context.firstCoordinator(number));
        it.number = number;
        it.instance = instance;
        return it;
    }

    /** Takes back the machine of an instance that has ended. */
    void giveBack(LiveInstance<P> it) {
        boolean observed = it.instance.observer() != null;
        it.instance = null;
        it.result = null;
        it.resultDate = PastResults.UNDATED;
        it.reported = false;
        it.gone = PidSet.empty();
        if (!observed) {
            it.machine.renew();
            spare.addLast(it);
        }
    }

    void clear() {
        spare.clear();
    }
}
