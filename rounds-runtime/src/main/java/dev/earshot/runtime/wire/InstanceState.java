package dev.earshot.runtime.wire;

import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a member has of one instance.
 *
 * @param result null unless the instance is decided
 * @hidden
 */
@Internal
@NullMarked
public record InstanceState(Kind kind, @Nullable Object result) {
    /**
     * The ordinals are on the wire.
     *
     * @hidden
     */
    public enum Kind {
        /** It has not started the instance, and still may. */
        UNUSED,
        /** It takes part, or will once it has room, and has no durable result. */
        RUNNING,
        /** It has a durable result. */
        DECIDED,
        /** It takes no further part, and has no result to tell. The instance may have been decided. */
        GONE,
        /** Too few peers have answered a read. This is no member's own state, and is not on the wire. */
        UNANSWERED
    }

    /** A state without a result. */
    public static InstanceState of(Kind kind) {
        return new InstanceState(kind, null);
    }

    public static InstanceState decided(Object result) {
        return new InstanceState(Kind.DECIDED, result);
    }
}
