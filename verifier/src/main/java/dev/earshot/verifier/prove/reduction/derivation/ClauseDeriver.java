package dev.earshot.verifier.prove.reduction.derivation;

import static dev.earshot.verifier.logic.formula.Terms.add;
import static dev.earshot.verifier.logic.formula.Terms.apply;
import static dev.earshot.verifier.logic.formula.Terms.eq;
import static dev.earshot.verifier.logic.formula.Terms.exists;
import static dev.earshot.verifier.logic.formula.Terms.integer;
import static dev.earshot.verifier.logic.formula.Terms.n;
import static dev.earshot.verifier.logic.formula.Terms.or;
import static dev.earshot.verifier.logic.formula.Terms.sub;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Symbol;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.kernel.DerivedFact;
import dev.earshot.verifier.prove.reduction.kernel.Kernel;
import dev.earshot.verifier.prove.reduction.kernel.RingPositionLemma;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Derives the clauses of one leaf. A part of a premise is derived along the trail. Any other clause is taken for an
 * axiom, and derived by its shape: no axiom is known by name. A false clause gets a satisfiable ground step.
 */
public final class ClauseDeriver {
    /** The witnesses of an axiom satisfy the existential formula, if anything does. */
    private record Choice(Apply first, Bind existential, DerivedFact fact) {}

    private final Kernel kernel;
    private final DerivationTrail trail;
    private final KernelDefinitions definitions;
    private final CountRuleSearch counting;
    private final Map<Term, DerivedFact> derived = new HashMap<>();
    private final Map<Bind, DerivedFact> sizes = new HashMap<>();
    private final Map<Symbol, Choice> choices = new HashMap<>();

    /**
     * Makes the definitions of the trail.
     *
     * @throws dev.earshot.verifier.prove.reduction.kernel.SideConditionException if the kernel refuses one
     */
    public ClauseDeriver(Kernel kernel, DerivationTrail trail) {
        this.kernel = kernel;
        this.trail = trail;
        this.definitions = new KernelDefinitions(kernel);
        this.counting = new CountRuleSearch(kernel, definitions);
        trail.introductions.forEach(definitions::take);
    }

    /**
     * The matrix of a clause as a fact.
     *
     * @throws dev.earshot.verifier.prove.reduction.kernel.SideConditionException if the kernel refuses a step
     */
    public DerivedFact derive(Term clause) {
        DerivationTrail.Source source = trail.sources.get(clause);
        return derived.computeIfAbsent(
                clause, it -> definitions.conclude(it, source == null ? forAxiom(it) : along(source)));
    }

    private List<DerivedFact> along(DerivationTrail.Source source) {
        List<DerivedFact> known = new ArrayList<>();
        for (DerivationTrail.Path path = source.path(); path != null; path = path.before()) {
            known.add(definitions.take(path.last()));
        }
        GroundSubterms.of(source.matrix(), Bind.class).forEach(count -> known.add(size(count)));
        return known;
    }

    /** That the count equals what replaced it. */
    private DerivedFact size(Bind count) {
        DerivedFact fact = sizes.get(count);
        if (fact == null) {
            Term equation = eq(count, trail.sizes.getOrDefault(count, count));
            List<DerivedFact> known = new ArrayList<>();
            for (List<Term> exception : counting.exceptions(equation, List.of(), 1, known)) {
                for (Bind inner : GroundSubterms.of(count.body(), Bind.class)) {
                    known.add(kernel.substitute(size(inner), Map.of(count.variable(), exception.get(0))));
                }
            }
            fact = definitions.conclude(equation, known);
            sizes.put(count, fact);
        }
        return fact;
    }

    private List<DerivedFact> forAxiom(Term clause) {
        definitions.marks(clause);
        List<DerivedFact> known = new ArrayList<>();
        Optional<Bind> existential = witnesses(clause, known);
        int wanted = existential.map(it -> it.variables().size()).orElse(1);
        List<Term> named = new ArrayList<>(clause.free());
        named.removeIf(it -> it.sort() != Sort.PID);
        if (named.isEmpty()) {
            named.add(Var.fresh("any", Sort.PID));
        }
        for (Term literal : literals(clause)) {
            for (List<Term> exceptions : counting.exceptions(literal, named, wanted, known)) {
                existential.ifPresent(it -> known.add(kernel.instance(it, exceptions)));
            }
        }
        if (existential.isEmpty()) {
            ring(clause, known);
        }
        return known;
    }

    private static List<Term> literals(Term clause) {
        return clause.operands(Operator.OR).stream()
                .flatMap(disjunct -> disjunct.operands(Operator.AND).stream())
                .toList();
    }

