package dev.earshot.runtime.wire;

import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * The messages with which a member asks what a peer has of one instance. They start no instance.
 *
 * @hidden
 */
@Internal
@NullMarked
public sealed interface LookupMessage extends Frame.Extension {

    /** @param ticket unique over all starts of the sender */
    record Question(long ticket, int group, long instance) implements LookupMessage {}

    /** The state of the instance after the question with this ticket had arrived. */
    record Answer(long ticket, InstanceState state) implements LookupMessage {}
}
