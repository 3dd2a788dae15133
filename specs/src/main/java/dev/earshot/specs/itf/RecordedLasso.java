package dev.earshot.specs.itf;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A recorded run with a loop. It is executed without its claims, since its good rounds may break a termination before
 * the loop ends.
 *
 * @param loop the index of the first round that repeats
 * @hidden
 */
@Internal
@NullMarked
public record RecordedLasso(Recording recording, int loop) {
    /** All rounds of the schedule, unless the code of one throws. */
    public static Trace whole(Protocol<?> protocol, Schedule schedule) {
        return Trace.execute(protocol, schedule, "");
    }

    /** The whole run as the code does it now. It has the loop only if it goes through the recorded states. */
    public Trace executed(Protocol<?> protocol) {
        Trace whole = whole(protocol, recording.schedule());
        Optional<String> difference = recording.firstDifference(whole);
        return difference.isEmpty() ? whole.withLoop(loop) : whole;
    }
}
