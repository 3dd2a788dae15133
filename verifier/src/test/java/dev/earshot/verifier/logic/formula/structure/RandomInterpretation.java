package dev.earshot.verifier.logic.formula.structure;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Shadowed;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * A metered random structure for {@link RandomTerms}, with values of the variables. Its functions are stored, computed or
 * both. Equal arguments of the constructor give two that behave alike and share nothing.
 */
final class RandomInterpretation {
    /** What may make an evaluation fail. */
    enum Flaw {
        NONE,
        HUGE_INTEGERS,
        MISSING_VALUES,
        WRONG_SORTS
    }

    final EvaluationMeter meter = new EvaluationMeter();
    final Map<Var, Value> variables = new HashMap<>();
    final Structure structure;

    /** The calls of computed functions in order, with the meter's reading at each. */
    final List<String> calls = new ArrayList<>();

    private final SplittableRandom random;
    private final Flaw flaw;
    private final int n;

    RandomInterpretation(long seed, Flaw flaw) {
        this.random = new SplittableRandom(seed);
        this.flaw = flaw;
        this.n = random.nextInt(1, 4);
        Structure.Builder builder = Structure.of(n).metered(meter);
        if (!strikes(Flaw.MISSING_VALUES)) {
            builder.values(Shadowed.V, 2);
        }
        builder.integers(-1, random.nextInt(-2, 2)).alsoIntegers(3, random.nextInt(2, 4));
        RandomTerms.FUNCTIONS.forEach(function -> define(function, builder));
        structure = builder.build();
        for (Var variable : RandomTerms.VARIABLES) {
            if (!strikes(Flaw.MISSING_VALUES)) {
                variables.put(variable, value(variable.sort()));
            }
        }
    }

    private void define(Function function, Structure.Builder builder) {
        if (random.nextInt(4) == 0) {
            builder.computed(function, arguments -> {
                calls.add(function.name() + arguments + " at " + meter.used());
                meter.spend(2);
                return value(function.result());
            });
        }
        for (int left = random.nextInt(3) * 4; left > 0; left--) {
            List<Value> arguments =
                    function.parameters().stream().map(this::value).toList();
            builder.set(function, arguments, value(function.result()));
        }
        if (flaw != Flaw.MISSING_VALUES || random.nextBoolean()) {
            builder.otherwise(function, value(function.result()));
        }
    }

    private Value value(Sort sort) {
        if (strikes(Flaw.WRONG_SORTS)) {
            return random.nextBoolean() ? new Value.Int(0) : new Value.Element(new Sort.Values("W"), 0);
        }
        if (sort == Sort.BOOL) {
            return new Value.Truth(random.nextBoolean());
        }
        if (sort == Sort.INT) {
            boolean isHuge = flaw == Flaw.HUGE_INTEGERS && random.nextBoolean();
            return new Value.Int(isHuge ? Long.MAX_VALUE - random.nextInt(2) : random.nextInt(-1, 4));
        }
        if (sort == Sort.PID) {
            // a process beyond the group has no place in a table's array
            return new Value.Process(random.nextInt(10) == 0 ? n : random.nextInt(n));
        }
        return sort instanceof Sort.Values values
                ? new Value.Element(values, random.nextInt(2))
                : new Value.Constant(Shadowed.KIND, random.nextInt(3));
    }

    private boolean strikes(Flaw possible) {
        return flaw == possible && random.nextInt(8) == 0;
    }
}
