package dev.earshot.specs;

import dev.earshot.specs.api.Internal;
import org.jspecify.annotations.NullMarked;

/**
 * A call of {@link GoodPhases#tolerates}.
 *
 * @param termination the name of the claim whose good rounds it is about
 * @param crashes the bound as the author wrote it
 * @param where the line that stated it
 * @hidden
 */
@Internal
@NullMarked
public record CrashClaim(String termination, String crashes, CrashBound bound, StackTraceElement where) {
    /** What the claim is called in reports. */
    public String name() {
        return termination + ", with " + crashes + (crashes.equals("at most 1") ? " crash" : " crashes");
    }
}
