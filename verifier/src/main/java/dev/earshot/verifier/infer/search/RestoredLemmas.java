package dev.earshot.verifier.infer.search;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.infer.clauses.CandidateClause;
import dev.earshot.verifier.infer.clauses.ClauseGrammar;
import dev.earshot.verifier.infer.clauses.StateAccessPaths;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Symbol;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.cache.StoredTerm;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Names the formulas of a lemma file as a search would. So no name or Java in a report comes from the file. */
public final class RestoredLemmas {
    /** What holds after a good round, which is counted from 0. */
    public record Step(String termination, int link, Term formula) {}

    private final SpecStatementWriter statements;
    private final ProgramPoints points;
    private final List<InvariantSearch.Invariant> invariants = new ArrayList<>();
    private final List<CandidateLemma.AtPoint> steps = new ArrayList<>();

    /** No lemmas yet. Their names differ from each other, but may be those of stated claims. */
    public RestoredLemmas(Protocol<?> protocol, RoundSystem system) {
        this.statements = new SpecStatementWriter(protocol, new StateAccessPaths(protocol, system), Set.of());
        this.points = new ProgramPoints(system);
    }

    /** The claims that may serve as lemmas. */
    public static List<GuidedClaim> properties(RoundSystem system) {
        return system.claims().stream().filter(ProofGraph::isProperty).toList();
    }

    /** A variable to bind. The names of lemmas depend on the roles that the search gives to p, q and r. */
    public static Var variable(String name, Sort sort) {
        return Stream.of(ClauseGrammar.P, ClauseGrammar.Q, CandidateClause.R)
                .filter(it -> it.name().equals(name) && it.sort().equals(sort))
                .findFirst()
                .orElseGet(() -> Var.fresh(name, sort));
    }

    /** Adds a formula that holds at the start of these rounds. */
    public void invariant(Term formula, List<Integer> rounds) {
        add(lemma(formula), rounds.stream());
    }

    /** Adds a property, at those of these rounds at which it is claimed. */
    public void property(GuidedClaim claim, List<Integer> rounds) {
        add(
                new CandidateLemma(claim, 0),
                rounds.stream().filter(round -> claim.at(round).isPresent()));
    }

    /** A name paraphrases a binder of r as the conclusion of a clause. Any other formula is named by its Java. */
    private static CandidateLemma lemma(Term formula) {
        List<Term> cases = new ArrayList<>(formula.operands(Operator.OR));
        if (cases.get(cases.size() - 1) instanceof Bind all
                && all.is(Binder.FOR_ALL)
                && !all.variables().contains(CandidateClause.R)) {
            cases.set(cases.size() - 1, all.body());
        }
        return new CandidateLemma(
                isClause(Terms.or(cases)) ? formula : StoredTerm.of(formula).term());
    }

    private static boolean isClause(Term term) {
        if (!Rewriting.contains(term, CandidateClause.R::equals)) {
            return true;
        }
        if (term instanceof Bind bind) {
            return bind.variables().equals(List.of(CandidateClause.R));
        }
        Set<Symbol> plain = Set.of(Operator.OR, Operator.LT, Operator.LE, Operator.ADD, Operator.MUL);
        return term instanceof Apply apply
                && plain.contains(apply.symbol())
                && (apply.is(Operator.OR) || apply.argument(0).sort().equals(Sort.INT))
                && apply.arguments().stream().allMatch(RestoredLemmas::isClause);
    }

    private void add(CandidateLemma lemma, Stream<Integer> rounds) {
        invariants.addAll(statements.of(rounds.distinct().map(lemma::at).toList()));
    }

    /** Adds a step, unless the author has stated one there. */
    public void step(Step step) {
        int point = points.before(step.termination(), step.link() + 1);
        if (points.isGap(point)) {
            step.formula()
                    .operands(Operator.AND)
                    .forEach(it -> steps.add(lemma(it).at(point)));
        }
    }

    /** The invariants so far. */
    public List<InvariantSearch.Invariant> invariants() {
        return List.copyOf(invariants);
    }

    /** The steps so far. */
    public List<InvariantSearch.GoodRoundLemma> steps() {
        return statements.steps(steps, points);
    }
}
