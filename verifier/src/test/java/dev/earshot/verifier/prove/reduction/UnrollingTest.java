package dev.earshot.verifier.prove.reduction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Shadowed;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random steps say the same of a run as of the moments that they are about. */
class UnrollingTest {
    private static final int SEEDS = 600;

    /** Structures that differ in what functions are only. */
    private static List<Structure> moments(SplittableRandom random, int count) {
        List<Structure> moments = new ArrayList<>(List.of(Shadowed.structure(random)));
        while (moments.size() < count) {
            Structure next = Shadowed.structure(random);
            if (next.n() == moments.get(0).n()
                    && next.size(Shadowed.V) == moments.get(0).size(Shadowed.V)) {
                moments.add(next);
            }
        }
        return moments;
    }

    private static final List<Function> STATE =
            List.of(Shadowed.DECIDED, Shadowed.FLAG, Shadowed.X, Shadowed.TS, Shadowed.LEADER, Shadowed.KINDS);

    /** The formula with some functions of the next moment. */
    private static Term across(Term formula, SplittableRandom random) {
        Map<Function, Function> primed = new HashMap<>();
        for (Function function : STATE) {
            if (random.nextBoolean()) {
                primed.put(function, function.as(function.name() + "'", Role.STATE_PRIMED));
            }
        }
        return Rewriting.rename(formula, primed);
    }

    private static Structure pair(Structure now, Structure next) {
        Structure.Builder builder = now.toBuilder();
        for (Function function : STATE) {
            Function primed = function.as(function.name() + "'", Role.STATE_PRIMED);
            next.table(function).forEach((arguments, value) -> builder.set(primed, arguments, value));
        }
        return builder.build();
    }

    /** How many random steps are not worth in a run what they are worth in the two moments that they are about. */
    private static int wrongSteps(UnaryOperator<List<Unrolling.Step>> change) {
        int wrong = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<Structure> moments = moments(random, 4);
            List<Unrolling.Step> steps = new ArrayList<>();
            List<Boolean> values = new ArrayList<>();
            Structure.Builder run = moments.get(0).withoutFunctions();
            for (int i = 0; i < 4; i++) {
                int moment = i;
                Structure now = moments.get(i);
                now.functions()
                        .forEach(function -> now.table(function)
                                .forEach((arguments, value) ->
                                        run.set(Unrolling.at(function, moment), arguments, value)));
                if (i < 3) {
                    Term formula = across(SequentsTest.closed(random, 3), random);
                    steps.add(new Unrolling.Step("step", List.of(SequentsTest.labelled(formula)), Map.of()));
                    values.add(Evaluator.holds(formula, pair(now, moments.get(i + 1))));
                }
            }
            Labelled claim = steps.remove(2).relation().get(0);
            Sequent sequent = new Unrolling(List.of(), change.apply(steps)).claiming("run", claim, Map.of());
            Structure whole = run.build();
            List<Boolean> found = new ArrayList<>();
            sequent.hypotheses().forEach(it -> found.add(Evaluator.holds(it.formula(), whole)));
            found.add(Evaluator.holds(sequent.goal().formula(), whole));
            wrong += found.equals(values) ? 0 : 1;
        }
        return wrong;
    }

    @Tag("medium")
    @Test
    void several_rounds_in_a_row_are_each_about_their_own_moments() {
        assertThat(wrongSteps(UnaryOperator.identity())).isZero();
    }

    @Test
    void rounds_in_another_order_are_caught() {
        assertThat(wrongSteps(steps -> List.of(steps.get(1), steps.get(0)))).isGreaterThan(5);
    }
}
