package dev.earshot.specs.engine.values;

import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProtocolException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Keeps the mutable values of the processes of one class apart, by the shapes that the class declares. */
public final class ProcessBoundary implements ProcessHost.Boundary {
    /**
     * The shapes of what enters and leaves a process.
     *
     * @param messages by the place of their round
     */
    public record Exchange(Shape input, Shape output, List<Shape> messages) {
        /** Whether none of it needs a copy. */
        public boolean isFixed() {
            return input.isFixed && output.isFixed && messages.stream().allMatch(Shape::isFixed);
        }
    }

    private final Class<?> type;
    private final StateIsolation states;
    private final Exchange exchange;
    private final boolean limitsImmutables;

    /** For the processes of this class. */
    public ProcessBoundary(Class<?> type, StateIsolation states, Exchange exchange) {
        this(type, states, exchange, true);
    }

    private ProcessBoundary(Class<?> type, StateIsolation states, Exchange exchange, boolean limitsImmutables) {
        this.type = type;
        this.states = states;
        this.exchange = exchange;
        this.limitsImmutables = limitsImmutables;
    }

    /** The same, but immutable values may nest to any depth. */
    public ProcessBoundary withoutLimitOfDepth() {
        return new ProcessBoundary(type, states, exchange, false);
    }

    @Override
    public boolean copiesMessages(int place) {
        return !exchange.messages.get(place).isFixed;
    }

    @Override
    public @Nullable Object copyOfMessage(int place, @Nullable Object message, Object process) {
        return copy("a message", exchange.messages.get(place), message, process);
    }

    @Override
    public @Nullable Object copyOfInput(@Nullable Object input, Object process) {
        return copy("an input", exchange.input, input, process);
    }

    @Override
    public @Nullable Object copyOfOutput(Object output, Object process) {
        return copy("an output", exchange.output, output, process);
    }

    @Override
    public void settle(Object process) {
        states.settle(process, !limitsImmutables);
    }

    private @Nullable Object copy(String what, Shape shape, @Nullable Object value, Object process) {
        if (value == null || shape.isFixed) {
            return value;
        }
        try {
            return ValueCopier.ofTree(process, !limitsImmutables)
                    .forbidding(states.statics)
                    .copy(shape, value);
        } catch (ProtocolException e) {
            throw Uncopyable.refusal(what + " of " + type.getName() + " holds " + e.getMessage());
        }
    }
}
