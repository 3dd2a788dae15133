package dev.earshot.runtime.member;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;

/**
 * Decides whether a process joins an instance when it first hears of it.
 *
 * @param <P> the process
 * @hidden
 */
@Internal
@FunctionalInterface
public interface Joining<P extends RoundProcess<?, ?>> {
    /**
     * A message with an unused instance number has come. To join, {@linkplain MemberMachine#start start} the instance
     * in this call. To wait, do nothing.
     */
    void heardOf(MemberMachine<P> member, long instance, long time);

    /** Waits to be told. */
    static <P extends RoundProcess<?, ?>> Joining<P> whenTold() {
        return (member, instance, time) -> {};
    }
}
