package dev.earshot.verifier.pipeline.crosscheck.phases;

import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.structure.EvaluationMeter;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.ComposedPhase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;

/**
 * Successive rounds from a random state, each as a structure of its own, and all of them as one structure.
 *
 * <p>A round starts in the state that the relation gives after the round before it, and has random heard-of sets,
 * arrivals, coins and results of mailbox operations. Nothing here asks the composition which symbols are constant, which
 * fields are written, or which phase it is. Only the joint structure takes its symbols from there.
 */
final class RandomRounds {
    private static final int LARGEST_GROUP = 3;
    private static final int VALUES = 2;
    private static final int INTEGERS = 3;

    /** The effort for one formula, in the units of a meter. */
    private static final long EFFORT = 200_000;

    private final RoundSystem system;
    private final SplittableRandom random;
    private final EvaluationMeter meter = new EvaluationMeter();
    private final Structure start;
    private final List<Structure> steps = new ArrayList<>();
    private final Structure joint;
    private final Map<Map.Entry<Structure, Term>, Optional<Boolean>> truths = new HashMap<>();

    /**
     * The symbols and sorts that the structures interpret.
     *
     * @param single the functions of the formulas about single rounds
     * @param all those and the functions of the composed formulas
     */
    record Signature(Set<Function> single, Set<Function> all, Set<Sort.Values> sorts) {
        static Signature of(RoundSystem system, Set<Term> ofRounds, Set<Term> composed) {
            Set<Term> plain = new LinkedHashSet<>(ofRounds);
            system.rounds().forEach(round -> plain.add(round.formula()));
            Signature signature = new Signature(
                    new LinkedHashSet<>(system.functions()), new LinkedHashSet<>(), new LinkedHashSet<>());
            system.functions().forEach(field -> signature.single.add(Tense.AFTER.of(field)));
            signature.single.addAll(
                    List.of(Vocabulary.ALIVE, Vocabulary.ALIVE_AFTER, Vocabulary.HEARD, Vocabulary.SAFELY_HEARD));
            plain.forEach(formula -> signature.add(formula, signature.single));
            signature.all.addAll(signature.single);
            composed.forEach(formula -> signature.add(formula, signature.all));
            signature.all.forEach(function -> signature.add(function.result()));
            return signature;
        }

        private void add(Term formula, Set<Function> functions) {
            functions.addAll(Rewriting.functions(formula));
            Rewriting.visit(formula, part -> {
                if (part instanceof Bind bind) {
                    bind.variables().forEach(variable -> add(variable.sort()));
                }
            });
        }

        private void add(Sort sort) {
            if (sort instanceof Sort.Values values) {
                sorts.add(values);
            }
        }
    }

    /** @param first the place of the first round */
    RandomRounds(RoundSystem system, Signature signature, ComposedPhase composed, int first, int rounds, long seed) {
        this.system = system;
        this.random = new SplittableRandom(seed);
        int phase = first < system.places().opening() ? 0 : random.nextInt(INTEGERS);
        this.start = drawn(signature, phase);
        int place = first;
        for (int step = 0; step < rounds; step++) {
            steps.add(next(system.rounds().get(place), phase));
            boolean endsPhase = place == system.rounds().size() - 1;
            phase += endsPhase ? 1 : 0;
            place = endsPhase ? system.places().opening() : place + 1;
        }
        this.joint = joint(signature, composed);
    }

    private Structure drawn(Signature signature, int phase) {
        Structure.Builder builder = Structure.of(1 + random.nextInt(LARGEST_GROUP))
                .integers(-1, INTEGERS)
                .metered(meter);
        signature.sorts().forEach(sort -> builder.values(sort, VALUES));
        Structure domains = builder.build();
        signature.all().forEach(function -> draw(function, domains, builder));
        return builder.computed(Vocabulary.PHASE, any -> new Value.Int(phase)).build();
    }

