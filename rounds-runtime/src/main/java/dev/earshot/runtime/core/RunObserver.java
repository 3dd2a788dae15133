package dev.earshot.runtime.core;

import dev.earshot.runtime.progress.RuntimeRule;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;

/**
 * Sees what one instance does at all its processes. Where processes run on several threads it is called from all of
 * them; what a process sends in a round is sent after the round before was observed. Events whose methods are not
 * overridden are ignored.
 *
 * @param <P> the processes; looked at during a call and not kept
 * @hidden
 */
@Internal
public interface RunObserver<P extends RoundProcess<?, ?>> {
    /** The process is in its initial state. */
    default void started(Pid p, P process) {}

    /** The process is back after a crash, at the start of this round. What it had done from there on is undone. */
    default void resumed(Pid p, int round, P process) {}

    /**
     * A process has used an altered message in the round. The next call reports that it closed the round or failed in
     * it.
     */
    default void altered(int round, HeardOfSets.Altered message) {}

    /** The process tossed a coin. */
    default void tossed(Pid p, int round, boolean outcome) {}

    /** The process closed a round; its state is that of the start of the next one. */
    void closed(Pid p, int round, PidSet heardOf, Cause cause, P process);

    /** The process put out its result, first seen after the round. */
    default void output(Pid p, int round, Object value) {}

    /**
     * The process took a result that it was told. It ends next, as {@link End#LEARNED}.
     *
     * @hidden
     */
    @Internal
    default void learned(Pid p, Object value) {}

    /**
     * A rule of the runtime has begun to act at the process, as when it falls back to timed rounds. That may be told
     * more than once.
     *
     * @hidden
     */
    @Internal
    default void helped(Pid p, RuntimeRule rule) {}

    /**
     * The process does without these members from now on. That is also told as {@linkplain #helped help}.
     *
     * @hidden
     */
    @Internal
    default void sidelines(Pid p, PidSet members) {}

    /**
     * The code of a round threw at the process, which takes no further part.
     *
     * @param round the round it was in
     * @param heardOf whom it had heard of in that round
     */
    default void failed(Pid p, int round, PidSet heardOf, ProcessFailure failure) {}

    /** The process takes no further part; called exactly once, even if it never started. */
    default void ended(Pid p, End reason) {}

    /** An observer that calls both, in order. */
    static <P extends RoundProcess<?, ?>> RunObserver<P> both(
            RunObserver<? super P> first, RunObserver<? super P> second) {
        return new RunObserver<>() {
            @Override
            public void started(Pid p, P process) {
                first.started(p, process);
                second.started(p, process);
            }

            @Override
            public void resumed(Pid p, int round, P process) {
                first.resumed(p, round, process);
                second.resumed(p, round, process);
            }

            @Override
            public void altered(int round, HeardOfSets.Altered message) {
                first.altered(round, message);
                second.altered(round, message);
            }

            @Override
            public void tossed(Pid p, int round, boolean outcome) {
                first.tossed(p, round, outcome);
                second.tossed(p, round, outcome);
            }

            @Override
            public void closed(Pid p, int round, PidSet heardOf, Cause cause, P process) {
                first.closed(p, round, heardOf, cause, process);
                second.closed(p, round, heardOf, cause, process);
            }

            @Override
            public void output(Pid p, int round, Object value) {
                first.output(p, round, value);
                second.output(p, round, value);
            }

            @Override
            public void learned(Pid p, Object value) {
                first.learned(p, value);
                second.learned(p, value);
            }

            @Override
            public void helped(Pid p, RuntimeRule rule) {
                first.helped(p, rule);
                second.helped(p, rule);
            }

            @Override
            public void sidelines(Pid p, PidSet members) {
                first.sidelines(p, members);
                second.sidelines(p, members);
            }

            @Override
            public void failed(Pid p, int round, PidSet heardOf, ProcessFailure failure) {
                first.failed(p, round, heardOf, failure);
                second.failed(p, round, heardOf, failure);
            }

            @Override
            public void ended(Pid p, End reason) {
                first.ended(p, reason);
                second.ended(p, reason);
            }
        };
    }
}
