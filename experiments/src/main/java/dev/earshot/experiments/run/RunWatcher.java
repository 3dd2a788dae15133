package dev.earshot.experiments.run;

import dev.earshot.runtime.akka.Decisions;
import dev.earshot.runtime.monitor.Looked;
import dev.earshot.runtime.monitor.RunRecord;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A command that shows one {@link RealRun} in place of storing its figures. Only the thread of the run calls it. */
@NullMarked
public interface RunWatcher {
    /** The inputs of p0, p1, … in every instance. */
    List<Object> inputs();

    /** How long to wait in place of this limit. */
    Duration allowed(Duration limit);

    /** Whether to end now, as if the limit were reached. So many instances have ended. */
    boolean stopsAfter(int ended);

    /** An instance has begun. */
    void begin();

    /** An instance has ended, with the one or with the other. */
    void add(@Nullable Decisions<Object> decisions, @Nullable Throwable thrown);

    /** An instance had no decisions. */
    void unfinished(RunRecord record);

    /** Claims were checked. */
    void addLooked(Looked more);
}
