package dev.earshot.verifier.pipeline.liveness;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Who must be live so that a formula does not hold through crashed processes alone.
 *
 * <p>In the lock-step model a crashed process is not heard, but goes on hearing and taking steps. An <em>actor</em> of a
 * formula is a process of which it asks one of these. Each actor must be live, with one exception: what is asked of all
 * processes is asked of the live ones. If a guard selects some of them, it must select a live one.
 *
 * <table>
 *   <caption>Examples</caption>
 *   <tr><th>formula</th><th>needs</th></tr>
 *   <tr><td>{@code forall p. decided(p)}</td><td>nothing</td></tr>
 *   <tr><td>{@code forall p. position(p) != 0 || decided(p)}</td><td>{@code live(in-turn(0))}</td></tr>
 *   <tr><td>{@code forall p. !chair(p) || decided(p)}</td><td>a live chair, if there is a chair</td></tr>
 *   <tr><td>{@code exists p. decided(p)}</td><td>{@code exists p. decided(p) && live(p)}</td></tr>
 *   <tr><td>{@code k < |{p : decided(p)}|}</td><td>the same, whichever of the crashed are counted</td></tr>
 * </table>
 */
final class NeededProcesses {
    /** The functions whose first argument is an actor. */
    private final Set<Function> actions;

    /** Whether a formula over actions is known to hold of no process that does nothing. Then it hides no guard. */
    private final Predicate<Term> takesAction;

    /** The actors that depend on no variable. They are needed wherever they occur. */
    private final Set<Term> named = new LinkedHashSet<>();

    private NeededProcesses(Set<Function> actions, Predicate<Term> takesAction) {
        this.actions = actions;
        this.takesAction = takesAction;
    }

    /** What a condition on heard-of sets needs, since a crashed process hears nobody. */
    static List<Term> toHear(Term when) {
        return new NeededProcesses(Set.of(Vocabulary.HEARD, Vocabulary.SAFELY_HEARD), any -> true).of(when);
    }

    /**
     * What a goal needs, since a crashed process takes no step.
     *
     * @param changing the state functions that some round changes
     * @param isFalseAtStart whether a formula is proved false in every initial state, for all values of its variables
     */
    static List<Term> toAct(Term goal, Set<Function> changing, Predicate<Term> isFalseAtStart) {
        return new NeededProcesses(changing, isFalseAtStart).of(goal);
    }

    private List<Term> of(Term formula) {
        List<Term> needs = needs(formula, Set.of());
        needs.addAll(0, live(named));
        return needs;
    }

    /** @param covered the variables for whose liveness an enclosing quantifier answers */
    private List<Term> needs(Term formula, Set<Var> covered) {
        List<Term> needs = new ArrayList<>();
        for (Clause clause : Clause.of(formula)) {
            Optional<Term> ofOne = clause.ofOneProcess();
            if (ofOne.isPresent()) {
                needs.addAll(needs(ofOne.get(), covered));
                continue;
            }
            List<Var> own = actorsAmong(clause.variables(), Terms.or(clause.alternatives()));
            needs.addAll(againstVacuity(clause, own));
            List<Term> strengthened = clause.alternatives().stream()
                    .map(it -> strengthened(it, union(covered, own)))
                    .toList();
            if (!strengthened.equals(clause.alternatives())) {
                needs.add(clause.with(strengthened));
            }
        }
        return needs;
    }

    /** That the clause asks something of live processes. Of several alternatives over actions, each may be the guard. */
    private List<Term> againstVacuity(Clause clause, List<Var> own) {
        List<Term> acting = clause.alternatives().stream()
                .filter(it -> !actorsAmong(own, it).isEmpty())
                .toList();
        if (acting.isEmpty()) {
            return List.of();
        }
        if ((acting.size() == 1 && isPlain(acting.get(0))) || takesAction.test(Terms.or(acting))) {
            return selectsLive(clause, own, without(clause.alternatives(), acting));
        }
        if (acting.stream().allMatch(NeededProcesses::isPlain)) {
            return acting.stream()
                    .flatMap(it -> selectsLive(clause, own, without(clause.alternatives(), List.of(it))).stream())
                    .toList();
        }
        List<Term> allLive = new ArrayList<>(without(clause.alternatives(), acting));
        allLive.add(Terms.and(live(own)));
        return List.of(clause.with(allLive));
    }

    /** Whether no guard can hide in it. */
    private static boolean isPlain(Term formula) {
        return !Rewriting.contains(
                formula,
                part -> part instanceof Apply it
                        && (it.is(Operator.AND)
                                || it.is(Operator.OR)
                                || it.is(Operator.ITE)
                                || it.is(Function.POSITION)
                                || it.is(Function.NUMBER)));
    }

