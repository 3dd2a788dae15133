package dev.earshot.verifier.refute.blocks;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Arrival;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.smt.circuit.Proposition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of the blocks at the start of one round, and what happens in that round. Only losses, lies and coins are
 * unknown. All else is computed from those when a formula asks for it, so what no claim depends on costs nothing.
 */
final class BlockMoment {
    private final BlockUniverse universe;
    private final RoundSystem system;
    private final RoundRelation round;
    private final Cases phase;
    private final BlockStart start;
    private final TermEncoder.Cells state;
    private final TermEncoder terms;

    private final Map<Function, Layout.Update> updates = new HashMap<>();
    private final Map<Function, Layout.Update> sent = new HashMap<>();
    private final Map<Function, MailboxOperator> operators = new HashMap<>();
    private final Map<List<Object>, Cases> cells = new HashMap<>();
    private final Map<List<Long>, Proposition> lies = new HashMap<>();

    /**
     * @param place that of the round in the phase
     * @param state gives the fields and {@code alive} at the start of the round
     */
    BlockMoment(
            BlockUniverse universe,
            RoundSystem system,
            int place,
            Cases phase,
            BlockStart start,
            TermEncoder.Cells state) {
        this.universe = universe;
        this.system = system;
        this.round = system.rounds().get(place);
        this.phase = phase;
        this.start = start;
        this.state = state;
        this.terms = new TermEncoder(universe, this::cell);
        round.updates().forEach(update -> updates.put(Tense.AFTER.of(update.function()), update));
        round.operators().forEach(operator -> operators.put(operator.function(), operator));
        round.arrival().ifPresent(arrival -> arrival.sent().forEach(update -> sent.put(update.function(), update)));
    }

    /** The moment after this round. */
    BlockMoment next(int place, Cases nextPhase) {
        return new BlockMoment(
                universe,
                system,
                place,
                nextPhase,
                start,
                (field, at) ->
                        cell(field.equals(Vocabulary.ALIVE) ? Vocabulary.ALIVE_AFTER : Tense.AFTER.of(field), at));
    }

    RoundRelation round() {
        return round;
    }

    TermEncoder terms() {
        return terms;
    }

    Proposition holds(Term formula) {
        return terms.truth(formula, Map.of());
    }

    /** Whether what the receivers get from the senders may differ from what was sent. */
    Proposition isAltered(long receiver, long sender) {
        return lies.computeIfAbsent(List.of(receiver, sender), any -> universe.circuit.input());
    }

    Cases cell(Function function, List<Long> arguments) {
        List<Object> key = List.of(function, arguments);
        Cases known = cells.get(key);
        if (known == null) {
            known = computed(function, arguments);
            cells.put(key, known);
        }
        return known;
    }

    private Cases computed(Function function, List<Long> arguments) {
        return switch (function.role()) {
            case STATE -> state.at(function, arguments);
            case STATE_PRIMED -> value(defined(updates.get(function), function), arguments);
            case HEARD ->
                function.equals(Vocabulary.HEARD)
                        ? Cases.of(universe.circuit.input().not())
                        : Cases.of(isSafelyHeard(arguments.get(0), arguments.get(1)));
            case OPERATOR ->
                new MailboxEncoder(universe, terms, defined(operators.get(function), function), arguments).result();
            case ENVIRONMENT -> environment(function, arguments);
            default -> function.equals(Vocabulary.PHASE) ? phase : start.cell(function, arguments);
        };
    }

    private static <T> T defined(@Nullable T definition, Function function) {
        if (definition == null) {
            throw new Unencodable("the function " + function);
        }
        return definition;
    }

    private Cases value(Layout.Update update, List<Long> arguments) {
        return terms.value(update.value(), TermEncoder.binding(update.arguments(), arguments));
    }

    private Cases environment(Function function, List<Long> arguments) {
        if (function.equals(Vocabulary.ALIVE)) {
            return state.at(function, arguments);
        }
        if (function.equals(Vocabulary.ALIVE_AFTER)) {
            return Cases.of(staysAlive(arguments.get(0)));
        }
        if (start.isInput(function)) {
            return start.cell(function, arguments);
        }
        Cases unknown = universe.unknown(function.result(), integers());
        Layout.Update honest = sent.get(function);
        if (honest == null) {
            return unknown;
        }
        return universe.numbers.choose(
                isAltered(arguments.get(0), arguments.get(1)), unknown, value(honest, arguments));
    }

    /** A liar can name each input, and each timestamp up to that of this phase. */
    private int integers() {
        long latest = phase.conditions().keySet().stream()
                .mapToLong(Cases::constant)
                .max()
                .orElse(0);
        return Math.max(BlockUniverse.VALUES, (int) latest + 2);
    }

    private Proposition isSafelyHeard(long receiver, long sender) {
        Optional<Term> safe = round.arrival().map(Arrival::safe);
        Map<Var, Long> bindings = Map.of(round.process(), receiver, round.sender(), sender);
        return safe.isPresent()
                ? terms.truth(safe.get(), bindings)
                : cell(Vocabulary.HEARD, List.of(receiver, sender)).isTrue();
    }

    private Proposition staysAlive(long block) {
        Proposition stays = cell(Vocabulary.ALIVE, List.of(block)).isTrue();
        for (long receiver : universe.domain(Sort.PID)) {
            Proposition hears =
                    universe.circuit.implies(universe.exists(Sort.PID, receiver), isSafelyHeard(receiver, block));
            stays = universe.circuit.and(stays, hears);
        }
        return stays;
    }
}
