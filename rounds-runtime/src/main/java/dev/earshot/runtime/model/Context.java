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

    /** Draws uniformly from least to most, both included. */
    default long uniform(long least, long most) {
        return random().nextLong(least, most + 1);
    }
}
