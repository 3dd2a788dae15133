package dev.earshot.runtime.monitor;

import dev.earshot.specs.api.Internal;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.NullMarked;

/**
 * A recorded instance was under way when its group stopped.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class UnfinishedRun extends CancellationException {
    private static final long serialVersionUID = 1L;

    private final transient RunRecord record;
    private final boolean hasFallenBack;

    /** With what the processes had done by then. */
    public UnfinishedRun(String message, Recorder<?> recorder) {
        super(message);
        this.record = recorder.record();
        this.hasFallenBack = recorder.hasFallenBack();
    }

    /** Whether some process had fallen back to timed rounds. */
    public boolean hasFallenBack() {
        return hasFallenBack;
    }

    /** What the processes had done. */
    public RunRecord record() {
        return record;
    }
}
