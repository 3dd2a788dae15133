package dev.earshot.verifier.prove.reduction.instances;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.schemes.Instance;
import dev.earshot.verifier.prove.reduction.schemes.NamedBinder;
import dev.earshot.verifier.prove.reduction.schemes.Scheme;
import dev.earshot.verifier.prove.reduction.schemes.Schemes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Follows the reasons why one model satisfies the premises, and finds the instances that these reasons lack.
 *
 * <p>A disjunction needs only one reason, and a case distinction only the case taken. A name or a defined function among
 * the reasons must have the value that its meaning gives it.
 */
final class Justification {
    /** Which changes of an integer would take a reason away. */
    private enum Bound {
        MUST_NOT_SHRINK,
        MUST_NOT_GROW,
        BOTH;

        Bound opposite() {
            return this == BOTH ? this : this == MUST_NOT_GROW ? MUST_NOT_SHRINK : MUST_NOT_GROW;
        }
    }

    private record Reason(Term ground, Bound bound, long slack) {}

    private final Problem problem;
    private final GroundInstances instances;
    private final Valuation valuation;
    private final Agenda agenda;
    private final Overlaps overlaps;
    private final LastMembers lastMembers;
    private final Topics topics;
    private final Universals universals;
    private final SizeBounds sizes;
    private final Set<Reason> followed = new HashSet<>();
    private final Set<Term> reached = new HashSet<>();
    private final Set<Term> quantified = new HashSet<>();

    /** The numbers whose turn is among the reasons. */
    private final List<Term> turns = new ArrayList<>();

    Justification(Problem problem, GroundInstances instances, Valuation valuation, Agenda agenda) {
        this.problem = problem;
        this.instances = instances;
        this.valuation = valuation;
        this.agenda = agenda;
        this.topics = new Topics(problem, valuation, agenda);
        this.universals = new Universals(problem, instances, valuation, agenda, topics, this);
        this.lastMembers = new LastMembers(problem);
        this.overlaps = new Overlaps(problem, instances, valuation, agenda, this, lastMembers);
        this.sizes = new SizeBounds(problem, valuation);
    }

    /** The processes that are individuals so far. */
    Collection<Term> processes() {
        return universals.processes();
    }

    /** The mailbox that the ground application looks into; null if there is none. */
    @Nullable
    Cell mailbox(Apply use) {
        return topics.mailbox(use, Binding.NONE);
    }

    /** What the reasons so far ask of counts. */
    SizeBounds sizes() {
        return sizes;
    }

    Universals universals() {
        return universals;
    }

    /** Justifies the value of a formula, which must not be open. */
    void follow(Term formula, Binding binding) {
        follow(formula, binding, Bound.BOTH, 0);
    }

    /** Justifies the instance if the solver has it, and tells whether it has. */
    boolean followIfKnown(Instance instance) {
        Term formula = instances.formula(instance);
        if (formula != null) {
            follow(formula, Binding.NONE);
        }
        return formula != null;
    }

    /** @param slack by how much an integer may change against its bound */
    private void follow(Term term, Binding binding, Bound bound, long slack) {
        if (term instanceof Var variable) {
            Term ground = binding.of(variable);
            if (ground != null) {
                follow(ground, Binding.NONE, bound, slack);
            }
        } else if (term instanceof Apply apply
                && agenda.step()
                && (!apply.free().isEmpty() || followed.add(new Reason(apply, bound, slack)))) {
            if (apply.symbol() instanceof Operator operator) {
                operation(operator, apply, binding, bound, slack);
            } else {
                application(apply, binding, bound, slack);
            }
        }
    }

    private void operation(Operator operator, Apply apply, Binding binding, Bound bound, long slack) {
        Term first = apply.argument(0);
        switch (operator) {
            case NOT -> follow(first, binding);
            case AND, OR -> junction(apply, operator == Operator.OR ? 1 : 0, binding);
            case ITE -> {
                follow(first, binding);
                follow(apply.argument(valuation.of(first, binding) == 1 ? 1 : 2), binding, bound, slack);
            }
            case EQ, LT, LE -> comparison(apply, binding);
            case ADD -> apply.arguments().forEach(summand -> follow(summand, binding, bound, slack));
            case MUL, DIV -> {
                long factor = ((Literal) first).value();
                follow(apply.argument(1), binding, factor < 0 ? bound.opposite() : bound, slack / Math.abs(factor));
            }
        }
    }

