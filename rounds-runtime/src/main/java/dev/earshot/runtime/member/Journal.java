package dev.earshot.runtime.member;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;

/**
 * Keeps the state of a process across crashes. It gets every change of state, and keeps them all before a message or
 * result leaves. So nobody learns anything that a crash could undo.
 *
 * @param <P> the process; looked at during a call and not kept
 * @hidden
 */
@Internal
public interface Journal<P extends RoundProcess<?, ?>> {
    /**
     * The process is in this state of an instance.
     *
     * @param round the round that it begins, counted from 0; it has sent nothing in it
     */
    void state(long instance, int round, P process);

    /**
     * The process has this result.
     *
     * @param round after which it put it out; -1 if it learned it
     */
    void result(long instance, int round, Object value);

    /** The process takes no further part in the instance, and sends nothing in it again. */
    void ended(long instance);

    /**
     * Makes all changes so far durable. An exception here crashes the process, and its pending messages and results do
     * not leave.
     */
    void keep();

    /** Keeps nothing: a process that crashes has lost its state, and takes no further part in its instances. */
    static <P extends RoundProcess<?, ?>> Journal<P> none() {
        return new Journal<>() {
            @Override
            public void state(long instance, int round, P process) {}

            @Override
            public void result(long instance, int round, Object value) {}

            @Override
            public void ended(long instance) {}

            @Override
            public void keep() {}
        };
    }
}
