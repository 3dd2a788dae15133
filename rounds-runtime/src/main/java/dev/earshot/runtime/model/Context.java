package dev.earshot.runtime.model;

import dev.earshot.specs.Pid;
import java.util.random.RandomGenerator;

/** The process or link for which a model was made, with a clock and random numbers. Use it only while Earshot calls the model. */
public interface Context {
    /** The number of processes. */
    int n();

    /** The process, or the sender of the link. */
    Pid process();

    /** The receiver of the link; the process itself if the model is not of a link. */
    Pid receiver();

    /** The nanoseconds since the run began, or since its start for a member in a JVM of its own. A process reads its own clock, which may drift, and a link an exact one. */
    long now();

    /** The model's own generator, which is seeded by the run. */
    RandomGenerator random();

    /**
     * Whether the process coordinates the round whose timeout it asks for. Only for {@code nanos} and {@code inRound} of a
     * timeout policy.
     *
     * @throws IllegalStateException elsewhere, or if the algorithm is no {@link dev.earshot.specs.CoordinatedProcess}
     * @since 0.10.0
     */
    default boolean coordinates() {
        throw new IllegalStateException("coordinates() is known only while Earshot asks a policy for a timeout");
    }

    /**
     * Adds a number to a measure of a study, which reports the mean of its numbers. Outside a study it does nothing.
     *
     * @since 0.10.0
     */
    default void recordValue(String name, double value) {}

    /**
     * Counts an event if it has happened. A study reports the events per instance, and knows the name from any call.
     * Outside a study it does nothing.
     *
     * @since 0.10.0
     */
    default void recordEvent(String name, boolean happened) {}

    /** Draws uniformly from least to most, both included. */
    default long uniform(long least, long most) {
        return random().nextLong(least, most + 1);
    }
}
