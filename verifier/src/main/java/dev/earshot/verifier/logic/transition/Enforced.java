package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What the runtime waits for before a process closes a round.
 *
 * @param process the process, free in the readings
 * @param heard the number of processes it has heard of, free in the readings
 * @param at the condition at each round of the phase, in order
 * @param unenforceable the names of the assumptions that only limit what is altered; they stay assumptions
 */
public record Enforced(
        String name, CodePlace where, Var process, Var heard, List<GuidedClaim.At> at, Set<String> unenforceable) {
    /** Copies the collections. */
    public Enforced {
        at = List.copyOf(at);
        unenforceable = Set.copyOf(unenforceable);
    }

    /** Whether it must imply this assumption. */
    public boolean implies(GuidedClaim assumption) {
        return !unenforceable.contains(assumption.name());
    }

    /**
     * The formula that some process p closes this round of the phase, with the condition true of |HO(p)|, and that each
     * process either does so or hears all. It must imply the assumptions.
     *
     * <p>A process may wait for ever while others go on. In the lock-step run it hears all, even if the condition would
     * not let it close the round then. Without that case, one such process would leave the others unconstrained.
     */
    public Term formula(int round) {
        Term closes = at.get(round).formula();
        Term hasStopped = Terms.eq(heard, Terms.apply(Function.N));
        return Terms.and(closed(Terms.or(closes, hasStopped)), Terms.exists(process, of(process, closes)));
    }

    /** Generalises a term about the process and its heard count to all processes p and |HO(p)|. */
    public Term closed(Term condition) {
        return Terms.forAll(process, of(process, condition));
    }

    /** Whether the process, which has heard of |HO(p)| so far, may close the round with this place. */
    public Term allows(Var p, int round) {
        return of(p, at.get(round).formula());
    }

    private Term of(Var p, Term condition) {
        Var q = Var.fresh("q", Sort.PID);
        Term size = Terms.rebind(Binder.COUNT, List.of(q), Vocabulary.heard(p, q));
        return Rewriting.substitute(condition, Map.of(process, p, heard, size));
    }
}
