package dev.earshot.runtime.member;

import dev.earshot.specs.RoundProcess;

/**
 * Whether a process joins instances that others have begun, as soon as it hears of them.
 *
 * @param <P> the process
 */
@FunctionalInterface
public interface Joining<P extends RoundProcess<?, ?>> {
    /**
     * A message of an instance came whose number is not used here. To join, {@linkplain MemberMachine#start start} the instance in this
     * call. To wait until it is told to start, do nothing.
     */
    void heardOf(MemberMachine<P> member, long instance, long time);

    /** Waits to be told. */
    static <P extends RoundProcess<?, ?>> Joining<P> whenTold() {
        return (member, instance, time) -> {};
    }
}
