package dev.earshot.runtime.member;

import dev.earshot.specs.RoundProcess;

/**
 * What a process must not forget. It is told of every change of state, and asked to keep them all before anything leaves the
 * process that rests on them: neither a client nor another process learns what is not kept.
 *
 * @param <P> the process; looked at during a call and not kept
 */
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
     * Keeps what it was told so far; when this returns, it may be relied on. Whatever this throws is a crash of the process:
     * what was to leave it does not.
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
