package dev.earshot.runtime.monitor;

import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.api.Internal;
import java.util.Set;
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
    private final transient Set<RuntimeRule> help;
    private final transient PidSet sidelined;

    /** With what the processes had done by then. */
    public UnfinishedRun(String message, Recorder<?> recorder) {
        super(message);
        this.record = recorder.record();
        this.help = recorder.help();
        this.sidelined = recorder.sidelined();
    }

    /** The rules that had overridden the policy of some process. */
    public Set<RuntimeRule> help() {
        return help;
    }

    /** The members that some process had sidelined. */
    public PidSet sidelined() {
        return sidelined;
    }

    /** What the processes had done. */
    public RunRecord record() {
        return record;
    }
}
