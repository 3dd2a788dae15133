package dev.earshot.runtime.monitor;

import dev.earshot.runtime.monitor.RunRecord.Result;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.StateFields;
import java.util.Optional;

/** Compares the actual states (by content) and results of a run with those computed in lock-step. */
final class Likeness<P extends RoundProcess<?, ?>> {
    private static final String AGAIN = " when it is executed again";

    private final Protocol<P> protocol;
    private final Lockstep<P> computed;
    /** By process: what it put out first in the run, once that is known. */
    private final Result[] putOut;
    /** By process: whether its result has been compared. */
    private final boolean[] settled;
    /** By process: whether it is known what it does. */
    private final boolean[] seen;

    Likeness(Protocol<P> protocol, Lockstep<P> computed) {
        this.protocol = protocol;
        this.computed = computed;
        this.putOut = new Result[computed.n()];
        this.settled = new boolean[computed.n()];
        this.seen = new boolean[computed.n()];
    }

    /** How the state that the process came to differs from the one that is computed now, if it does. */
    Optional<String> ofState(Pid p, Object[] ran) {
        seen[p.index()] = true;
        P now = computed.now().at(p);
        return protocol.fields().firstDifference(now, ran).map(field -> {
            int place = protocol.fields().names().indexOf(field);
            return field + " of " + p + " is " + StateFields.show(ran[place]) + " in the run, and "
                    + StateFields.show(protocol.fields().values(now)[place]) + AGAIN;
        });
    }

    /** Whether the process is known to have put out its result in the run. */
    boolean hasPutOut(Pid p) {
        return putOut[p.index()] != null;
    }

    /** The process put out its result in the run. */
    Optional<String> putOut(Pid p, Result result) {
        putOut[p.index()] = result;
        return result.round() + 1 == computed.round() ? ofOutput(p) : Optional.empty();
    }

    /**
     * The difference, if any, between the process's actual output and the output of the computed state. Call this only
     * if it is known whether the process had an output.
     *
     * @throws dev.earshot.specs.lockstep.StepException if the code of the process throws
     */
    Optional<String> ofOutput(Pid p) {
        if (settled[p.index()] || !seen[p.index()]) {
            return Optional.empty();
        }
        Optional<?> now = computed.output(p);
        Optional<?> ran = Optional.ofNullable(putOut[p.index()])
                .filter(it -> it.round() < computed.round())
                .map(Result::value);
        settled[p.index()] = ran.isPresent();
        return Content.differ(ran, now)
                ? Optional.of(p + " output " + shown(ran) + " in the run, but outputs " + shown(now) + AGAIN)
                : Optional.empty();
    }

    static String shown(Optional<?> output) {
        return output.isPresent() ? StateFields.show(output.get()) : "nothing";
    }
}