    /** Defines the new processes of an axiom to be what it says of them. Gives that formula, unless they are extremes. */
    private Optional<Bind> witnesses(Term clause, List<DerivedFact> known) {
        List<Apply> heads = GroundSubterms.of(clause, Apply.class).stream()
                .filter(it -> it.sort() == Sort.PID
                        && it.symbol() instanceof Function function
                        && function.role() == Role.SKOLEM
                        && (kernel.isFresh(function) || choices.containsKey(function)))
                .toList();
        if (heads.isEmpty()) {
            return Optional.empty();
        }
        Apply first = heads.get(0);
        if (!choices.containsKey(first.symbol())) {
            if (isExtreme(clause, first, known)) {
                return Optional.empty();
            }
            choose(clause, heads);
        }
        return Optional.ofNullable(choices.get(first.symbol())).flatMap(choice -> {
            Map<Var, Term> values = KernelDefinitions.at(choice.first(), first);
            known.add(kernel.substitute(choice.fact(), values));
            return Rewriting.substitute(choice.existential(), values) instanceof Bind bind
                    ? Optional.of(bind)
                    : Optional.empty();
        });
    }

    private void choose(Term clause, List<Apply> heads) {
        Term said = or(clause.operands(Operator.OR).stream()
                .filter(disjunct -> Rewriting.contains(disjunct, heads::contains))
                .toList());
        List<Var> variables = heads.stream().map(it -> Var.fresh("w", Sort.PID)).toList();
        Map<Term, Term> replacements = new HashMap<>();
        heads.forEach(head -> replacements.put(head, variables.get(heads.indexOf(head))));
        if (exists(variables, replaced(said, replacements)) instanceof Bind existential) {
            DerivedFact fact = kernel.choose(existential, List.copyOf(heads));
            choices.put(heads.get(0).symbol(), new Choice(heads.get(0), existential, fact));
        }
    }

    private static Term replaced(Term term, Map<Term, Term> done) {
        if (!done.containsKey(term) && term instanceof Apply apply) {
            List<Term> arguments =
                    apply.arguments().stream().map(it -> replaced(it, done)).toList();
            done.put(term, Terms.rebuild(apply.symbol(), arguments));
        }
        return done.getOrDefault(term, term);
    }

    /** Whether the clause compares the witness with every process; if so, the witness is defined as an extreme. */
    private boolean isExtreme(Term clause, Apply witness, List<DerivedFact> known) {
        List<Var> others = clause.free().stream()
                .filter(it -> !witness.free().contains(it))
                .toList();
        if (others.size() != 1 || !(clause instanceof Apply order && order.is(Operator.LE))) {
            return false;
        }
        boolean isLeast = Rewriting.contains(order.argument(0), witness::equals);
        known.add(kernel.extreme(witness, others.get(0), Literal.TRUE, order.argument(isLeast ? 1 : 0), isLeast));
        return true;
    }

    /** Adds what holds of the positions in the clause, and of its set if it has only one. */
    private void ring(Term clause, List<DerivedFact> known) {
        GroundSubterms.under(Function.POSITION, clause)
                .forEach(process -> known.add(kernel.lemma(RingPositionLemma.position(process))));
        List<Term> turns = GroundSubterms.under(Function.IN_TURN, clause);
        for (Term turn : turns) {
            known.add(kernel.lemma(RingPositionLemma.laps(turn)));
            turns.forEach(other -> known.add(kernel.lemma(RingPositionLemma.distance(turn, other))));
        }
        List<Apply> sized = GroundSubterms.of(clause, Apply.class).stream()
                .filter(it -> it.sort() == Sort.INT
                        && it.arity() == 1
                        && it.argument(0).sort().equals(Kernel.SET))
                .toList();
        if (sized.size() == 1) {
            prefix(sized.get(0), known);
        }
    }

    /** Adds the size of a set that has the processes before some position, or all others. */
    private void prefix(Apply size, List<DerivedFact> known) {
        Var q = Var.fresh("q", Sort.PID);
        Term position = apply(Function.POSITION, q);
        for (Term slack : definitions
                .condition(q, size.argument(0))
                .map(CountRuleSearch::slacks)
                .orElse(List.of())) {
            Term end = add(slack, position, integer(1));
            boolean isPrefix = !end.free().contains(q);
            Term k = isPrefix ? end : sub(position, slack);
            if (!k.free().contains(q)) {
                known.add(kernel.lemma(RingPositionLemma.prefix(k)));
                known.add(kernel.lemma(RingPositionLemma.position(q)));
                counting.exceptions(
                        eq(size, isPrefix ? RingPositionLemma.before(k) : sub(n(), RingPositionLemma.before(k))),
                        List.of(),
                        1,
                        known);
            }
        }
    }
}
