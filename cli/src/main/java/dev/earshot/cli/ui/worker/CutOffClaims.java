package dev.earshot.cli.ui.worker;

import dev.earshot.specs.Global;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.SequenceDriver;
import dev.earshot.specs.StateClaim;
import org.jspecify.annotations.NullMarked;

/** Claims on processes that are cut off. The explorer inspects this class as it does an author's, so it has no other code. */
@NullMarked
final class CutOffClaims {
    private CutOffClaims() {}

    /** These processes hear no other, and no other hears them. */
    static <P> StateClaim<P> isolated(PidSet processes) {
        return g -> isolates(g, processes);
    }

    /** The first claim holds before this round, counted from 0, and the second from there on. */
    static <P> StateClaim<P> changing(StateClaim<P> before, int round, StateClaim<P> after) {
        return g -> g.round() < round ? before.holds(g) : after.holds(g);
    }

    /** All processes have decided, except these. */
    static <P extends RoundProcess<?, ?>> StateClaim<P> othersDecide(PidSet processes) {
        return g -> {
            for (int p = 0; p < g.n(); p++) {
                if (!processes.contains(Pid.of(p))
                        && SequenceDriver.output(g.at(Pid.of(p))).isEmpty()) {
                    return false;
                }
            }
            return true;
        };
    }

    private static <P> boolean isolates(Global<P> g, PidSet processes) {
        for (int p = 0; p < g.n(); p++) {
            for (int q = 0; q < g.n(); q++) {
                boolean isCut = p != q && (processes.contains(Pid.of(p)) || processes.contains(Pid.of(q)));
                if (isCut && g.heard(g.at(Pid.of(p)), g.at(Pid.of(q)))) {
                    return false;
                }
            }
        }
        return true;
    }
}
