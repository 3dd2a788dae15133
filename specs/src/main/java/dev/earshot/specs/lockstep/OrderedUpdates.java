package dev.earshot.specs.lockstep;

import dev.earshot.specs.Mailbox.Incoming;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.TotalOrderCheck;
import dev.earshot.specs.lockstep.GenericValues.Variable;
import java.lang.reflect.TypeVariable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * Runs the steps of one member, and refuses those whose values are not ordered as a proof for a type variable assumes. A
 * member never sees the inputs of its group, but an update can compare only what the state and the mailbox hold.
 *
 * <p>The first value of a variable shows its class. If that is known to be ordered, or has no order, the variable is not
 * looked at again. Not thread-safe.
 *
 * @param <P> the process
 * @hidden
 */
@Internal
@NullMarked
public final class OrderedUpdates<P extends RoundProcess<?, ?>> {
    private final Protocol<P> protocol;
    private final List<GenericValues> rounds;
    private final Set<Variable> harmless = new HashSet<>();

    /** By the place of a round, whether all its variables are harmless. */
    private final boolean[] isSettled;

    /** For all instances of one member. */
    public OrderedUpdates(Protocol<P> protocol) {
        this.protocol = protocol;
        this.rounds = protocol.genericValues();
        this.isSettled = new boolean[rounds.size()];
    }

    /**
     * Sets the initial state.
     *
     * @throws IllegalArgumentException if no proof covers the input, as when it holds several values that break the assumption
     */
    public void init(ProcessHost<P> host, Object input) {
        protocol.inputs()
                .require(input, host.process().id().index(), host.process().n());
        if (!isSettled[0]) {
            protocol.requireOrdered(Collections.singletonList(input));
        }
        host.init(input);
    }

    /**
     * Ends the round with this place. The state must not be used after an exception.
     *
     * @throws IllegalArgumentException naming two values that break the assumption
     */
    public void update(ProcessHost<P> host, int place, Incoming<Object> in) {
        if (isSettled[place]) {
            host.update(in.mailbox());
        } else {
            updateChecked(host, place, in);
        }
    }

    private void updateChecked(ProcessHost<P> host, int place, Incoming<Object> in) {
        GenericValues round = rounds.get(place);
        Optional<IllegalArgumentException> ifOrdered = Optional.empty();
        for (Variable variable : round.variables()) {
            Optional<IllegalArgumentException> refusal =
                    harmless.contains(variable) ? Optional.empty() : refusal(variable, round, host.process(), in);
            if (refusal.isPresent() && variable.isComparable()) {
                throw refusal.get();
            }
            ifOrdered = refusal.isPresent() ? refusal : ifOrdered;
        }
        isSettled[place] = harmless.containsAll(round.variables());

        // without the bound Comparable, code may never order the values, or leave that to the mailbox, which then
        // notices
        in.lookAtAll(ifOrdered.isPresent());
        try {
            host.update(in.mailbox());
            if (ifOrdered.isPresent() && in.conditionThrew()) {
                throw ifOrdered.get();
            }
        } finally {
            in.lookAtAll(false);
        }
    }

    private Optional<IllegalArgumentException> refusal(
            Variable variable, GenericValues round, P process, Incoming<Object> in) {
        List<Object> values = new ArrayList<>();
        BiConsumer<TypeVariable<?>, Object> found = (declared, value) -> {
            if (variable.declared().contains(declared)) {
                values.add(value);
            }
        };
        Object[] state = protocol.fields().held(process);
        round.fields().forEach((index, type) -> CompositeValues.forEachOfVariable(type, state[index], found));
        in.mailbox().forEach(message -> CompositeValues.forEachOfVariable(round.message(), message, found));
        if (!values.isEmpty() && values.stream().allMatch(OrderedUpdates::isHarmless)) {
            harmless.add(variable);
            return Optional.empty();
        }
        return TotalOrderCheck.fault(values)
                .map(fault -> TotalOrderCheck.refusal(
                        "the state and the messages", variable.declared().get(0), fault));
    }

    private static boolean isHarmless(Object value) {
        return !(value instanceof Comparable) || TotalOrderCheck.isKnownToBeOrdered(value.getClass());
    }
}
