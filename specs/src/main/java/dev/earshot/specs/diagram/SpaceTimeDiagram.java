package dev.earshot.specs.diagram;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;

/**
 * A run as an SVG picture, for programs of release 20329b77.
 *
 * @deprecated write the trace to a file, and draw it with {@code earshot replay --picture}
 */
@Deprecated(since = "0.5.0")
public final class SpaceTimeDiagram {
    private SpaceTimeDiagram() {}

    /**
     * The picture of the whole run.
     *
     * @param protocol the algorithm, with the parameters of the run
     * @throws IllegalArgumentException if the number of states times that of processes is above 100,000
     */
    public static <P extends RoundProcess<?, ?>> String of(Protocol<P> protocol, Trace trace) {
        RunView run = RunView.of(protocol, trace);
        return SpaceTimeSvg.file(run, StepRange.all(run));
    }
}