    /** A third of the predicates are true everywhere, and a third false, so that conditions on all processes hold. */
    private void draw(Function function, Structure domains, Structure.Builder builder) {
        if (function.equals(Function.N) || function.role() == Role.RING) {
            return;
        }
        Sort sort = function.result();
        double density = random.nextInt(3) / 2.0;
        builder.computed(function, any -> {
            if (sort.equals(Sort.BOOL)) {
                return new Value.Truth(random.nextDouble() < density);
            }
            if (sort instanceof Sort.Structured || sort instanceof Sort.Option) {
                return Value.defaultOf(sort);
            }
            List<Value> values = domains.domain(sort);
            return values.get(random.nextInt(values.size()));
        });
    }

    private Structure next(RoundRelation round, int phase) {
        Structure.Builder builder = start.toBuilder().computed(Vocabulary.PHASE, any -> new Value.Int(phase));
        if (!steps.isEmpty()) {
            Structure earlier = steps.get(steps.size() - 1);
            system.functions().forEach(field -> copy(earlier, Tense.AFTER.of(field), field, builder));
            copy(earlier, Vocabulary.ALIVE_AFTER, Vocabulary.ALIVE, builder);
        }
        List<Function> chosen = new ArrayList<>(List.of(Vocabulary.HEARD, Vocabulary.SAFELY_HEARD));
        round.operators().forEach(operator -> chosen.add(operator.function()));
        round.coins().forEach(coin -> chosen.add(coin.function()));
        round.arrival().ifPresent(arrival -> chosen.addAll(arrival.layout().functions()));
        chosen.forEach(function -> draw(function, start, builder));

        Structure before = builder.build();
        for (Layout.Update update : round.updates()) {
            builder.computed(Tense.AFTER.of(update.function()), at -> update.valueIn(before, at));
        }
        Function heard = round.arrival().isPresent() ? Vocabulary.SAFELY_HEARD : Vocabulary.HEARD;
        return builder.computed(Vocabulary.ALIVE_AFTER, at -> staysAlive(at.get(0), heard, before))
                .build();
    }

    private static Value staysAlive(Value process, Function heard, Structure before) {
        Optional<Value> yes = Optional.of(new Value.Truth(true));
        return new Value.Truth(before.valueOf(Vocabulary.ALIVE, List.of(process))
                        .equals(yes)
                && before.domain(Sort.PID).stream()
                        .allMatch(receiver -> before.valueOf(heard, List.of(receiver, process))
                                .equals(yes)));
    }

    /** If the composition gives two functions one symbol, that has the values of the earlier one. */
    private Structure joint(Signature signature, ComposedPhase composed) {
        Structure.Builder builder = start.toBuilder();
        Set<Function> known = new HashSet<>();
        for (int step = 0; step < steps.size(); step++) {
            for (Function function : signature.single()) {
                Function symbol = composed.at(step, function);
                if (known.add(symbol)) {
                    copy(steps.get(step), function, symbol, builder);
                }
            }
        }
        return builder.build();
    }

    private static void copy(Structure from, Function function, Function as, Structure.Builder builder) {
        builder.computed(as, at -> from.valueOf(function, at).orElseThrow());
    }

    /** Whether a formula about a single round holds in a step; empty if that cannot be evaluated. */
    Optional<Boolean> holdsIn(int step, Term formula) {
        return holds(steps.get(step), formula);
    }

    /** Whether a composed formula holds; empty if that cannot be evaluated. */
    Optional<Boolean> holdsOfAll(Term formula) {
        return holds(joint, formula);
    }

    private Optional<Boolean> holds(Structure structure, Term formula) {
        return truths.computeIfAbsent(Map.entry(structure, formula), any -> {
            boolean[] truth = {false};
            try {
                return meter.within(EFFORT, () -> truth[0] = Evaluator.holds(formula, structure))
                        ? Optional.of(truth[0])
                        : Optional.empty();
            } catch (ArithmeticException e) {
                // a term is beyond long, or divides by zero
                return Optional.empty();
            }
        });
    }
}
