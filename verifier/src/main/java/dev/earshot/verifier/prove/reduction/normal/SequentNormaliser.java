package dev.earshot.verifier.prove.reduction.normal;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Applies all normal forms to a sequent. */
public final class SequentNormaliser {
    private SequentNormaliser() {}

    /** A sequent that is valid only if the given one is: some hypotheses are dropped, and all else is equivalent. */
    public static Sequent of(Sequent plain) {
        // numbers of distinct values are recognised by the form in which they were read
        if (plain.functions().contains(Function.NUMBER)) {
            return plain;
        }
        Sequent sorted = rewritten(
                rewritten(ConeOfInfluence.of(plain), TallyQuantifierRewriter::byValues),
                part -> EndpointInstantiation.instantiated(CountNormaliser.normalised(part)));
        Set<Integer> mailboxes = new HashSet<>();
        for (Labelled each : Stream.concat(sorted.hypotheses().stream(), Stream.of(sorted.goal()))
                .toList()) {
            Rewriting.visit(each.formula(), part -> {
                if (part instanceof Bind count && count.is(Binder.COUNT) && isOfMessages(count)) {
                    mailboxes.add(TermShapeHash.ofBody(count));
                }
            });
        }
        return mailboxes.isEmpty() ? sorted : rewritten(sorted, part -> counted(part, mailboxes::contains));
    }

    private static boolean isOfMessages(Term term) {
        return Rewriting.functions(term).stream().anyMatch(it -> it.role() == Role.HEARD);
    }

    /** "Some process is such" becomes "their number is positive", if the outline of that count is wanted. */
    static Term counted(Term term, Predicate<Integer> isWanted) {
        if (term instanceof Bind some
                && some.is(Binder.EXISTS)
                && some.variables().size() == 1
                && some.variable().sort().equals(Sort.PID)) {
            Term number = CountNormaliser.normalised(Terms.count(some.variable(), some.body()));
            Term size = number instanceof Apply guarded && guarded.is(Operator.ITE)
                    ? guarded.argument(guarded.argument(1) instanceof Bind ? 1 : 2)
                    : number;
            if (size instanceof Bind count && isWanted.test(TermShapeHash.ofBody(count))) {
                return Terms.lt(Terms.integer(0), number);
            }
        }
        return term;
    }

    private static Sequent rewritten(Sequent sequent, UnaryOperator<Term> rule) {
        UnaryOperator<Term> rewriter = Rewriting.rewriter(rule);
        UnaryOperator<Labelled> each = it -> new Labelled(it.label(), rewriter.apply(it.formula()));
        return new Sequent(
                sequent.name(), sequent.hypotheses().stream().map(each).toList(), each.apply(sequent.goal()));
    }
}
