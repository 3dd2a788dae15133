package dev.earshot.verifier.prove.obligation.results;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.OutputReading;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * {@link dev.earshot.specs.lockstep.ToldResults} in logic. It restates a claim for a state in which some processes have
 * been told the result of one process, the teller. All of them are arbitrary, so a proof of the restated claim holds for
 * every choice. In a step, any of them may have been told only during that round.
 *
 * <p>A told process shows the teller's output, if the teller has one and it has none itself. For example, {@code forall
 * p. decided(p) => decision(p) <= limit(p)} becomes, for such a process, {@code decided(teller) => decision(teller) <=
 * limit(p)}.
 */
final class ToldView {
    private static final Function IS_TOLD = Function.of("is-told", List.of(Sort.PID), Sort.BOOL, Role.ENVIRONMENT);
    private static final Function IS_TOLD_IN_ROUND = IS_TOLD.as("is-told-in-round", Role.ENVIRONMENT);
    private static final Function THE_TELLER = Function.of("the-teller", List.of(), Sort.PID, Role.ENVIRONMENT);
    private static final Term TELLER = Terms.apply(THE_TELLER);

    /** The symbols that say who is told. */
    static final Set<Function> TOLD_SETS = Set.of(IS_TOLD, IS_TOLD_IN_ROUND);

    private final RoundSystem system;
    private final OutputReading output;

    ToldView(RoundSystem system, OutputReading output) {
        this.system = system;
        this.output = output;
    }

    /** A part of a {@linkplain OutputReading#redirected redirected claim}, with the source of each result spelled out. */
    Term of(Term redirected, int round) {
        Term resolved = redirected;
        for (Tense moment : List.of(Tense.NOW, Tense.AFTER)) {
            resolved = resolved(resolved, moment.of(OutputReading.SOURCE), p -> takes(p, moment, round));
        }
        return resolved;
    }

    /** A restated claim for all tellers. An induction needs that, since one output may be computed from another. */
    static Term ofEveryTeller(Term restated) {
        return Rewriting.generalise(restated, THE_TELLER);
    }

    /** A restated claim for two choices: all have been told, or all are told during the round. */
    static Term ofAllTold(Term restated) {
        return Terms.and(chosen(restated, Literal.TRUE), chosen(restated, Literal.FALSE));
    }

    private static Term chosen(Term restated, Term isToldBefore) {
        Map<Function, Term> choice = Map.of(IS_TOLD, isToldBefore, IS_TOLD_IN_ROUND, Literal.TRUE);
        return Rewriting.replace(
                restated, (function, arguments) -> choice.getOrDefault(function, Terms.apply(function, arguments)));
    }

    /** @param takes says when the source of a process is the teller; otherwise it is the process itself */
    private static Term resolved(Term claim, Function source, UnaryOperator<Term> takes) {
        Term split = Rewriting.rewrite(claim, part -> part instanceof Bind bind ? split(bind, source, takes) : part);
        return Rewriting.replace(
                split,
                (function, arguments) -> function.equals(source)
                        ? Terms.ite(takes.apply(arguments.get(0)), TELLER, arguments.get(0))
                        : Terms.apply(function, arguments));
    }

    /**
     * Distinguishes the two sources at the quantifier, and not inside the counts below it. Each case is then an instance
     * of the claim itself, which the prover recognises.
     */
    private static Term split(Bind bind, Function source, UnaryOperator<Term> whenTaken) {
        Term body = bind.body();
        for (Var p : bind.variables()) {
            if (!p.sort().equals(Sort.PID)) {
                continue;
            }
            Term own = withSource(body, source, p, p);
            if (!own.equals(body)) {
                Term takes = whenTaken.apply(p);
                Term told = withSource(body, source, p, TELLER);
                body = bind.is(Binder.FOR_ALL)
                        ? Terms.and(Terms.implies(takes, told), Terms.or(takes, own))
                        : Terms.or(Terms.and(takes, told), Terms.and(Terms.not(takes), own));
            }
        }
        return body.equals(bind.body()) ? bind : Terms.rebind(bind.binder(), bind.variables(), body);
    }

    private static Term withSource(Term body, Function source, Var p, Term chosen) {
        return Rewriting.rewrite(
                body,
                part -> part instanceof Apply it
                                && it.is(source)
                                && it.argument(0).equals(p)
                        ? chosen
                        : part);
    }

    /** Whether the process shows the teller's output. */
    private Term takes(Term p, Tense moment, int round) {
        Term isTold = moment == Tense.NOW
                ? Terms.apply(IS_TOLD, p)
                : Terms.or(Terms.apply(IS_TOLD, p), Terms.apply(IS_TOLD_IN_ROUND, p));
        return Terms.and(isTold, has(TELLER, moment, round), Terms.not(has(p, moment, round)));
    }

    private Term has(Term p, Tense moment, int round) {
        Term present = moment == Tense.NOW
                ? output.present().get(round)
                : system.after(round, output.present().get(system.places().place(round + 1)));
        return Rewriting.substitute(present, output.process(), p);
    }
}
