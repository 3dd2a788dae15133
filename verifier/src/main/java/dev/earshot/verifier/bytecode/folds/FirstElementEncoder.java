package dev.earshot.verifier.bytecode.folds;

import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.MailboxOperator.Kind;
import dev.earshot.verifier.logic.formula.MailboxOperator.Tie;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Expresses the first element of a fold's domain by mailbox operators. One instance serves one traversal, and so
 * one order.
 */
public final class FirstElementEncoder {
    /** Declares operators. */
    public interface Operators {
        /** Whether the code that is read can have any. */
        boolean areAvailable();

        Term declare(Kind kind, Var sender, Term member, Term key, Term rank);

        /** Operators whose free choices may also differ with these variables. */
        Operators within(List<Var> variables);
    }

    private final Operators operators;
    private final Map<List<Object>, Term> chosen = new HashMap<>();
    private final Map<FoldDomain, FirstElementEncoder> byDomain = new HashMap<>();

    public FirstElementEncoder(Operators operators) {
        this.operators = operators;
    }

    /** For a traversal in another order, which may differ with these variables. */
    FirstElementEncoder independent(List<Var> variables) {
        return new FirstElementEncoder(operators.within(variables));
    }

    /** The values of the terms at the first element; arbitrary if there is none. */
    public List<Term> first(FoldDomain domain, List<Term> wanted) {
        // different domains may reduce to the same one, and an unknown order need not treat them alike
        return byDomain.computeIfAbsent(domain, it -> independent(it.parameters()))
                .pick(domain, wanted);
    }

    private List<Term> pick(FoldDomain domain, List<Term> wanted) {
        FoldDomain.Reparametrised reduced = domain.reduced();
        FoldDomain rest = reduced.domain();
        List<Term> values = wanted.stream()
                .map(term -> determined(reduced.domain(), reduced.of(term)))
                .toList();
        List<ElementOrder.Key> keys = rest.order().keys().stream()
                .filter(key -> reduced.domain().varies(key.term()))
                .toList();
        for (int i = 0; i < keys.size() && values.stream().anyMatch(rest::varies); i++) {
            ElementOrder.Key key = keys.get(i);
            boolean needsElement = replaced(
                            values,
                            key.term(),
                            SubtermRewriting.arbitrary(key.term().sort()))
                    .stream()
                    .anyMatch(rest::varies);
            if (needsElement
                    && i == keys.size() - 1
                    && rest.isOfProcesses()
                    && operators.areAvailable()
                    && (key.descending() || key.term().sort() == Sort.INT)
                    && ValueTally.withTally(rest, key.term(), operators).isEmpty()) {
                Var sender = rest.variables().get(0);
                Term largest = key.descending() ? key.term() : Terms.mul(-1, key.term());
                return replaced(
                        values,
                        sender,
                        choice(
                                Kind.ARG_MAX,
                                sender,
                                rest.member(),
                                largest,
                                rest.order().tie()));
            }
            Term extreme = extreme(rest, key);
            values = replaced(values, key.term(), extreme);
            rest = rest.where(Terms.eq(key.term(), extreme));
        }
        values = elected(rest, values);
        return values.stream().anyMatch(rest::varies)
                ? any(rest.ordered(new ElementOrder(List.of(), rest.order().tie())), values)
                : values;
    }

    /** The value of the key at a rank in ascending order, counted from 1. */
    public Term smallest(FoldDomain processes, Term key, Term rank) {
        return operators.declare(
                Kind.SMALLEST,
                processes.variables().get(0),
                processes.withoutRepeats().member(),
                key,
                rank);
    }

    /** Replaces the parts of the term on which an equation makes all elements agree. */
    private static Term determined(FoldDomain domain, Term term) {
        Term result = term;
        for (Term conjunct : domain.member().operands(Operator.AND)) {
            for (Term side : conjunct.operands(Operator.EQ)) {
                Term value = domain.varies(side) ? SubtermRewriting.solve(conjunct, side, domain.variables()) : null;
                result = value == null ? result : SubtermRewriting.replace(result, side, value);
            }
        }
        return result;
    }

    private static List<Term> replaced(List<Term> terms, Term part, Term by) {
        return terms.stream()
                .map(term -> SubtermRewriting.replace(term, part, by))
                .toList();
    }

    private List<Term> any(FoldDomain domain, List<Term> values) {
        Tie tie = domain.order().tie();
        List<FoldDomain> parts = tie == Tie.UNKNOWN ? domain.parts() : List.of();
        if (!parts.isEmpty()) {
            return anyOf(parts, values);
        }
        Var variable = domain.variables().get(0);
        FoldDomain others = withoutFirst(domain);
        Term value = variable.sort() == Sort.PID || tie == Tie.UNKNOWN
                ? choice(Kind.ANY, variable, others.exists(), Literal.TRUE, tie)
                : extreme(domain, new ElementOrder.Key(variable, tie == Tie.LAST));
        return pick(others.map(term -> Rewriting.substitute(term, variable, value)), replaced(values, variable, value));
    }

    private static FoldDomain withoutFirst(FoldDomain domain) {
        return new FoldDomain(
                domain.variables().subList(1, domain.variables().size()), domain.member(), List.of(), domain.order());
    }

