package dev.earshot.runtime.core;

import dev.earshot.runtime.policy.Timeouts;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.api.Internal;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Tells a learning timeout policy of messages that come after their instance has ended. It would otherwise see only
 * those that were faster than its timeout, and lower it further and further.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class Stragglers {
    /** So many ended instances are remembered, by the lower bits of their numbers. */
    private static final int REMEMBERED = 256;

    private record Ended(long number, int round, Timing timing, Peers others) {}

    private final ProcessContext<?> context;
    private final @Nullable Ended[] ended;

    /** For the instances of one process. */
    public Stragglers(ProcessContext<?> context) {
        this.context = context;
        this.ended = new Ended[LEARNS.get(context.timeouts.getClass()) ? REMEMBERED : 0];
    }

    private static final ClassValue<Boolean> LEARNS = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            return Stream.of(type.getMethods())
                    .anyMatch(it -> it.getDeclaringClass() != Timeouts.class
                            && (it.getName().equals("heard") || it.getName().equals("observed")));
        }
    };

    /** The machine of an instance has ended, and will be reused. */
    public void ended(long number, RoundMachine<?> machine) {
        if (ended.length > 0) {
            ended[(int) number & (REMEMBERED - 1)] =
                    new Ended(number, machine.current, machine.timing.copy(), machine.others.copy());
        }
    }

    /** A message of a round came for an instance that is not live. */
    public void received(long number, int from, int round, long now) {
        Ended it = ended.length == 0 ? null : ended[(int) number & (REMEMBERED - 1)];
        if (it == null || it.number != number || round >= it.round) {
            return;
        }
        context.counters.late++;
        try {
            it.timing.late(round, it.round, from, !it.others.isIn(from, round), now);
        } catch (RuntimeException | AssertionError thrown) {
            context.failure = new RefusedException(
                    "the timeout policy " + context.timeouts.getClass().getName() + " threw "
                            + thrown.getClass().getSimpleName() + ": " + ProtocolException.message(thrown));
        }
    }
}
