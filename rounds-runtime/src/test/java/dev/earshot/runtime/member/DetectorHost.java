package dev.earshot.runtime.member;

import dev.earshot.runtime.faults.Operated;
import dev.earshot.specs.PidSet;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Three idle processes that detect failures with the default settings, on one engine. */
@NullMarked
public interface DetectorHost extends Operated, AutoCloseable {
    /** Lets time pass, and returns whom each process then suspects. One that is down suspects nobody. */
    List<PidSet> suspectedAfter(int millis);

    /** Whether its time is real, so that a busy machine can delay heartbeats. */
    default boolean isReal() {
        return false;
    }

    @Override
    default void close() {}
}
