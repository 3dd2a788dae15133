package dev.earshot.runtime.member;

import dev.earshot.runtime.core.Effects;
import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import java.util.ArrayDeque;
import java.util.Deque;

/** The machines of one process, which are used for one instance after the other unless somebody watches. */
final class MachinePool<P extends RoundProcess<?, ?>> {
    private final ProcessContext<P> context;
    private final Effects effects;
    private final Deque<LiveInstance<P>> spare = new ArrayDeque<>();

    MachinePool(ProcessContext<P> context, Effects effects) {
        this.context = context;
        this.effects = effects;
    }

    /** One that has not begun; whatever the constructor of the process throws comes out. */
    LiveInstance<P> forInstance(long number, Instance<P> instance) {
        boolean observed = instance.observer() != null;
        LiveInstance<P> it = observed ? null : spare.pollLast();
        if (it == null) {
            it = new LiveInstance<>();
            it.machine = observed ? context.machine(effects, instance.observer()) : context.machine(effects);
        }
        it.number = number;
        it.instance = instance;
        return it;
    }

    /** Its instance is over here. */
    void giveBack(LiveInstance<P> it) {
        boolean observed = it.instance.observer() != null;
        it.instance = null;
        it.result = null;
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
