package dev.earshot.runtime.member;

import dev.earshot.runtime.core.ProcessFailure;
import dev.earshot.runtime.core.RunObserver;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;

/**
 * Receives the outcome of one instance at a process: exactly one of output, learned, failed and absent. The process
 * calls it only after the journal has kept the state behind that outcome.
 *
 * @param <P> the processes
 */
public interface Instance<P extends RoundProcess<?, ?>> {
    /** The process put out its result after the round. */
    void output(int process, int round, Object value);

    /** The process was told the result of another one that had left. */
    void learned(int process, int from, Object value);

    /** The code of a round threw. */
    void failed(int process, ProcessFailure failure);

    /** The code of a round threw after the process had put out its result. No other call follows. */
    void failedLater(int process, ProcessFailure failure);

    /** The process takes no part, or none any more: it is down, or was taken away. */
    void absent(int process);

    /**
     * The observer of the instance, or null.
     *
     * @hidden
     */
    @Internal
    RunObserver<? super P> observer();
}
