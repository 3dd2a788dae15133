package dev.earshot.runtime.core;

import dev.earshot.runtime.progress.TimeoutFloor;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.RoundOrder;
import org.jspecify.annotations.NullMarked;

/** Asks the algorithm who coordinates the current round of one process. Suspicion and flow control need to know. */
@NullMarked
final class CoordinatorLookup {
    private final ProcessContext<?> context;
    private final ProcessHost<?> host;
    private final RoundOrder order;

    /** The coordinator that {@code enough} named last. */
    private int named;
    /** The round after the phase in which it was named. */
    private int namedUntil;

    CoordinatorLookup(ProcessContext<?> context, ProcessHost<?> host, RoundOrder order) {
        this.context = context;
        this.host = host;
        this.order = order;
    }

    /** Resets it for another instance. */
    void clear() {
        namedUntil = 0;
    }

    /**
     * The index of the one that the process declares, else of one that {@code enough} asks for in this phase, else
     * {@link TimeoutFloor#NOBODY}. It throws what {@code enough} throws.
     */
    int find(int round, Inbox inbox) {
        if (host.process() instanceof CoordinatedProcess<?, ?> coordinated) {
            return declaredBy(coordinated);
        }
        context.named = -1;
        host.enough(inbox.mailbox());
        if (context.named >= 0) {
            int place = order.place(round);
            named = context.named;
            namedUntil = place < order.opening() ? round + 1 : round - place + order.size();
        }
        return round < namedUntil ? named : TimeoutFloor.NOBODY;
    }

    private int declaredBy(CoordinatedProcess<?, ?> process) {
        try {
            int index = process.coord().index();
            return index < context.n ? index : TimeoutFloor.NOBODY;
        } catch (RuntimeException | AssertionError undefined) {
            // a proof covers only the algorithm's own calls, and an elected coordinator may not exist yet
            return TimeoutFloor.NOBODY;
        }
    }
}
