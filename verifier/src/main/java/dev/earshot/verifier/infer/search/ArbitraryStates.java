package dev.earshot.verifier.infer.search;

import dev.earshot.verifier.infer.clauses.ClauseGrammar;
import dev.earshot.verifier.infer.clauses.LiteralValuation;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;

/**
 * Random states without regard to the code. A clause that excludes none of them is most likely true of every state, and
 * one that excludes all that another does most likely implies the other.
 */
final class ArbitraryStates {
    private static final int STATES = 150;
    private static final int PHASES = 3;
    private static final int VALUES = 3;
    /** Beyond the constants that literals have. */
    private static final int FAR = 45;

    private ArbitraryStates() {}

    /** The views of states with the group and the parameters of this one. */
    static List<LiteralValuation> like(Structure sample, RoundSystem system, ClauseGrammar grammar) {
        SplittableRandom random = new SplittableRandom(0);
        List<Function> functions = new ArrayList<>(List.of(Vocabulary.ALIVE));
        system.functions().forEach(field -> functions.addAll(List.of(field, Tense.INITIAL.of(field))));
        List<LiteralValuation> views = new ArrayList<>();
        long period = period(grammar);
        for (int i = 0; i < STATES; i++) {
            long phase = i % PHASES + period * (i / PHASES % PHASES);
            Structure.Builder state = sample.toBuilder().set(Vocabulary.PHASE, new Value.Int(phase));
            sample.sorts().forEach(sort -> state.values(sort, VALUES));
            functions.forEach(it -> state.computed(it, any -> drawn(it.result(), sample.n(), random)));
            views.addAll(grammar.views(state.build()));
        }
        return views;
    }

    /**
     * The largest small constant by which a literal divides the phase, or 0. In the first phases {@code phase / 3} is always 0,
     * so those do not tell {@code ts <= phase / 3} from a weaker bound.
     */
    private static long period(ClauseGrammar grammar) {
        LongStream.Builder divisors = LongStream.builder();
        grammar.literals.forEach(literal -> Rewriting.visit(literal.term(), part -> {
            if (part instanceof Apply quotient
                    && quotient.is(Operator.DIV)
                    && quotient.argument(1) instanceof Literal divisor
                    && Rewriting.functions(part).equals(Set.of(Vocabulary.PHASE))) {
                divisors.add(divisor.value());
            }
        }));
        return divisors.build().filter(it -> it > 0 && it <= FAR).max().orElse(0);
    }

    private static Value drawn(Sort sort, int n, SplittableRandom random) {
        if (sort == Sort.BOOL) {
            return new Value.Truth(random.nextInt(3) > 0);
        }
        if (sort == Sort.PID) {
            return new Value.Process(random.nextInt(n));
        }
        if (sort == Sort.INT) {
            return new Value.Int(random.nextInt(8) == 0 ? random.nextInt(-FAR, FAR + 1) : random.nextInt(-2, 4));
        }
        if (sort instanceof Sort.Enumeration constants) {
            return new Value.Constant(
                    constants, random.nextInt(constants.constants().size()));
        }
        return sort instanceof Sort.Values values
                ? new Value.Element(values, random.nextInt(VALUES))
                : Value.defaultOf(sort);
    }
}
