package dev.earshot.runtime.faults;

import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;

/** A user's model of loss on one link, which a study names as {@code loss: class:Name}. */
@FunctionalInterface
@NullMarked
public interface MessageLoss {
    /** Whether the link loses its next message. */
    boolean isLost(RandomGenerator random);
}
