package dev.earshot.verifier.bytecode.folds;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.MailboxOperator.Tie;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a fold goes through: the finitely many values of the variables for which {@code member} holds.
 *
 * @param identity if not empty, values that agree on these terms are one element, as the holders of a value are in a set
 */
public record FoldDomain(List<Var> variables, Term member, List<Term> identity, ElementOrder order) {
    /** A domain's elements over other variables, with the values of the former variables. */
    public record Reparametrised(FoldDomain domain, Map<Var, Term> values) {
        public Term of(Term term) {
            return Rewriting.substitute(term, values);
        }
    }

    public FoldDomain {
        variables = List.copyOf(variables);
        identity = List.copyOf(identity);
    }

    public static FoldDomain ofProcesses(Var process, Term member) {
        return new FoldDomain(List.of(process), member, List.of(), ElementOrder.BY_SENDER);
    }

    /** In an order that is not known. */
    public static FoldDomain unordered(List<Var> variables, Term member) {
        return new FoldDomain(variables, member, List.of(), ElementOrder.UNKNOWN);
    }

    /** One element if the condition holds, else none. */
    public static FoldDomain single(Term condition) {
        return new FoldDomain(List.of(), condition, List.of(), ElementOrder.BY_SENDER);
    }

    public FoldDomain where(Term condition) {
        return with(Terms.and(member, condition));
    }

    public FoldDomain with(Term other) {
        return new FoldDomain(variables, other, identity, order);
    }

    public FoldDomain ordered(ElementOrder other) {
        return new FoldDomain(variables, member, identity, other);
    }

    public FoldDomain map(UnaryOperator<Term> change) {
        return new FoldDomain(
                variables, change.apply(member), identity.stream().map(change).toList(), order.map(change));
    }

    /** Whether the term may differ between elements. */
    public boolean varies(Term term) {
        return !Collections.disjoint(term.free(), variables);
    }

    /** The variables around it on which its elements or their order depend. */
    List<Var> parameters() {
        return Stream.concat(Stream.of(member), order.keys().stream().map(ElementOrder.Key::term))
                .flatMap(term -> term.free().stream())
                .filter(each -> !variables.contains(each))
                .toList();
    }

    public Reparametrised renamed(List<Var> names) {
        return restated(names, SubtermRewriting.binding(variables, names));
    }

    /** A copy over new variables, to speak of a second element. */
    public Reparametrised another() {
        return renamed(variables.stream().map(Var::renewed).toList());
    }

    private Reparametrised restated(List<Var> names, Map<Var, Term> values) {
        FoldDomain changed = map(term -> Rewriting.substitute(term, values));
        return new Reparametrised(new FoldDomain(names, changed.member, changed.identity, changed.order), values);
    }

    /** The terms that tell elements apart. */
    public List<Term> distinguishing() {
        return identity.isEmpty() ? List.copyOf(variables) : identity;
    }

    Term same(Map<Var, Term> a, Map<Var, Term> b) {
        return Terms.and(distinguishing().stream()
                .map(term -> Terms.eq(Rewriting.substitute(term, a), Rewriting.substitute(term, b)))
                .toList());
    }

    private boolean keysDecide() {
        List<Term> keys = order.keys().stream().map(ElementOrder.Key::term).toList();
        return distinguishing().stream()
                .allMatch(term -> keys.contains(term) || (term.sort() == Sort.PID && keys.contains(position(term))));
    }

    /** Whether the logic can say which of two elements comes first. */
    public boolean isOrdered() {
        return keysDecide() || (identity.isEmpty() && order.tie() != Tie.UNKNOWN);
    }

    /** Whether a comes before b in an ordered domain. A proof knows nothing of the order of senders. */
    Term precedes(Map<Var, Term> a, Map<Var, Term> b) {
        return (keysDecide() ? order : byVariables(order.tie() == Tie.LAST).sortedBy(order.keys())).precedes(a, b);
    }

    private ElementOrder byVariables(boolean descending) {
        return new ElementOrder(
                variables.stream()
                        .map(each -> new ElementOrder.Key(
                                each.sort() == Sort.PID ? Terms.apply(Function.NUMBER, each) : each, descending))
                        .toList(),
                Tie.FIRST);
    }