    /** That there are live processes which none of the guards exempts, if there are any such processes. */
    private static List<Term> selectsLive(Clause clause, List<Var> own, List<Term> guards) {
        Term selected = Terms.and(guards.stream()
                .filter(it -> !Collections.disjoint(it.free(), clause.variables()))
                .map(Terms::not)
                .toList());
        return Collections.disjoint(selected.free(), own)
                ? List.of()
                : List.of(Terms.implies(
                        Terms.exists(clause.variables(), selected),
                        Terms.exists(clause.variables(), Terms.and(selected, Terms.and(live(own))))));
    }

    /** An alternative with what it needs; the same term if that is nothing. */
    private Term strengthened(Term alternative, Set<Var> covered) {
        if (alternative instanceof Bind some && some.is(Binder.EXISTS)) {
            Term body = withLiveActors(some.variables(), some.body(), covered);
            return body.equals(some.body()) ? some : Terms.exists(some.variables(), body);
        }
        if (alternative instanceof Bind || (alternative instanceof Apply it && it.is(Operator.AND))) {
            return withLiveActors(List.of(), alternative, covered);
        }
        List<Term> parts = new ArrayList<>(inWorstCases(alternative, covered));
        for (Term actor : actors(alternative)) {
            if (actor.free().isEmpty()) {
                named.add(actor);
            } else if (alternative.free().containsAll(actor.free())
                    && !(actor instanceof Var p && covered.contains(p))) {
                parts.add(LiveProcessTerms.has(actor));
            }
        }
        return Terms.and(parts);
    }

    private Term withLiveActors(List<Var> variables, Term body, Set<Var> covered) {
        List<Var> own = actorsAmong(variables, body);
        List<Term> needs = needs(body, union(covered, own));
        needs.addAll(live(own));
        return needs.isEmpty() ? body : Terms.and(body, Terms.and(needs));
    }

    /** The atom with each count or quantifier in it at its least and at its most, whatever the crashed processes do. */
    private Set<Term> inWorstCases(Term atom, Set<Var> covered) {
        Set<Term> cases = Set.of(atom);
        for (Bind bind : outermostBinders(atom)) {
            Set<Term> refined = new LinkedHashSet<>();
            for (Term bound : List.of(least(bind, covered), most(bind, covered))) {
                cases.forEach(it -> refined.add(Rewriting.rewrite(it, part -> part.equals(bind) ? bound : part)));
            }
            cases = refined;
        }
        return cases;
    }

    private Term least(Bind bind, Set<Var> covered) {
        return bind.is(Binder.COUNT)
                ? Terms.count(bind.variable(), withLiveActors(bind.variables(), bind.body(), covered))
                : withLiveActors(List.of(), bind, covered);
    }

    private Term most(Bind bind, Set<Var> covered) {
        return bind.is(Binder.COUNT)
                ? Terms.count(
                        bind.variable(), Terms.not(withLiveActors(bind.variables(), Terms.not(bind.body()), covered)))
                : Terms.not(withLiveActors(List.of(), Terms.not(bind), covered));
    }

    /** The outermost binders whose variables, or those of binders in them, choose an actor. */
    private List<Bind> outermostBinders(Term term) {
        if (actors(term).stream().allMatch(actor -> term.free().containsAll(actor.free()))) {
            return List.of();
        }
        return term instanceof Apply it
                ? it.arguments().stream()
                        .flatMap(argument -> outermostBinders(argument).stream())
                        .distinct()
                        .toList()
                : List.of((Bind) term);
    }

    private Set<Term> actors(Term term) {
        Set<Term> actors = new LinkedHashSet<>();
        Rewriting.visit(term, part -> {
            if (part instanceof Apply it
                    && it.symbol() instanceof Function function
                    && actions.contains(function)
                    && it.arity() > 0
                    && it.argument(0).sort().equals(Sort.PID)) {
                actors.add(it.argument(0));
            }
        });
        return actors;
    }

    private List<Var> actorsAmong(List<Var> variables, Term term) {
        return variables.stream().filter(actors(term)::contains).toList();
    }

    private static List<Term> live(Collection<? extends Term> processes) {
        return processes.stream().map(LiveProcessTerms::has).toList();
    }

    private static List<Term> without(List<Term> all, List<Term> some) {
        return all.stream().filter(it -> !some.contains(it)).toList();
    }

    private static Set<Var> union(Set<Var> some, List<Var> more) {
        Set<Var> all = new HashSet<>(some);
        all.addAll(more);
        return all;
    }
}
