package dev.earshot.verifier.refute.blocks;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.transition.InitialState;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What is fixed when a run starts: inputs, initial states, parameters, positions and coordinators. */
final class BlockStart {
    private final BlockUniverse universe;
    private final RoundSystem system;
    private final TermEncoder terms;
    private final Set<Function> inputs = new HashSet<>();
    private final Map<Function, Layout.Update> updates = new HashMap<>();
    private final Map<List<Object>, Cases> unknowns = new HashMap<>();

    BlockStart(BlockUniverse universe, RoundSystem system) {
        this.universe = universe;
        this.system = system;
        this.terms = new TermEncoder(universe, this::cell);
        InitialState initial = system.initial();
        initial.input().ifPresent(layout -> inputs.addAll(layout.functions()));
        initial.updates().forEach(update -> updates.put(Tense.INITIAL.of(update.function()), update));
    }

    TermEncoder terms() {
        return terms;
    }

    boolean isInput(Function function) {
        return inputs.contains(function);
    }

    /** A field, or {@code alive}, after {@code init}. */
    Cases state(Function field, List<Long> arguments) {
        return field.equals(Vocabulary.ALIVE) ? Cases.of(1) : cell(Tense.INITIAL.of(field), arguments);
    }

    Cases cell(Function function, List<Long> arguments) {
        Layout.Update update = updates.get(function);
        if (update != null) {
            return terms.value(update.value(), TermEncoder.binding(update.arguments(), arguments));
        }
        if (system.parameters().contains(function)) {
            return Cases.of(universe.parameter(function));
        }
        if (function.equals(Function.N)) {
            return Cases.of(universe.partition.n());
        }
        return switch (function.role()) {
            case ENVIRONMENT ->
                unknowns.computeIfAbsent(
                        List.of(function, arguments), any -> universe.unknown(function.result(), BlockUniverse.VALUES));
            case COORDINATOR -> universe.coordinator(arguments.get(0));
            case RING ->
                function.equals(Function.POSITION)
                        ? universe.position(Math.toIntExact(arguments.get(0)))
                        : universe.inTurn(arguments.get(0));
            // init mentions a field only where its value is never read, as behind null
            case STATE, UNSPECIFIED -> Cases.ZERO;
            default -> {
                if (!function.equals(Vocabulary.PHASE)) {
                    throw new Unencodable("the function " + function);
                }
                yield Cases.ZERO;
            }
        };
    }
}
