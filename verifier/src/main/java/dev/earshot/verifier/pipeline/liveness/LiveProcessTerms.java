package dev.earshot.verifier.pipeline.liveness;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.quorums.CanonicalForm;
import dev.earshot.verifier.logic.quorums.QuorumSystem;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.prove.obligation.ComposedPhase;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Terms about the live processes: those that have not crashed, of which there is at least one. */
final class LiveProcessTerms {
    /** Whether a process is live. Its name is no Java identifier, so no field has it. */
    static final Function LIVE = Function.of("is-live", List.of(Sort.PID), Sort.BOOL, Role.ENVIRONMENT);

    /** The number of live processes as a constant, for arithmetic and for people. */
    static final Function SIZE = Function.of("|live|", List.of(), Sort.INT, Role.ENVIRONMENT);

    private LiveProcessTerms() {}

    static Term has(Term process) {
        return Terms.apply(LIVE, process);
    }

    static Term size() {
        return Terms.apply(SIZE);
    }

    /** The term in rounds in which every process hears exactly the live ones, unaltered. */
    static Term heardByAll(Term term) {
        return Rewriting.replace(
                term,
                (function, arguments) ->
                        function.role() == Role.HEARD ? has(arguments.get(1)) : Terms.apply(function, arguments));
    }

    /** The term moved to a step of the phase. The same processes are live in all steps. */
    static Term at(ComposedPhase phase, int step, Term term) {
        return Rewriting.rename(phase.at(step, term), Map.of(phase.at(step, LIVE), LIVE, phase.at(step, SIZE), SIZE));
    }

    /** The conjunction of what the claims say at this round. */
    static Term stated(List<GuidedClaim> claims, int round) {
        return Terms.and(claims.stream()
                .flatMap(claim -> claim.at(round).stream())
                .map(GuidedClaim.At::formula)
                .toList());
    }

    /** An equivalent term, with {@link #SIZE} for the counts and quantifiers that ask only who is live. */
    static Term bySize(Term term) {
        return Rewriting.rewrite(term, part -> part instanceof Bind bind ? bySize(bind) : part);
    }

    private static Term bySize(Bind bind) {
        if (bind.variables().size() != 1 || !bind.variable().sort().equals(Sort.PID)) {
            return bind;
        }
        boolean isOfLive = bind.body().equals(has(bind.variable()));
        if (!isOfLive && !bind.body().equals(Terms.not(has(bind.variable())))) {
            return bind;
        }
        return switch (bind.binder()) {
            case COUNT -> isOfLive ? size() : Terms.sub(Terms.n(), size());
            case FOR_ALL -> isOfLive ? Terms.le(Terms.n(), size()) : Literal.FALSE;
            case EXISTS -> isOfLive ? Literal.TRUE : Terms.lt(size(), Terms.n());
        };
    }

    /** The term with a count for {@link #SIZE}, as the prover needs it. */
    static Term byCount(Term term) {
        Var q = Var.fresh("q", Sort.PID);
        return withSize(term, Terms.count(q, has(q)));
    }

    static Term withSize(Term term, Term size) {
        return Rewriting.rewrite(term, part -> part.equals(size()) ? size : part);
    }

    /** The conjuncts of a formula; none if it is true. */
    static List<Term> conjuncts(Term formula) {
        return formula.equals(Literal.TRUE) ? List.of() : formula.operands(Operator.AND);
    }

    /** Whether the term is the same in every round of a run: it mentions only n, parameters and who is live. */
    static boolean isConstant(Term term) {
        return Rewriting.functions(term).stream()
                .allMatch(it -> it.equals(LIVE)
                        || it.equals(SIZE)
                        || it.role() == Role.COORDINATOR
                        || it.role() == Role.RING
                        || (it.role() == Role.PARAMETER && !it.equals(Vocabulary.PHASE)));
    }

    /** Whether the term is the same in every round of a phase. */
    static boolean isStateless(Term term) {
        return isConstant(Vocabulary.atPhase(term, Terms.integer(0)));
    }

    /** Whether the formula says that the process whose turn it is in this phase, or a fixed number later, is live. */
    static boolean isOfRotatingCoordinator(Term formula) {
        return formula instanceof Apply live
                && live.is(LIVE)
                && live.argument(0) instanceof Apply process
                && (process.is(Vocabulary.COORDINATOR) || process.is(Function.IN_TURN))
                && Terms.sub(process.argument(0), Vocabulary.phase()) instanceof Literal;
    }

    /** Whether the formula says just that the live processes pass one of these tests, or a conjunct of one. */
    static boolean isQuorum(Term formula, Set<QuorumSystem> tests) {
        Term test = new CanonicalForm().of(Rewriting.rename(byCount(formula), Map.of(LIVE, QuorumSystem.MEMBER)));
        return tests.stream().anyMatch(it -> it.test().operands(Operator.AND).containsAll(test.operands(Operator.AND)));
    }

    /** The k of a formula that says that all processes from position k on are live, if k is the same in every round. */
    static Optional<Term> allButFirst(Term formula) {
        if (!(formula instanceof Bind bind)
                || bind.binder() != Binder.FOR_ALL
                || bind.variables().size() != 1
                || !bind.variable().sort().equals(Sort.PID)) {
            return Optional.empty();
        }
        List<Term> cases = bind.body().operands(Operator.OR);
        if (cases.size() != 2 || !cases.contains(has(bind.variable()))) {
            return Optional.empty();
        }
        Term position = Terms.apply(Function.POSITION, bind.variable());
        return cases.stream()
                .flatMap(it -> it instanceof Apply less
                                && less.is(Operator.LT)
                                && less.argument(0).equals(position)
                        ? Stream.of(less.argument(1))
                        : Stream.empty())
                .filter(first -> first instanceof Literal
                        || (first instanceof Apply it && it.arguments().isEmpty()))
                .filter(LiveProcessTerms::isConstant)
                .findFirst();
    }

    /** The term for people. */
    static String text(Term term) {
        return Rewriting.rename(term, Map.of(LIVE, LIVE.as("live", Role.ENVIRONMENT)))
                .toString();
    }
}