    private void junction(Apply junction, long deciding, Binding binding) {
        Term simplest = null;
        int least = Integer.MAX_VALUE;
        for (Term part : junction.arguments()) {
            if (least > 0 && valuation.of(part, binding) == deciding) {
                int intricacy = followed.contains(new Reason(part, Bound.BOTH, 0)) ? 0 : problem.intricacy(part);
                simplest = intricacy < least ? part : simplest;
                least = Math.min(least, intricacy);
            }
        }
        List<Term> reasons = simplest == null
                ? junction.arguments()
                : problem.hasKeys ? problem.loops.deciding(junction, simplest) : List.of(simplest);
        reasons.forEach(part -> follow(part, binding));
    }

    /** A threshold asks no more of a count than to be reached, whatever the count is in the model. */
    private void comparison(Apply comparison, Binding binding) {
        Term left = comparison.argument(0);
        Term right = comparison.argument(1);
        if (left.sort() == Sort.INT) {
            sizes.note(comparison, binding);
        }
        long difference = left.sort() == Sort.INT ? valuation.of(right, binding) - valuation.of(left, binding) : 0;
        if (left.sort() != Sort.INT || (comparison.is(Operator.EQ) && difference == 0)) {
            follow(left, binding);
            follow(right, binding);
            return;
        }
        boolean isLeftSmaller = difference > 0 || (difference == 0 && comparison.is(Operator.LE));
        boolean isStrict = comparison.is(Operator.EQ) || comparison.is(Operator.LT) == isLeftSmaller;
        long slack = (Math.abs(difference) - (isStrict ? 1 : 0))
                / Math.max(1, counts(left, binding) + counts(right, binding));
        Bound ofLeft = isLeftSmaller ? Bound.MUST_NOT_GROW : Bound.MUST_NOT_SHRINK;
        follow(left, binding, ofLeft, slack);
        follow(right, binding, ofLeft.opposite(), slack);
    }

    /** How many counts the integer adds up in this model. */
    private int counts(Term term, Binding binding) {
        Term bound = term instanceof Var variable ? binding.of(variable) : term;
        if (!(bound instanceof Apply apply) || !agenda.step()) {
            return 0;
        }
        if (apply.symbol() instanceof Function) {
            return problem.names.of(apply.symbol()) == null ? 0 : 1;
        }
        if (apply.is(Operator.ITE)) {
            return counts(apply.argument(valuation.of(apply.argument(0), binding) == 1 ? 1 : 2), binding);
        }
        int sum = 0;
        for (Term argument : apply.arguments()) {
            sum += counts(argument, binding);
        }
        return sum;
    }

    private void application(Apply use, Binding binding, Bound bound, long slack) {
        NamedBinder named = problem.names.of(use.symbol());
        boolean isGround = use.free().isEmpty();
        Apply ground = isGround && named == null ? use : valuation.representative(use, binding);
        // the instances of an existential formula tell which of its arguments matter
        if (named == null || named.isCount() || !use.equals(ground)) {
            use.arguments().forEach(argument -> follow(argument, binding));
        }
        if (ground == null) {
            topics.raiseGuessed(use, binding);
            return;
        }
        topics.raise(ground);
        if (named == null) {
            reach(ground);
        } else if (named.isCount()) {
            long size = valuation.of(ground);
            universals.noteCounted(ground);
            if (bound != Bound.MUST_NOT_GROW) {
                overlaps.atLeast(new Schemes.Side(named, true), ground, size - slack);
            }
            if (bound != Bound.MUST_NOT_SHRINK) {
                overlaps.atLeast(new Schemes.Side(named, false), ground, valuation.of(Terms.n()) - size - slack);
            }
        } else if (quantified.add(ground)) {
            existential(named, ground);
        }
    }

