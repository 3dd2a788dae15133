package dev.earshot.verifier.prove.reduction.systems;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.quorums.CanonicalForm;
import dev.earshot.verifier.logic.quorums.ProcessSet;
import dev.earshot.verifier.logic.quorums.QuorumSystem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * That each quorum of one system has a member in common with each quorum of another.
 *
 * <p>This is the only law of quorums. Met with its {@linkplain QuorumSystem#dual dual}, a system has supersets of quorums as
 * quorums. Met with {@link QuorumSystem#ALL}, its quorums have a member; if its dual is, the whole group is a quorum.
 *
 * @param given the hypotheses on n and the parameters under which it is to hold
 */
@NullMarked
public record MeetingLaw(List<Labelled> given, QuorumSystem one, QuorumSystem other) {
    /** What its instances are called among the hypotheses. */
    static final String NAME = "quorums meet";

    private static final Var E = Var.fresh("e", Sort.PID);
    private static final ProcessSet A = arbitrary("one quorum");
    private static final ProcessSet B = arbitrary("other quorum");

    private static ProcessSet arbitrary(String name) {
        return new ProcessSet(E, Terms.apply(Function.of(name, List.of(Sort.PID), Sort.BOOL, Role.ENVIRONMENT), E));
    }

    /** That the sets have a common member. */
    static Term meet(ProcessSet a, ProcessSet b) {
        Var common = E.renewed();
        return Terms.exists(common, Terms.and(a.has(common), b.has(common)));
    }

    /** Whether one of the tests has several parts, whose own laws may give this one. */
    public boolean hasParts(QuorumNames names) {
        return Stream.of(one, other).anyMatch(system -> {
            Term named = names.inParts(system.holds(A));
            Term atom = named instanceof Apply not && not.is(Operator.NOT) ? not.argument(0) : named;
            return !names.tested(Rewriting.functions(named)).isEmpty()
                    && !(atom instanceof Apply name && name.symbol() instanceof Function);
        });
    }

    /** The same law, with {@linkplain RowListing sums} for the counts in rows. */
    public MeetingLaw withRowsListed() {
        return new MeetingLaw(
                given, new QuorumSystem(RowListing.of(one.test())), new QuorumSystem(RowListing.of(other.test())));
    }

    /** The law, said of two arbitrary sets. */
    public Sequent theorem() {
        return theorem(Terms.and(one.holds(A), other.holds(B)), meet(A, B));
    }

    /**
     * A stronger theorem, in which each test of a position is an arbitrary property, and each row an arbitrary number.
     * Most laws hold of any subgroups, and are then proved without the arithmetic of remainders. Empty if there is no such test.
     */
    public Optional<Sequent> theoremOfAnySubgroups() {
        CanonicalForm canonical = new CanonicalForm();
        Map<Term, Function> properties = new HashMap<>();
        Term areQuorums = Terms.and(one.holds(A), other.holds(B));
        Term general = Rewriting.rewrite(areQuorums, it -> {
            if (!isOfPosition(it)) {
                return it;
            }
            Var process = it.free().iterator().next();
            Function property = properties.computeIfAbsent(
                    canonical.of(Rewriting.substitute(it, process, E)),
                    any -> Function.of(
                            "in subgroup " + properties.size(), List.of(Sort.PID), it.sort(), Role.ENVIRONMENT));
            return Terms.apply(property, process);
        });
        return general.equals(areQuorums) ? Optional.empty() : Optional.of(theorem(general, meet(A, B)));
    }

    private static boolean isOfPosition(Term term) {
        boolean isComputed = term instanceof Apply it
                && (it.is(Operator.EQ)
                        || it.is(Operator.LT)
                        || it.is(Operator.LE)
                        || it.is(Operator.DIV)
                        || (it.is(Operator.ITE) && it.sort() == Sort.INT));
        return isComputed
                && term.free().stream().map(Var::sort).toList().equals(List.of(Sort.PID))
                && Collections.disjoint(Rewriting.functions(term), Rewriting.functions(meet(A, B)));
    }

    private Sequent theorem(Term areQuorums, Term goal) {
        List<Labelled> hypotheses = new ArrayList<>(given);
        hypotheses.add(new Labelled(NAME, areQuorums));
        return new Sequent(NAME, hypotheses, new Labelled(NAME, goal));
    }

    /** The law with candidates for the common member, for systems in which no term names it. */
    public Sequent theoremWithCandidates() {
        List<Term> witnesses = new ArrayList<>();
        Term areQuorums = withInstances(witnesses);
        Stream<Term> cases =
                PositionCandidates.in(areQuorums, witnesses).stream().map(it -> Terms.and(A.has(it), B.has(it)));
        return theorem(
                areQuorums, Terms.or(Stream.concat(Stream.of(meet(A, B)), cases).toList()));
    }

    /**
     * The law in steps, for systems that compare the members in a subgroup with a formula for its size. The last step refutes
     * two disjoint quorums by numbers alone, and the others prove what it takes for granted of these. Empty if nothing is counted.
     */
    public List<Sequent> stepsByNumbers() {
        SubgroupCounts counts = new SubgroupCounts(withInstances(new ArrayList<>()), A, B);
        if (counts.facts().isEmpty()) {
            return List.of();
        }
        Stream<Sequent> facts = counts.facts().stream().map(it -> theorem(Literal.TRUE, Terms.or(meet(A, B), it)));
        return Stream.concat(facts, Stream.of(theorem(counts.byNumbers(), Literal.FALSE)))
                .toList();
    }

    /** That both sets are quorums, with constants for the witnesses, which are added to the list. */
    private Term withInstances(List<Term> witnesses) {
        Term named = withWitnesses(Terms.and(one.holds(A), other.holds(B)), witnesses);
        return Terms.and(
                Stream.concat(Stream.of(named), instances(named, witnesses)).toList());
    }

    /** What the conjuncts that speak of all processes say of the witnesses. */
    private static Stream<Term> instances(Term formula, List<Term> witnesses) {
        return formula.operands(Operator.AND).stream()
                .flatMap(it -> it instanceof Bind all
                                && all.is(Binder.FOR_ALL)
                                && all.variables().size() == 1
                        ? witnesses.stream()
                                .filter(witness ->
                                        witness.sort().equals(all.variable().sort()))
                                .map(witness -> Rewriting.instantiate(all, List.of(witness)))
                        : Stream.empty());
    }

    /** The formula with constants for the variables of its outer "exists". Their numbers are added to the list. */
    private static Term withWitnesses(Term formula, List<Term> numbers) {
        if (formula instanceof Apply join && (join.is(Operator.AND) || join.is(Operator.OR))) {
            return Terms.rebuild(
                    join.symbol(),
                    join.arguments().stream()
                            .map(it -> withWitnesses(it, numbers))
                            .toList());
        }
        if (!(formula instanceof Bind some && some.is(Binder.EXISTS))) {
            return formula;
        }
        List<Term> witnesses = new ArrayList<>();
        for (Var variable : some.variables()) {
            Term witness =
                    Terms.apply(Function.of("witness " + numbers.size(), List.of(), variable.sort(), Role.ENVIRONMENT));
            witnesses.add(witness);
            numbers.add(witness);
        }
        return withWitnesses(Rewriting.instantiate(some, witnesses), numbers);
    }
}
