package dev.earshot.verifier.pipeline.liveness;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Lemmas that compare a count in a mailbox with the same count over all live processes. They hold where only live
 * processes are heard, and spare the prover most of its reasoning about sets.
 */
final class MailboxCountLemmas {
    private MailboxCountLemmas() {}

    /** The sequent with a lemma for each such count in its hypotheses, which must say that only the live are heard. */
    static Sequent added(Sequent sequent) {
        Set<Term> lemmas = new LinkedHashSet<>();
        for (Labelled hypothesis : sequent.hypotheses()) {
            Rewriting.visit(hypothesis.formula(), part -> {
                if (part instanceof Bind count && count.is(Binder.COUNT)) {
                    add(count, lemmas);
                }
            });
        }
        List<Labelled> all = new ArrayList<>(sequent.hypotheses());
        all.add(new Labelled("counts in mailboxes", Terms.and(List.copyOf(lemmas))));
        return new Sequent(sequent.name(), all, sequent.goal());
    }

    /** The count is at most that over the live processes, and the same if all of them are heard. */
    private static void add(Bind count, Set<Term> lemmas) {
        Var q = count.variable();
        List<Term> parts = count.body().operands(Operator.AND);
        for (Term part : parts.size() > 1 ? parts : List.<Term>of()) {
            if (part instanceof Apply heard
                    && heard.is(Vocabulary.HEARD)
                    && heard.argument(1).equals(q)
                    && !heard.argument(0).free().contains(q)) {
                Term whole = Terms.count(
                        q,
                        Terms.and(parts.stream()
                                .map(it -> it.equals(heard) ? LiveProcessTerms.has(q) : it)
                                .toList()));
                Term hearsAll = Terms.eq(Terms.count(q, heard), Terms.count(q, LiveProcessTerms.has(q)));
                lemmas.add(Terms.forAll(
                        List.copyOf(count.free()),
                        Terms.and(Terms.le(count, whole), Terms.implies(hearsAll, Terms.eq(count, whole)))));
            }
        }
    }
}
