package dev.earshot.verifier.bytecode;

import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.bytecode.classes.Refusals;
import dev.earshot.verifier.bytecode.classes.SourceLines;
import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Machine;
import dev.earshot.verifier.bytecode.interpretation.Model;
import dev.earshot.verifier.bytecode.meanings.Meanings;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.DeepStack;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.InitialState;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the fields whose initial values are the same whether or not {@code init} overflows. The terms of a reading do
 * not show that, since {@code input + 1 > input} is read as true. So {@code init} is read again, with an unknown number
 * for each result that may overflow.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class FieldsUnaffectedByInitOverflow {
    private FieldsUnaffectedByInitOverflow() {}

    /**
     * The state functions that a {@code given} reads and an overflow could change. Its code runs on what {@code init} has
     * really left, so it must not be simplified by what the logic says of them.
     */
    static Set<Function> inexactInGiven(Protocol<?> protocol, RoundSystem system) {
        if (protocol.spec().given().isEmpty()
                || system.initial().defined().stream().noneMatch(Definedness::isInRange)) {
            return Set.of();
        }
        Set<Function> read = system.constraints().stream()
                .flatMap(constraint -> constraint.at().get(0).terms())
                .flatMap(term -> Rewriting.functions(term).stream())
                .collect(Collectors.toSet());
        // a constraint can excuse an overflow in the constructor, and a given that is simplified may become one
        Set<Function> exact = of(protocol, true);
        return system.functions().stream()
                .filter(function -> read.contains(Tense.INITIAL.of(function)) && !exact.contains(function))
                .collect(Collectors.toSet());
    }

    /** Their state functions; none if {@code init} cannot be read in this way, or an overflow may make it throw. */
    public static <P extends RoundProcess<?, ?>> Set<Function> of(Protocol<P> protocol) {
        return of(protocol, false);
    }

    static <P extends RoundProcess<?, ?>> Set<Function> of(Protocol<P> protocol, boolean doubtsConstructor) {
        return DeepStack.call(() -> {
            ProcessHost<P> host = protocol.host(1, Pid.of(0), Coordinators.rotating(1), Coins.none());
            Refusals refusals = new Refusals(new SourceLines(List.of()));
            Machine machine = new Machine(new Model(protocol, host.process(), false), refusals, Meanings::of);
            machine.model.ranges().hideOverflows();
            InitialState initial;
            try {
                initial = new ProtocolReader<>(protocol, host, machine).initial();
            } catch (Unreadable e) {
                return Set.of();
            }
            Set<Function> unknowns = machine.model.ranges().unknowns();
            Predicate<Term> isExact = term -> Collections.disjoint(Rewriting.functions(term), unknowns);
            if (!refusals.all().isEmpty()
                    || (doubtsConstructor && initial.defined().stream().anyMatch(Definedness::isInRange))
                    || !initial.defined().stream().map(Definedness::condition).allMatch(isExact)) {
                return Set.of();
            }
            return initial.updates().stream()
                    .filter(update -> isExact.test(update.value()))
                    .map(Layout.Update::function)
                    .collect(Collectors.toSet());
        });
    }
}
