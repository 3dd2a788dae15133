package dev.earshot.protocols.mutation;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.prove.obligation.Obligations;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The algorithm without a mistake. Most of what a harmless mutant needs is proved for this one, once. */
final class Original {
    private final Map<String, ProofObligation> obligations = new HashMap<>();
    private final Map<Sequent, Boolean> valid = new HashMap<>();
    private final RoundSystem system;
    private final Predicate<Sequent> isObvious;
    private final Predicate<Sequent> isProved;

    /**
     * @param isObvious whether a proof is found with little effort
     * @param isProved whether one is found at all
     */
    Original(RoundSystem system, Predicate<Sequent> isObvious, Predicate<Sequent> isProved) {
        Obligations.of(system).forEach(each -> obligations.put(each.name(), each));
        this.system = system;
        this.isObvious = isObvious;
        this.isProved = isProved;
    }

    /** Whether the same goal is proved here, from premises that all follow from those of the mutant. */
    boolean proves(ProofObligation ofMutant) {
        Sequent mutated = ofMutant.alternatives().get(0);
        ProofObligation same = obligations.get(ofMutant.name());
        if (same == null || !same.alternatives().get(0).goal().equals(mutated.goal())) {
            return false;
        }
        return follows(mutated, withoutOtherFields(same))
                || follows(mutated, same.alternatives().get(0));
    }

    private boolean follows(Sequent mutated, Sequent own) {
        List<Term> kept = premises(mutated).toList();
        return premises(own)
                        .filter(premise -> !kept.contains(premise))
                        .map(lost ->
                                new Sequent("lost premise", mutated.hypotheses(), new Labelled("lost premise", lost)))
                        .allMatch(lost -> valid.computeIfAbsent(lost, isObvious::test))
                && valid.computeIfAbsent(own, isProved::test);
    }

    /** Leaves out how the round writes the fields that an invariant or a good round does not speak of. */
    private Sequent withoutOtherFields(ProofObligation obligation) {
        Sequent whole = obligation.alternatives().get(0);
        if (obligation.kind() == ProofObligation.Kind.STEP) {
            return whole;
        }
        Labelled round = new Premises(system).relationOf(obligation.round());
        Set<Function> others =
                new HashSet<>(system.functions().stream().map(Tense.AFTER::of).toList());
        others.removeAll(Rewriting.functions(whole.goal().formula()));
        Labelled part = new Labelled(
                round.label(),
                Terms.and(conjuncts(round.formula())
                        .filter(update -> Collections.disjoint(Rewriting.functions(update), others))
                        .toList()));
        return new Sequent(
                whole.name(),
                whole.hypotheses().stream()
                        .map(each -> each.equals(round) ? part : each)
                        .toList(),
                whole.goal());
    }

    private static Stream<Term> premises(Sequent sequent) {
        return sequent.hypotheses().stream().flatMap(each -> conjuncts(each.formula()));
    }

    private static Stream<Term> conjuncts(Term formula) {
        return formula instanceof Apply all && all.is(Operator.AND) ? all.arguments().stream() : Stream.of(formula);
    }
}