    /** The number of elements before the one that the variables stand for, in an ordered domain. */
    public Term index() {
        Reparametrised earlier = another();
        return earlier.domain.where(precedes(earlier.values, Map.of())).count();
    }

    /** Whether an element meets the first condition before any meets the second, in an ordered domain. None may meet both. */
    public Term comesFirst(Term condition, Term other) {
        Reparametrised earlier = another();
        Term isFirst = earlier.domain.where(precedes(earlier.values, Map.of())).forAll(Terms.not(earlier.of(other)));
        return where(Terms.and(condition, isFirst)).exists();
    }

    public static Term position(Term process) {
        return Terms.apply(Function.POSITION, process);
    }

    /** Whether there is an element. */
    public Term exists() {
        FoldDomain plain = reduced().domain;
        List<FoldDomain> parts = plain.parts();
        return parts.isEmpty()
                ? Terms.exists(plain.variables, plain.member)
                : Terms.or(parts.stream().map(FoldDomain::exists).toList());
    }

    public Term forAll(Term condition) {
        FoldDomain failing = where(Terms.not(condition));
        return failing.reduced().domain.equals(failing) && failing.parts().isEmpty()
                ? Terms.forAll(variables, Terms.implies(member, condition))
                : Terms.not(failing.exists());
    }

    /** Whether there are at most k elements, said without counting. */
    public Term atMost(int k) {
        if (k == 0) {
            return forAll(Literal.FALSE);
        }
        Reparametrised other = another();
        return forAll(
                other.domain.where(Terms.not(same(Map.of(), other.values))).atMost(k - 1));
    }

    /**
     * The number of elements.
     *
     * @throws Unreadable unless it is a sum of counts of processes and of lengths of intervals
     */
    public Term count() {
        FoldDomain plain = reduced().domain.withoutRepeats();
        if (plain.variables.isEmpty() || plain.member.equals(Literal.FALSE)) {
            return Terms.ite(plain.member, Terms.integer(1), Terms.integer(0));
        }
        if (plain.isOfProcesses()) {
            return Terms.count(plain.variables.get(0), plain.member);
        }
        List<FoldDomain> parts = plain.parts();
        if (parts.isEmpty()) {
            return IndexInterval.of(plain)
                    .map(IndexInterval::size)
                    .orElseThrow(() ->
                            new Unreadable("counting pairs, or the values in a stored collection, is not supported;"
                                    + " count processes, as in in.count(m -> …)"));
        }
        Term sum = Terms.integer(0);
        Term counted = Literal.FALSE;
        for (FoldDomain part : parts) {
            sum = Terms.add(sum, part.where(Terms.not(counted)).count());
            counted = Terms.or(counted, part.member);
        }
        return sum;
    }

    public boolean isOfProcesses() {
        return variables.size() == 1 && variables.get(0).sort() == Sort.PID;
    }

    /** This domain's elements, each represented by its first holder. */
    public FoldDomain withoutRepeats() {
        if (identity.isEmpty()) {
            return this;
        }
        Reparametrised other = another();
        Term isEarlier = Terms.and(
                byVariables(false).precedes(other.values, Map.of()), other.domain.member, same(Map.of(), other.values));
        Term isFirst = identity.containsAll(variables)
                ? Literal.TRUE
                : Terms.not(other.domain.with(isEarlier).exists());
        return new FoldDomain(variables, Terms.and(member, isFirst), List.of(), order.withUnknownTies());
    }

    /** Eliminates the variables that an equation determines. Values that processes hold give way to their holders. */
    public Reparametrised reduced() {
        for (Var variable : variables) {
            Reparametrised step = pinned(variable);
            if (step == null && variable.sort() != Sort.PID) {
                step = byHolders(variable);
            }
            if (step != null) {
                Reparametrised rest = step.domain.reduced();
                Map<Var, Term> values = new LinkedHashMap<>();
                for (Var each : variables) {
                    values.put(each, rest.of(step.of(each)));
                }
                return new Reparametrised(rest.domain, values);
            }
        }
        return new Reparametrised(this, Map.of());
    }

