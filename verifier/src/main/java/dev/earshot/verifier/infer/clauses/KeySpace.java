package dev.earshot.verifier.infer.clauses;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The keys over which a clause may be quantified, besides its processes. All collections with keys of one type share
 * them, so that a clause can relate their entries.
 *
 * <p>A claim is executed, so it cannot range over all integers. A clause about such a key must therefore be
 * <em>anchored</em>: one of its premises is that the key is in some collection, as in {@code 0 <= k && k < p.log.size()}.
 */
final class KeySpace {
    /** One variable, or one for each component of a record. */
    final List<Var> variables;

    /** Each says that the key is in one collection of p or q. */
    private final Set<Term> anchors = new LinkedHashSet<>();

    KeySpace(List<Var> variables) {
        this.variables = List.copyOf(variables);
    }

    /** Whether the keys are the processes, which need no anchor. */
    boolean isOfProcesses() {
        return anchors.contains(Literal.TRUE);
    }

    void addAnchor(Term has) {
        anchors.add(has);
    }

    List<Term> anchors() {
        return List.copyOf(anchors);
    }

    /** What bounds the keys if they are the same for all processes: true of processes, or the length of an array. */
    Optional<Term> commonAnchor() {
        return anchors.stream().filter(it -> variables.containsAll(it.free())).findFirst();
    }

    boolean isSpokenBy(Term term) {
        return !Collections.disjoint(term.free(), variables);
    }

    /** Whether the disjunction is about these keys, and true of all that are not in one of the collections. */
    boolean isAnchoredBy(Term disjunction) {
        List<Term> premises =
                disjunction.operands(Operator.OR).stream().map(Terms::not).toList();
        return isSpokenBy(disjunction)
                && anchors.stream().anyMatch(anchor -> premises.containsAll(anchor.operands(Operator.AND)));
    }
}
