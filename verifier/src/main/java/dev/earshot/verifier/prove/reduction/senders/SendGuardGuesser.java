package dev.earshot.verifier.prove.reduction.senders;

import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.normal.TermShapeHash;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Guesses which conjuncts of a count are the guard of a send: those that are also counted without the others. */
final class SendGuardGuesser {
    /** Each by the outlines of its conjuncts, the shortest first. */
    private final List<Set<Integer>> mailboxes;

    /** The outlines of the conjuncts by which processes are counted outside any mailbox. */
    private final Set<Integer> claimed = new HashSet<>();

    SendGuardGuesser(List<Term> hypotheses) {
        Set<Set<Integer>> parts = new LinkedHashSet<>();
        for (Term hypothesis : hypotheses) {
            Rewriting.visit(hypothesis, part -> {
                if (part instanceof Bind count && count.is(Binder.COUNT)) {
                    Set<Integer> outlines = outlines(count.body(), count.variable());
                    if (outlines.size() > 1
                            && SenderCountBounds.heard(count.body(), count.variable())
                                    .isPresent()) {
                        parts.add(outlines);
                    } else {
                        claimed.addAll(outlines);
                    }
                }
            });
        }
        this.mailboxes = parts.stream()
                .filter(whole -> parts.stream().anyMatch(part -> part.size() > whole.size() && part.containsAll(whole)))
                .sorted(Comparator.comparingInt(Set::size))
                .toList();
    }

    /** The conjuncts of the condition that describe a whole guarded mailbox. */
    Optional<Term> mailbox(Term condition, Var sender) {
        TermShapeHash outlines = new TermShapeHash(sender);
        return mailboxes.stream()
                .filter(outlines(condition, sender)::containsAll)
                .findFirst()
                .map(whole -> Terms.and(SenderCountBounds.conjuncts(condition).stream()
                        .filter(it -> whole.contains(outlines.of(it)))
                        .toList()));
    }

    /** Whether a claim counts by a conjunct of the mailbox, so that it matters who sends. */
    boolean isClaimed(Term mailbox, Var sender) {
        return !Collections.disjoint(claimed, outlines(mailbox, sender));
    }

    private static Set<Integer> outlines(Term condition, Var sender) {
        return SenderCountBounds.conjuncts(condition).stream()
                .map(new TermShapeHash(sender)::of)
                .collect(Collectors.toSet());
    }
}
