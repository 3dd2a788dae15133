package dev.earshot.specs;

import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * A call of {@link Spec#decidesByMajority}.
 *
 * @param where the line that stated it
 * @hidden
 */
@Internal
@NullMarked
public record MajorityClaim(StackTraceElement where) {
    /** What the claim is called in reports. */
    public static final String NAME = "decides by majority";
}