    private List<Term> anyOf(List<FoldDomain> parts, List<Term> values) {
        List<Term> here = pick(parts.get(0), values);
        if (parts.size() == 1) {
            return here;
        }
        List<FoldDomain> others = parts.subList(1, parts.size());
        List<Term> there = anyOf(others, values);
        Var side = Var.fresh("side", Sort.BOOL);
        Term possible = Terms.ite(
                side,
                parts.get(0).exists(),
                Terms.or(others.stream().map(FoldDomain::exists).toList()));
        Term isHere = chosen.computeIfAbsent(
                List.copyOf(parts),
                key -> operators.declare(Kind.ANY, side, possible, Literal.TRUE, Tie.UNKNOWN.rank()));
        return IntStream.range(0, values.size())
                .mapToObj(i -> Terms.ite(isHere, here.get(i), there.get(i)))
                .toList();
    }

    private Term choice(Kind kind, Var sender, Term member, Term key, Tie tie) {
        if (!operators.areAvailable() && tie != Tie.UNKNOWN) {
            return byPosition(sender, member, tie);
        }
        return chosen.computeIfAbsent(
                List.of(kind, sender, member, key, tie),
                it -> operators.declare(kind, sender, member, key, tie.rank()));
    }

    /** The lowest or highest member without an operator: its position is the number of processes before it. */
    private static Term byPosition(Var sender, Term member, Tie tie) {
        Var other = sender.renewed();
        Term isBelow = Terms.lt(FoldDomain.position(other), FoldDomain.position(sender));
        Term isBefore = tie == Tie.FIRST
                ? Terms.forAll(sender, Terms.implies(member, isBelow))
                : Terms.exists(sender, Terms.and(member, isBelow));
        return Terms.apply(Function.IN_TURN, Terms.count(other, isBefore));
    }

    /** The value of the key that comes first. */
    private Term extreme(FoldDomain whole, ElementOrder.Key key) {
        FoldDomain.Reparametrised reduced = whole.reduced();
        FoldDomain domain = reduced.domain();
        Term term = reduced.of(key.term());
        ElementOrder.Key own = new ElementOrder.Key(term, key.descending());
        if (!domain.varies(term)) {
            return term;
        }
        if (term.sort() == Sort.BOOL) {
            return key.descending() ? domain.where(term).exists() : domain.forAll(term);
        }
        if (!domain.parts().isEmpty()) {
            return extremeOf(domain.parts(), own);
        }
        Var sender = domain.variables().get(0);
        Kind kind = key.descending() ? Kind.MAX : Kind.MIN;
        if (domain.variables().size() > 1) {
            FoldDomain others = withoutFirst(domain);
            return extreme(
                    FoldDomain.unordered(List.of(sender), others.exists()),
                    new ElementOrder.Key(extreme(others, own), key.descending()));
        }
        if (!operators.areAvailable() && domain.isOfProcesses()) {
            FoldDomain.Reparametrised other = domain.another();
            Term isBest = other.domain().forAll(Terms.not(own.precedes(other.values(), Map.of())));
            return Rewriting.substitute(
                    term, sender, byPosition(sender, domain.where(isBest).member(), Tie.FIRST));
        }
        Optional<Term> byVotes = key.descending()
                ? ValueTally.withTally(domain, term, operators).map(ValueTally::highest)
                : ValueTally.behind(domain, operators)
                        .filter(it -> it.value().equals(term) && (it.needsMajority(domain) || it.areLeaders(domain)))
                        .map(ValueTally::winner);
        return byVotes.orElseGet(() -> operators.declare(kind, sender, domain.member(), term, Tie.FIRST.rank()));
    }

    private Term extremeOf(List<FoldDomain> parts, ElementOrder.Key key) {
        Term best = extreme(parts.get(0), key);
        Term found = parts.get(0).exists();
        for (FoldDomain part : parts.subList(1, parts.size())) {
            Term next = extreme(part, key);
            Term isBetter = key.descending() ? Terms.lt(best, next) : Terms.lt(next, best);
            best = Terms.ite(Terms.implies(found, Terms.and(part.exists(), isBetter)), next, best);
            found = Terms.or(found, part.exists());
        }
        return best;
    }

    /**
     * Restates "some voter has the highest tally", which the prover does not find.
     *
     * @param isPicked whether such a voter's value is used; "some voter has a majority" is then restated too
     */
    public Term simplified(Term term, boolean isPicked) {
        Term result = term;
        for (Term part : SubtermRewriting.find(term, each -> each instanceof Bind bind && bind.is(Binder.EXISTS))) {
            FoldDomain domain = FoldDomain.unordered(((Bind) part).variables(), ((Bind) part).body());
            Term restated = ValueTally.behind(domain, operators)
                    .map(election -> election.areLeaders(domain)
                            ? election.voters().exists()
                            : isPicked && election.needsMajority(domain) ? election.isWon(domain) : part)
                    .orElse(part);
            result = SubtermRewriting.replace(result, part, restated);
        }
        return result;
    }

    /** Uses that at most one value has a majority. */
    private List<Term> elected(FoldDomain domain, List<Term> values) {
        ValueTally election = values.stream().anyMatch(domain::varies)
                ? ValueTally.behind(domain, operators).orElse(null)
                : null;
        if (election == null) {
            return values;
        }
        boolean isCertain = election.needsMajority(domain);
        if (!isCertain && !election.areLeaders(domain)) {
            return values;
        }
        return replaced(
                replaced(values, election.tally(), election.highest()),
                election.value(),
                Terms.ite(
                        isCertain ? Literal.TRUE : election.isMajority(election.highest()),
                        election.winner(),
                        election.value()));
    }
}
