package dev.earshot.verifier.refute;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.verifier.logic.formula.structure.MissingKeys;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.Definedness;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.prove.obligation.ComposedObligation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** What a counterexample says of the rounds before that of its obligation, in order. */
@NullMarked
record EarlierRounds(List<Step> steps) {
    /** Those of a counterexample to a single round. */
    static final EarlierRounds NONE = new EarlierRounds(List.of());

    /**
     * @param structure the model, in the symbols of a single round
     * @param lacksKeys whether the model of the whole phase has {@link MissingKeys}
     */
    record Step(RoundRelation relation, Structure structure, StructureReader decoding, BooleanSupplier lacksKeys) {
        /** The first condition of the kind that is false in the round. */
        Optional<Definedness> broken(Predicate<Definedness> kind) {
            return relation.defined().stream()
                    .filter(kind)
                    .filter(each -> !Counterexamples.holds(each.closed(), structure))
                    .findFirst();
        }

        /** Why the code may leave the round in another state than the model; empty if it may not. */
        Optional<Execution> whyDifferent(String found) {
            if (relation.chooses()) {
                return Optional.of(Counterexamples.freeChoice(relation));
            }
            return decoding.unscheduled()
                    .map(why -> found + " " + why)
                    .or(() -> Optional.of(found + Counterexamples.SOME_INTEGERS)
                            .filter(any -> Counterexamples.indexes(relation) || lacksKeys.getAsBoolean()))
                    .or(() -> broken(any -> true).map(each -> "in " + found + Counterexamples.uncovered(each)))
                    .map(Execution.Undefined::new);
        }
    }

    static EarlierRounds of(RoundSystem system, ComposedObligation obligation, Structure model) {
        BooleanSupplier lacksKeys =
                () -> !MissingKeys.of(obligation.complete(), model).isEmpty();
        return new EarlierRounds(IntStream.range(0, obligation.step())
                .mapToObj(step -> {
                    Structure single = obligation.phase().projected(model, step);
                    return new Step(
                            obligation.phase().round(step), single, new StructureReader(system, single), lacksKeys);
                })
                .toList());
    }

    int size() {
        return steps.size();
    }

    /** The reader of the first state, given that of the obligation's own round. */
    StructureReader first(StructureReader own) {
        return steps.isEmpty() ? own : steps.get(0).decoding();
    }

    /** The heard-of sets, in a list that may be extended. */
    List<HeardOfSets> heardOf() {
        List<HeardOfSets> heard = new ArrayList<>();
        steps.forEach(step -> heard.add(step.decoding().heardOf(step.relation())));
        return heard;
    }

    /**
     * The coins, in a list that may be extended.
     *
     * @param first the number of the first round
     */
    List<RecordedCoins.Toss> coins(int first) {
        List<RecordedCoins.Toss> coins = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            coins.addAll(steps.get(i).decoding().coins(steps.get(i).relation(), first + i));
        }
        return coins;
    }

    /** The first integer that leaves its type in these rounds. */
    Optional<Definedness> overflow() {
        return steps.stream()
                .flatMap(step -> step.broken(Definedness::isInRange).stream())
                .findFirst();
    }

    /**
     * Executes the rounds, and adds their states. Says why, if the code does not do what the model says.
     *
     * @throws AssertionError if the code contradicts the model for no reason
     */
    Optional<Execution> follow(Schedule schedule, Lockstep<?> run, List<List<List<Object>>> states) {
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            String found = "the counterexample found among " + Counterexamples.group(step.decoding());
            try {
                run.step(schedule.rounds().get(i));
            } catch (StepException e) {
                return Optional.of(
                        new Execution.Undefined("in " + found + " an operation is not defined: " + e.getMessage()));
            }
            List<List<Object>> reached = Counterexamples.values(run);
            List<List<Object>> modelled = step.decoding().states(Tense.AFTER);
            states.add(reached);
            if (Content.differ(reached, modelled)) {
                return Optional.of(step.whyDifferent(found)
                        .orElseThrow(() -> new AssertionError(found + " does not reproduce in "
                                + step.relation().name() + ": the real code gives " + states + "\n" + schedule
                                + "\nthe model says\n" + modelled)));
            }
        }
        return Optional.empty();
    }
}
