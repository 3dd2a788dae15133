package dev.earshot.verifier.logic.formula.structure;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the integer keys that a sequent reads or writes in a structure, but over which its quantifiers do not range. With
 * such a key, the structure may refute a true sequent.
 *
 * <p>For example, {@code seen.add(x - 1)} is {@code forall k. seen'(k) = (seen(k) || k = x - 1)}. If x is the smallest integer
 * of the structure, no k equals {@code x - 1}. The write is then dropped, and {@code seen'(x - 1)} may have any value.
 *
 * <p>A key is <i>read</i> if a function of a collection is applied to it, and <i>written</i> if a quantified integer is
 * equated with it. Each key is wrapped in an identity function that records its argument, and the formulas are evaluated.
 */
@NullMarked
public final class MissingKeys {
    private static final Function PROBE = Function.of("probed-key", List.of(Sort.INT), Sort.INT, Role.NAME);

    /** These formulas probe writes without their context, which may hold at all keys of the structure for another reason. */
    private final Set<Term> writes = new LinkedHashSet<>();

    private MissingKeys() {}

    /** Returns the missing keys in ascending order. A value that the structure leaves open is taken to be the default. */
    public static SortedSet<Long> of(Sequent sequent, Structure structure) {
        SortedSet<Long> missing = new TreeSet<>();
        Set<Function> functions = sequent.functions();
        if (functions.stream().noneMatch(MissingKeys::isKeyed)) {
            return missing;
        }
        Set<Value> domain = Set.copyOf(structure.domain(Sort.INT));
        Structure.Builder probed = structure.toBuilder().computed(PROBE, key -> {
            if (!domain.contains(key.get(0))) {
                missing.add(((Value.Int) key.get(0)).value());
            }
            return key.get(0);
        });
        functions.forEach(function -> probed.otherwise(function, Value.defaultOf(function.result())));
        Structure recording = probed.build();
        new MissingKeys().withProbes(sequent).forEach(formula -> Evaluator.holds(formula, recording));
        return missing;
    }

    private static boolean isKeyed(Function function) {
        return function.parameters().size() > 1 && function.parameters().contains(Sort.INT);
    }

    private List<Term> withProbes(Sequent sequent) {
        UnaryOperator<Term> probing = Rewriting.rewriter(this::probed);
        List<Term> formulas = new ArrayList<>();
        sequent.hypotheses().forEach(each -> formulas.add(probing.apply(each.formula())));
        formulas.add(probing.apply(sequent.goal().formula()));
        formulas.addAll(writes);
        return formulas;
    }

    private Term probed(Term part) {
        if (!(part instanceof Apply apply)) {
            return part;
        }
        if (apply.symbol() instanceof Function function && isKeyed(function)) {
            return Terms.apply(
                    function, apply.arguments().stream().map(MissingKeys::probe).toList());
        }
        return apply.is(Operator.EQ) && apply.argument(0).sort() == Sort.INT ? probedEquation(apply) : part;
    }

    private static Term probe(Term key) {
        return key.sort() != Sort.INT || key instanceof Var ? key : Terms.apply(PROBE, key);
    }

    /** The normal form of {@code k = x - 1} is {@code k + 1 = x}, so the equation is solved for each quantified summand. */
    private Term probedEquation(Apply equation) {
        List<Term> solved = new ArrayList<>();
        for (int side = 0; side < 2; side++) {
            for (Term summand : equation.argument(side).operands(Operator.ADD)) {
                if (summand instanceof Var) {
                    Term key = Terms.sub(equation.argument(1 - side), Terms.sub(equation.argument(side), summand));
                    solved.add(Terms.eq(summand, probe(key)));
                    if (key.free().stream().noneMatch(it -> it.sort() == Sort.INT)) {
                        writes.add(Terms.forAll(List.copyOf(key.free()), Terms.eq(key, probe(key))));
                    }
                }
            }
        }
        return solved.isEmpty() ? equation : Terms.and(solved);
    }
}
