package dev.earshot.verifier.bytecode.folds;

import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.MailboxOperator.Tie;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.List;
import java.util.Optional;

/**
 * Processes that vote for values. What code asks of the tallies is restated in terms of the value that
 * {@code smallestMostOften} gives, about which the prover can reason.
 *
 * @param value what a voter votes for
 * @param tally how many voters vote as it does
 */
record ValueTally(FoldDomain voters, Term value, Term tally, FirstElementEncoder.Operators operators) {
    /** The election among these voters, if the term is its tally. */
    static Optional<ValueTally> withTally(FoldDomain voters, Term term, FirstElementEncoder.Operators operators) {
        if (!operators.areAvailable()
                || !voters.isOfProcesses()
                || !(term instanceof Bind count)
                || !count.is(Binder.COUNT)) {
            return Optional.empty();
        }
        FoldDomain.Reparametrised other = voters.another();
        Term counted = Rewriting.instantiate(count, other.domain().variables());
        return SubtermRewriting.find(
                        term, part -> !part.equals(term) && voters.varies(part) && Sort.isOrdered(part.sort()))
                .stream()
                .filter(value -> LinearArithmeticProver.follows(
                        voters.member(),
                        Terms.eq(counted, Terms.and(other.domain().member(), Terms.eq(other.of(value), value)))))
                .findFirst()
                .map(value -> new ValueTally(voters, value, term, operators));
    }

    /** The election whose voters the domain filters by their tallies. */
    static Optional<ValueTally> behind(FoldDomain domain, FirstElementEncoder.Operators operators) {
        List<Term> conjuncts = domain.member().operands(Operator.AND);
        return SubtermRewriting.find(domain.member(), part -> part instanceof Bind && domain.varies(part)).stream()
                .flatMap(tally -> withTally(
                        domain.with(Terms.and(conjuncts.stream()
                                .filter(each -> !Rewriting.contains(each, tally::equals))
                                .toList())),
                        tally,
                        operators)
                        .stream())
                .findFirst();
    }

    /** The smallest of the values with the highest tally. */
    Term winner() {
        return operators.declare(
                MailboxOperator.Kind.SMALLEST_MOST_OFTEN, voter(), voters.member(), value, Tie.FIRST.rank());
    }

    Term highest() {
        return Terms.count(voter(), Terms.and(voters.member(), Terms.eq(value, winner())));
    }

    /** Whether a value with this tally is the only one with the highest. */
    Term isMajority(Term votes) {
        return Terms.lt(turnout(), Terms.mul(2, votes));
    }

    /** Whether each member's value has a majority. */
    boolean needsMajority(FoldDomain domain) {
        return LinearArithmeticProver.follows(
                Terms.and(
                        domain.member(),
                        Terms.le(turnout(), Terms.n()),
                        Terms.le(Terms.integer(0), turnout()),
                        LinearArithmeticProver.quotients(domain.member())),
                isMajority(tally));
    }

    /** Whether the members are exactly the voters with the highest tally. */
    boolean areLeaders(FoldDomain domain) {
        return Rewriting.functions(domain.member()).stream().anyMatch(each -> each.role() == Role.OPERATOR)
                && LinearArithmeticProver.follows(
                        Terms.and(voters.facts(List.of(domain.member())), voters.exists(), Terms.le(tally, highest())),
                        Terms.eq(domain.member(), Terms.eq(tally, highest())));
    }

    /** Whether a domain that needs a majority has a member. */
    Term isWon(FoldDomain domain) {
        Term member = SubtermRewriting.replace(domain.member(), tally, highest());
        Term condition = Terms.and(member.operands(Operator.AND).stream()
                .filter(each -> !voters.member().operands(Operator.AND).contains(each))
                .toList());
        return domain.varies(condition) ? domain.exists() : Terms.and(voters.exists(), condition);
    }

    private Term turnout() {
        return Terms.count(voter(), voters.member());
    }

    private Var voter() {
        return voters.variables().get(0);
    }
}