    private void reach(Apply use) {
        if (!reached.add(use)) {
            return;
        }
        Ancestry ancestry = instances.ancestry(use);
        universals.admit(use);
        if (use.is(Function.IN_TURN)) {
            compareTurns(use.argument(0));
        }
        int cost = ancestry.cost()
                + (use.sort() == Sort.PID || problem.definitions.hasEquation(use.symbol()) ? 0 : ancestry.surcharge());
        for (Definitions.Definition definition : problem.definitions.of(use.symbol())) {
            Binding binding = Binding.of(definition.some(), definition.denied());
            @Nullable Term[] values = definition.values(use);
            for (int i = 0; i < values.length; i++) {
                binding = binding.with(i, values[i]);
            }
            Scheme scheme = problem.schemes.example(definition.some());
            if (binding.firstUnbound() >= 0) {
                Universals.Universal rest = new Universals.Universal(definition.some(), scheme, 0, binding, ancestry);
                agenda.at(cost, () -> universals.test(rest));
            } else {
                Instance instance = new Instance(scheme, binding.terms());
                agenda.at(cost, () -> {
                    if (!followIfKnown(instance)) {
                        agenda.lacks(instance);
                    }
                });
            }
        }
    }

    /** A ballot that grows by n keeps its owner. A model knows that only once it has been wrong about it. */
    private void compareTurns(Term number) {
        for (Term earlier : turns) {
            boolean isLater = valuation.of(earlier) <= valuation.of(number);
            Instance distance = new Instance(
                    problem.schemes.distance(), isLater ? List.of(earlier, number) : List.of(number, earlier));
            if (valuation.of(distance.formula()) == 0) {
                need(distance);
            }
        }
        turns.add(number);
    }

    /** Justifies the instance, or asks for it. */
    void need(Instance instance) {
        if (!followIfKnown(instance)) {
            agenda.at(costOf(instance), () -> agenda.lacks(instance));
        }
    }

    private int costOf(Instance lacking) {
        return agenda.cost() + Costs.ofRepeating(instances.uses(lacking.scheme(), lacking.values()));
    }

    private void existential(NamedBinder some, Apply atom) {
        Ancestry ancestry = instances.ancestry(atom);
        Binding binding = Binding.of(some, atom);
        if (valuation.of(atom) == 0) {
            universals.admitArguments(atom);
            lastMembers.lacksWitness(some);
            universals.require(new Universals.Universal(some, problem.schemes.example(some), 0, binding, ancestry));
            return;
        }
        Instance witness = new Instance(problem.schemes.witness(some), atom.arguments());
        int weight = instances.weightOfWitness(some, ancestry);
        agenda.at(ancestry.cost() + ancestry.surcharge() + weight + Math.min(weight, 1), () -> {
            if (followIfKnown(witness)) {
                compareWitnesses(some, atom);
            } else if (!hasExample(some, binding)) {
                Cell mailbox = mailbox(atom);
                if (mailbox == null) {
                    need(witness);
                } else {
                    agenda.at(
                            costOf(witness) + Costs.GUARD,
                            () -> agenda.lacksSender(mailbox, witness, problem.conditions(some)));
                }
            }
        });
    }

    /** If the witness of the atom is to be the best, no other witness of the same formula may beat it. */
    private void compareWitnesses(NamedBinder some, Apply atom) {
        Scheme extreme = problem.schemes.extreme(some);
        if (extreme == null) {
            return;
        }
        Binding binding = Binding.of(some, atom);
        universals.atEachProcess(rival -> {
            Binding pair = binding.with(0, rival);
            if (rival instanceof Apply use
                    && some.equals(problem.schemes.witnessedBy(use.symbol()))
                    && valuation.of(extreme.clause().matrix(), pair) == 0) {
                need(new Instance(extreme, pair.terms()));
            }
        });
    }

    /** Whether an individual satisfies the body, if need be by being heard. That is then justified. */
    private boolean hasExample(NamedBinder some, Binding binding) {
        if (some.variables().size() == 1 && some.variables().get(0).sort() == Sort.PID) {
            for (Term process : processes()) {
                Binding example = binding.with(0, process);
                if (valuation.byHearing(() -> valuation.achieves(some.body(), 1, example))) {
                    follow(some.body(), example);
                    return true;
                }
            }
        }
        return false;
    }
}
