package dev.earshot.specs.sampling;

import dev.earshot.specs.Mailbox.Incoming;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.StateKey;
import dev.earshot.specs.lockstep.Thrown;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Runs the update of one process on a copy, to see what a mailbox would make of it. */
@NullMarked
final class UpdateDryRun<P extends RoundProcess<?, ?>> {
    private final Protocol<P> protocol;
    private final List<ProcessHost<P>> hosts = new ArrayList<>();
    private final Incoming<Object> slots;
    private Coordinators coordinators;
    private long made;

    UpdateDryRun(Protocol<P> protocol, int n) {
        this.protocol = protocol;
        this.slots = new Incoming<>(n);
        this.coordinators = Coordinators.rotating(n);
        for (int p = 0; p < n; p++) {
            hosts.add(protocol.host(n, Pid.of(p), number -> coordinators.of(number), (process, round) -> false));
        }
    }

    void newRun(Coordinators ofRun) {
        coordinators = ofRun;
    }

    /** How many updates were run. */
    long made() {
        return made;
    }

    /**
     * A key of the state that the process moves to; all updates that throw have one key.
     *
     * @param mailbox by sender
     */
    Object outcome(Lockstep<P> run, int p, @Nullable Object[] mailbox) {
        made++;
        ProcessHost<P> host = hosts.get(p);
        protocol.fields().copy(run.now().processes().get(p), host.process());
        host.moveTo(run.round());
        slots.clear();
        for (int q = 0; q < mailbox.length; q++) {
            Object message = mailbox[q];
            if (message != null) {
                slots.put(q, message);
            }
        }
        try {
            host.update(slots.mailbox());
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            return Throwable.class;
        }
        return StateKey.of(protocol.fields().values(host.process()));
    }
}
