package dev.earshot.verifier.reduction.quorums;

import static dev.earshot.verifier.formula.Terms.and;
import static dev.earshot.verifier.formula.Terms.apply;
import static dev.earshot.verifier.reduction.quorums.QuorumAxioms.partOf;
import static dev.earshot.verifier.reduction.quorums.QuorumAxioms.witness;
import static dev.earshot.verifier.reduction.quorums.QuorumSetSelector.central;
import static dev.earshot.verifier.reduction.quorums.QuorumSetSelector.mark;
import static dev.earshot.verifier.reduction.quorums.QuorumSetSelector.near;

import dev.earshot.specs.api.Internal;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Role;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Var;
import java.util.ArrayList;
import java.util.List;

/**
 * Applies the axioms of {@link QuorumAxioms} to few pairs of sets. It gives them other patterns and adds marks, which say
 * nothing, so it can only lose proofs.
 *
 * <p>Any two near sets may meet. Otherwise a part of a mailbox is compared only with that mailbox, and with the sets of
 * <em>senders</em>, which are the near sets that belong to no mailbox.
 *
 * <p>Whether a process is in a set may depend on a count for that process. Such an <em>inner</em> set is compared too,
 * if the process is <em>asked</em>: an honest member of a central set, or one that was heard but not counted. The
 * processes that these comparisons give are not asked, so there is an end.
 *
 * @hidden
 */
@Internal
public final class SparseQuorumAxioms {
    private final QuorumAxioms quorums;

    /** With the sets and the liars of these axioms. */
    public SparseQuorumAxioms(QuorumAxioms quorums) {
        this.quorums = quorums;
    }

    /** The axioms of all sets. */
    public List<TriggeredAxiom> axioms() {
        Var s = quorums.s;
        Var t = quorums.t;
        Var u = quorums.u;
        Term member = witness("honest member", s);
        Term common = witness("honest in both", s, t);
        Term missed = witness("heard but not counted", s, t, u);
        List<TriggeredAxiom> axioms = new ArrayList<>(quorums.ofOneSet());
        axioms.addAll(quorums.ofSomebody());
        axioms.addAll(List.of(
                quorums.moreHonest().on(partOf(t, s)),
                quorums.moreHonest().on(innerOf(t, s)),
                quorums.moreLying().on(partOf(s, t)),
                quorums.honestInBoth(),
                quorums.honestInBoth().on(senders(s), inner(t)),
                quorums.heardButNotCounted().on(senders(s), partOf(t, u)),
                TriggeredAxiom.of("focus", near(common), central(s), senders(s), central(t), common),
                TriggeredAxiom.of("focus", asked(member), central(s), member),
                TriggeredAxiom.of("focus", asked(missed), central(s), missed)));
        return axioms;
    }

    /** Marks a set, with variables, that belongs to no mailbox. */
    public TriggeredAxiom ofSenders(Term set) {
        return TriggeredAxiom.of("focus", senders(set), near(set), quorums.size(set));
    }

    /** Marks a set that the condition of the outer one counts, for each element that is asked. */
    public TriggeredAxiom inCondition(Term set, Term outer, Var element) {
        return TriggeredAxiom.of(
                "focus", and(inner(set), quorums.isMentioned(set)), quorums.in(element, outer), asked(element));
    }

    /** Marks a part of a mailbox, with variables, to be compared with the whole if it is an inner set. */
    public TriggeredAxiom inMailbox(Term part, Term mailbox) {
        return TriggeredAxiom.of("focus", and(innerOf(part, mailbox), quorums.isMentioned(mailbox)), inner(part));
    }

    private static Term senders(Term set) {
        return mark("senders", set);
    }

    private static Term inner(Term set) {
        return mark("inner", set);
    }

    private static Term asked(Term process) {
        return mark("asked", process);
    }

    private static Term innerOf(Term part, Term whole) {
        return apply(Function.of("inner of", List.of(part.sort(), whole.sort()), Sort.BOOL, Role.SEED), part, whole);
    }
}
