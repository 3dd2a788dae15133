package dev.earshot.verifier.prove.reduction.lemmas;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.kernel.DerivedFact;
import dev.earshot.verifier.prove.reduction.kernel.DoubleCountingLemma;
import dev.earshot.verifier.prove.reduction.kernel.Kernel;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A relation between processes whose rows a formula counts. By double counting, some row is no longer than the longest
 * column: if all hear a majority, somebody is heard by a majority.
 *
 * @param number tells its constants from those of the other relations in a proof
 */
public record DoubleCountedRelation(Var row, Var column, Term holds, int number) {
    /** Each gives every process in a proof two sets. */
    private static final int MOST = 3;

    /** The first few in these formulas. */
    public static List<DoubleCountedRelation> in(List<Term> formulas) {
        Var row = Var.fresh("a", Sort.PID);
        Var column = Var.fresh("b", Sort.PID);
        Set<Term> conditions = new LinkedHashSet<>();
        formulas.forEach(formula -> Rewriting.visit(formula, part -> {
            if (part instanceof Bind count && isOfRow(count)) {
                Map<Var, Term> renamed =
                        Map.of(count.variable(), column, count.free().iterator().next(), row);
                conditions.add(Rewriting.substitute(count.body(), renamed));
            }
        }));
        List<DoubleCountedRelation> relations = new ArrayList<>();
        conditions.stream()
                .limit(MOST)
                .forEach(holds -> relations.add(new DoubleCountedRelation(row, column, holds, relations.size())));
        return relations;
    }

    private static boolean isOfRow(Bind count) {
        return count.is(Binder.COUNT)
                && count.free().size() == 1
                && count.free().iterator().next().sort().equals(Sort.PID)
                && !Rewriting.contains(count.body(), Bind.class::isInstance)
                && Rewriting.functions(count).stream().noneMatch(it -> it.role() == Role.OPERATOR)
                && Rewriting.functions(count).stream()
                        .anyMatch(it -> it.parameters().size() > 1);
    }

    /** The process with the longest column. */
    public Term longest() {
        return process("longest");
    }

    /** The inequality, of two new constants. */
    public Term lemma() {
        return Terms.le(width(process("shortest")), height(longest()));
    }

    /** Derives the lemma by Pairs, where the number of partners is the length of the longest column. */
    public DerivedFact derive(Kernel kernel) {
        Term shortest = process("shortest");
        Term longest = longest();
        DerivedFact rows = kernel.extreme(shortest, row, Literal.TRUE, width(row), true);
        DerivedFact columns = kernel.extreme(longest, column, Literal.TRUE, height(column), false);
        DoubleCountingLemma pairs =
                new DoubleCountingLemma(row, Literal.TRUE, column, Literal.TRUE, holds, height(longest));
        List<DerivedFact> facts = new ArrayList<>(List.of(kernel.lemma(pairs)));
        for (Term disjunct : ((Apply) pairs.formula()).arguments()) {
            if (disjunct instanceof Bind some && some.is(Binder.EXISTS)) {
                Term witness = process("exception " + facts.size());
                facts.add(kernel.choose(some, List.of(witness)));
                facts.add(kernel.substitute(rows, Map.of(row, witness)));
                facts.add(kernel.substitute(columns, Map.of(column, witness)));
            } else if (disjunct instanceof Bind all) {
                facts.add(kernel.instance(all, List.of(shortest)));
            }
        }
        // Pairs says nothing if all columns are empty; then so are the rows
        Term member = process("member");
        facts.add(kernel.count(member, Terms.mul(-1, width(shortest)), 0, List.of()));
        facts.add(kernel.count(process("not empty"), height(member), -1, List.of(shortest)));
        facts.add(kernel.count(process("not negative"), height(longest), 0, List.of()));
        facts.add(kernel.substitute(columns, Map.of(column, member)));
        return kernel.ground(lemma(), facts);
    }

    private Term width(Term process) {
        return Rewriting.substitute(Terms.count(column, holds), row, process);
    }

    private Term height(Term process) {
        return Rewriting.substitute(Terms.count(row, holds), column, process);
    }

    private Term process(String name) {
        return Terms.apply(Function.of(name + " of relation " + number, List.of(), Sort.PID, Role.SKOLEM));
    }
}
