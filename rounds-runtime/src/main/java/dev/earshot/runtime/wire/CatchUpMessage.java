package dev.earshot.runtime.wire;

import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The messages with which a member learns what it has missed. They concern group 0, unless they are
 * wrapped in an {@link InGroup}.
 *
 * @hidden
 */
@Internal
@NullMarked
public sealed interface CatchUpMessage extends Frame.Extension {

    /** One of the other messages, for a group above 0. */
    record InGroup(int group, CatchUpMessage message) implements CatchUpMessage {}

    /** Asks about the instances that the sender has neither started nor learned. */
    record Question(InstanceSet missing) implements CatchUpMessage {}

    /** The durable result of such an instance. The bytes can hold null, which is no result. */
    record Result(long instance, @Nullable Object value) implements CatchUpMessage {}

    /**
     * What the sender knows of the instances of a question.
     *
     * @param held it can tell their results, now or later
     * @param forgotten they may have been decided, and it cannot tell their results
     * @param barred an earlier incarnation may have taken part in them
     * @param floor it starts no instance up to this one any more
     */
    record Answer(InstanceSet held, InstanceSet forgotten, InstanceSet barred, long floor) implements CatchUpMessage {}
}
