package dev.earshot.verifier.prove.obligation;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundLayout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.NullMarked;

/**
 * The symbols of successive rounds. Two steps share a symbol only if it has the same value in both, in every run.
 *
 * <p>Step 0 keeps all names. A field gets another prime wherever a round writes it, and all else that is not constant
 * gets the number of its step. If only steps 0 and 2 write x, then step 1 reads {@code x'} and {@code ho@1}, and step 2
 * defines {@code x''}.
 */
@NullMarked
final class PhaseSymbols {
    private final RoundSystem system;
    private final RoundLayout places;
    private final int first;

    /** The inputs and the coins of {@code init}, which are chosen once for the run. */
    private final Set<Function> ofInit = new HashSet<>();

    /** By step: the symbols of the state before and after it. */
    private final List<Map<Function, Function>> states = new ArrayList<>();

    private final Map<Map.Entry<Integer, Term>, Term> moved = new ConcurrentHashMap<>();

    /** @param first the place of step 0: that of the first round of a run, or of a phase */
    PhaseSymbols(RoundSystem system, int first) {
        this.system = system;
        this.places = system.places();
        this.first = first;
        system.initial().input().ifPresent(input -> ofInit.addAll(input.functions()));
        system.initial().coins().forEach(coin -> ofInit.add(coin.function()));
    }

    /** The round that is executed in the step. */
    RoundRelation round(int step) {
        return system.rounds().get(places.place(first + step));
    }

    /** The formula about one round, or about the state at its start, as a formula about this step. */
    Term at(int step, Term formula) {
        return moved.computeIfAbsent(Map.entry(step, formula), any -> {
            Term phase = Terms.add(Vocabulary.phase(), Terms.integer(places.phase(first + step)));
            return Rewriting.replace(
                    formula,
                    (function, arguments) ->
                            function.equals(Vocabulary.PHASE) ? phase : Terms.apply(at(step, function), arguments));
        });
    }

    /** The symbol that stands for the function in this step. That of the phase is the phase of step 0. */
    Function at(int step, Function function) {
        Function ofState = state(step).get(function);
        if (ofState != null) {
            return ofState;
        }
        return step == 0 || isRigid(function) ? function : function.as(function.name() + "@" + step, function.role());
    }

    private boolean isRigid(Function function) {
        return switch (function.role()) {
            case INITIAL, PARAMETER, COORDINATOR, RING -> true;
            case ENVIRONMENT -> ofInit.contains(function);
            case STATE, STATE_PRIMED, HEARD, OPERATOR, UNSPECIFIED, SKOLEM, NAME, PROXY, SET, SEED -> false;
        };
    }

    private synchronized Map<Function, Function> state(int step) {
        while (states.size() <= step) {
            states.add(nextState());
        }
        return states.get(step);
    }

    private Map<Function, Function> nextState() {
        int step = states.size();
        Map<Function, Function> earlier = step == 0 ? Map.of() : states.get(step - 1);
        Set<Function> kept = new HashSet<>();
        round(step).updates().stream().filter(Layout.Update::keeps).forEach(update -> kept.add(update.function()));

        Map<Function, Function> symbols = new HashMap<>();
        for (Function field : system.functions()) {
            Function before = earlier.getOrDefault(Tense.AFTER.of(field), field);
            symbols.put(field, before);
            symbols.put(Tense.AFTER.of(field), kept.contains(field) ? before : primed(before, Role.STATE_PRIMED));
        }
        Function alive = earlier.getOrDefault(Vocabulary.ALIVE_AFTER, Vocabulary.ALIVE);
        symbols.put(Vocabulary.ALIVE, alive);
        symbols.put(Vocabulary.ALIVE_AFTER, primed(alive, Role.ENVIRONMENT));
        return symbols;
    }

    private static Function primed(Function function, Role role) {
        return function.as(function.name() + "'", role);
    }

    /** The functions of a single round that are not constant. */
    private List<Function> vocabulary(int step) {
        RoundRelation round = round(step);
        List<Function> functions = new ArrayList<>(system.functions());
        system.functions().forEach(field -> functions.add(Tense.AFTER.of(field)));
        functions.addAll(List.of(Vocabulary.ALIVE, Vocabulary.ALIVE_AFTER, Vocabulary.HEARD));
        round.arrival().ifPresent(arrival -> {
            functions.add(Vocabulary.SAFELY_HEARD);
            functions.addAll(arrival.layout().functions());
        });
        round.operators().forEach(operator -> functions.add(operator.function()));
        round.coins().forEach(coin -> functions.add(coin.function()));
        return functions;
    }

    /** What a model says of one step, in the symbols of a single round. */
    Structure projected(Structure model, int step) {
        Structure.Builder single = model.toBuilder();
        model.functions().stream().filter(function -> !isRigid(function)).forEach(single::without);
        for (Function function : vocabulary(step)) {
            model.table(at(step, function)).forEach((arguments, value) -> single.set(function, arguments, value));
        }
        long phase = model.valueOf(Vocabulary.PHASE, List.of())
                .map(value -> ((Value.Int) value).value())
                .orElse(0L);
        return single.set(Vocabulary.PHASE, new Value.Int(phase + places.phase(first + step)))
                .build();
    }
}
