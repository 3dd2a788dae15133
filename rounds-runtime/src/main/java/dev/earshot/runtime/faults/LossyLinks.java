package dev.earshot.runtime.faults;

import dev.earshot.runtime.model.Context;
import dev.earshot.specs.api.Internal;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Links on some of which a user's model loses messages.
 *
 * @param losses the last entry that has a link counts
 * @hidden
 */
@Internal
@NullMarked
public record LossyLinks(Links delays, List<Entry> losses) implements Links {
    /** Makes the model of each of these links. */
    public record Entry(LinkSet links, Function<Context, MessageLoss> maker) {}

    @Override
    public Delay between(int from, int to) {
        return delays.between(from, to);
    }
}