    private @Nullable Reparametrised pinned(Var variable) {
        List<Var> others =
                variables.stream().filter(each -> !each.equals(variable)).toList();
        for (Term conjunct : member.operands(Operator.AND)) {
            Term value = SubtermRewriting.solve(conjunct, variable, Set.of(variable));
            Term possible = Literal.TRUE;
            Term index = variable.sort() == Sort.PID
                    ? SubtermRewriting.solve(conjunct, position(variable), Set.of(variable))
                    : null;
            if (index instanceof Apply apply && apply.symbol().equals(Function.POSITION)) {
                value = apply.argument(0);
            } else if (index != null) {
                value = Terms.apply(Function.IN_TURN, index);
                possible = Terms.and(Terms.le(Terms.integer(0), index), Terms.lt(index, Terms.n()));
            }
            if (value != null) {
                return replacing(conjunct, possible)
                        .ordered(varies(value) ? order.withUnknownTies() : order)
                        .restated(others, Map.of(variable, value));
            }
        }
        return null;
    }

    private @Nullable Reparametrised byHolders(Var variable) {
        for (Term conjunct : member.operands(Operator.AND)) {
            if (conjunct instanceof Bind bind
                    && bind.is(Binder.EXISTS)
                    && bind.free().contains(variable)) {
                List<Var> holders = bind.variables().stream().map(Var::renewed).toList();
                Reparametrised opened = new FoldDomain(
                                Stream.concat(variables.stream(), holders.stream())
                                        .toList(),
                                replacing(conjunct, Rewriting.instantiate(bind, holders)).member,
                                distinguishing(),
                                order.withUnknownTies())
                        .pinned(variable);
                if (opened != null) {
                    return opened;
                }
            }
        }
        return null;
    }

    private FoldDomain replacing(Term conjunct, Term by) {
        return with(Terms.and(member.operands(Operator.AND).stream()
                .map(each -> each.equals(conjunct) ? by : each)
                .toList()));
    }

    /** Simpler domains whose union is this reduced one; none if it ranges over processes only, or is no union. */
    List<FoldDomain> parts() {
        if (member.equals(Literal.FALSE)) {
            return List.of();
        }
        for (Var variable : variables) {
            if (variable.sort() == Sort.BOOL) {
                return List.of(where(Terms.not(variable)), where(variable));
            }
            if (variable.sort() instanceof Sort.Enumeration sort) {
                return sort.constants().stream()
                        .map(name -> where(Terms.eq(variable, Terms.constant(sort, name))))
                        .toList();
            }
        }
        return alternatives();
    }

    private List<FoldDomain> alternatives() {
        for (Term conjunct : member.operands(Operator.AND)) {
            if (variables.stream()
                    .anyMatch(each -> each.sort() != Sort.PID && conjunct.free().contains(each))) {
                List<Term> cases = cases(conjunct);
                return cases.size() == 1
                        ? List.of()
                        : cases.stream().map(each -> replacing(conjunct, each)).toList();
            }
        }
        return List.of();
    }

    private List<Term> cases(Term formula) {
        if (formula instanceof Bind bind && bind.is(Binder.EXISTS)) {
            FoldDomain inner = with(bind.body());
            return inner.alternatives().stream()
                    .map(each -> Terms.exists(bind.variables(), each.member))
                    .toList();
        }
        return formula instanceof Apply choice && choice.is(Operator.ITE)
                ? List.of(
                        Terms.and(choice.argument(0), choice.argument(1)),
                        Terms.and(Terms.not(choice.argument(0)), choice.argument(2)))
                : formula.operands(Operator.OR);
    }

    /** What holds of an element: it is a member, and a witness for those binders in the terms whose body it satisfies. */
    Term facts(Collection<Term> terms) {
        List<Term> facts = new ArrayList<>(List.of(member));
        for (Term term : terms) {
            for (Term part : SubtermRewriting.find(term, each -> each instanceof Bind && varies(each))) {
                Bind bind = (Bind) part;
                boolean isWitness = isOfProcesses()
                        && bind.variables().size() == 1
                        && bind.variable().sort() == Sort.PID
                        && LinearArithmeticProver.follows(member, Rewriting.instantiate(bind, variables));
                if (bind.is(Binder.COUNT)) {
                    facts.add(Terms.le(Terms.integer(isWitness ? 1 : 0), bind));
                } else if (bind.is(Binder.EXISTS) && isWitness) {
                    facts.add(bind);
                }
            }
        }
        return Terms.and(facts);
    }
}
