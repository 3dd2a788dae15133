package dev.earshot.verifier.prove.reduction.instances;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.prove.reduction.kernel.Kernel;
import dev.earshot.verifier.prove.reduction.schemes.CommonMailboxes;
import dev.earshot.verifier.prove.reduction.schemes.Instance;
import dev.earshot.verifier.prove.reduction.schemes.SchemeDeriver;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * Chooses ground instances that contradict each other if a sequent is valid. For one thread.
 *
 * <p>Invariant: every instance follows from the hypotheses and the negated goal, whatever the models are. The caller
 * solves the instances so far. If they have a model, it asks for the cheapest instances that this model lacks to be a
 * counterexample, and solves again.
 *
 * <p>Take the hypotheses {@code n < 2*|{p : a(p)}|} and {@code n < 2*|{p : b(p)}|}, and the goal
 * {@code exists p. a(p) && b(p)}. The first model has two counts above n/2, and lacks a process w in both sets. The second
 * has w, and lacks the instance of the negated goal at w. There is no third.
 */
public final class InstanceSearch {
    /** The solver's resource units that take about as long as to make one term and hand it over. */
    private static final int UNITS_PER_TERM = 40;

    private final Problem problem;
    private final GroundInstances instances;
    private final Set<String> presupposed;
    private final ExactCounts exact;
    private long steps;

    /** @param plain a sequent over plain sorts */
    public InstanceSearch(Sequent plain) {
        CommonMailboxes common = CommonMailboxes.of(plain);
        this.presupposed = common.used();
        this.problem = new Problem(common.sequent());
        this.instances = new GroundInstances(problem);
        problem.given.forEach(instance -> instances.add(instance, 0, new HashMap<>()));
        this.exact = new ExactCounts(problem, instances);
    }

    /** All instances so far, with their formulas. */
    public Map<Instance, Term> instances() {
        return instances.all();
    }

    /** The labels of the hypotheses that were written into the premises, and that every refutation therefore uses. */
    public Set<String> presupposed() {
        return presupposed;
    }

    /** The first instances that are hypotheses or the negated goal. The origin of each clause is its label. */
    public List<Instance> premises() {
        return problem.given.subList(0, problem.premises.size());
    }

    /**
     * Further instances; none if the model lacks none that is cheap enough, or the units do not suffice to find one.
     *
     * @param model gives the value of a ground application: 0 or 1 for a truth value, and some number for each process
     */
    public Map<Instance, Term> next(ToLongFunction<Term> model, long units) {
        Agenda agenda = new Agenda(units, instances.size());
        Valuation valuation = new Valuation(problem, instances, model, agenda);
        Justification justification = new Justification(problem, instances, valuation, agenda);
        problem.roots.forEach(root -> justification.follow(root, Binding.NONE));
        problem.remote.forEach(root -> agenda.at(Costs.OFF_TOPIC, () -> justification.follow(root, Binding.NONE)));
        Map<Instance, Term> added = new LinkedHashMap<>();
        Map<Instance, Integer> lacking = agenda.run();
        List<Instance> refuting = exact.against(justification, valuation);
        refuting.forEach(instance -> instances.add(instance, -1, added));
        if (refuting.isEmpty()) {
            lacking.forEach((instance, cost) -> instances.add(instance, cost, added));
        }
        steps += agenda.steps();
        return added;
    }

    /** The work so far, in the solver's resource units. */
    public long effort() {
        return steps + exact.effort() + (long) UNITS_PER_TERM * instances.terms();
    }

    /** Derives the schemes of this search from its premises, in a new kernel. */
    public SchemeDeriver deriver() {
        return new SchemeDeriver(
                new Kernel(problem.premises.stream().map(Labelled::formula).toList()), problem.names);
    }
}
