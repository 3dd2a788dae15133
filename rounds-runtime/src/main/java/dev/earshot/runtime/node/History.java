package dev.earshot.runtime.node;

import dev.earshot.runtime.member.MemberMachine;
import dev.earshot.runtime.wire.InstanceSet;
import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a member still knows of the instances of a group. An instance is lost if the member has no result, and will get
 * none: it has forgotten the result, has given up, or is barred.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class History {
    private final MemberMachine<?> machine;

    History(MemberMachine<?> machine) {
        this.machine = machine;
    }

    /** The result of the instance, or null. Between turns it is durable. */
    public @Nullable Object result(long instance) {
        return machine.result(instance);
    }

    /** Whether the instance is lost. */
    public boolean isLost(long instance) {
        return machine.hasUsed(instance)
                && result(instance) == null
                && machine.machine(instance).isEmpty();
    }

    /** Runs that cover the lost instances from this one on. Each run begins and ends with a lost instance. */
    public InstanceSet lostFrom(long first) {
        InstanceSet lost = new InstanceSet();
        machine.used().forEachRange((from, to) -> {
            long low = Math.max(first, from);
            long high = to;
            // each step passes an instance that is in memory
            while (low <= high && !isLost(low)) {
                low++;
            }
            while (low < high && !isLost(high)) {
                high--;
            }
            lost.add(low, high);
        });
        return lost;
    }
}
