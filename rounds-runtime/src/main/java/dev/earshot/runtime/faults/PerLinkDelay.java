package dev.earshot.runtime.faults;

import dev.earshot.runtime.model.Context;
import dev.earshot.runtime.model.ModelContext;
import dev.earshot.specs.api.Internal;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.NullMarked;

/**
 * A delay with state: each link of each run makes its own.
 *
 * @hidden
 */
@Internal
@NullMarked
public record PerLinkDelay(Function<Context, Delay> maker) implements Delay {
    /** The delay from which the journal of a process draws. */
    public static Delay ofJournal(Delay delay, Context process) {
        return delay instanceof PerLinkDelay each
                ? each.maker.apply(ModelContext.of(process).as(ModelContext.Role.JOURNAL))
                : delay;
    }

    @Override
    public long nanos(RandomGenerator random) {
        throw new IllegalStateException("this delay has state for each link; give it to Faults, which draws from it");
    }
}
