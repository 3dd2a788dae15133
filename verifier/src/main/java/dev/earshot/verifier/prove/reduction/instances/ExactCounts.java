package dev.earshot.verifier.prove.reduction.instances;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.regions.LinearBound;
import dev.earshot.verifier.prove.reduction.regions.SizeConflictFinder;
import dev.earshot.verifier.prove.reduction.regions.SizeConflictFinder.Conflict;
import dev.earshot.verifier.prove.reduction.regions.VennDiagram;
import dev.earshot.verifier.prove.reduction.schemes.Instance;
import dev.earshot.verifier.prove.reduction.schemes.NamedBinder;
import dev.earshot.verifier.prove.reduction.schemes.Scheme;
import dev.earshot.verifier.prove.reduction.schemes.Schemes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Refutes a model whose counts no group can have. It looks at all counts together, and so follows arguments about
 * pluralities and sums, for which no few large sets need to meet.
 *
 * <p>The model's universal formulas say which Venn regions of the counted sets a process can be in. If the bounds on the
 * counts do not fit those regions, the answer is one {@linkplain Schemes#overlap weighted overlap}, with the instances
 * that rule its witness out.
 *
 * <p>A process that a set or a formula names is a further set, of size 1. So {@code s.with(q)} has at most one member more
 * than {@code s}, and their majorities meet.
 */
final class ExactCounts {
    /** Stands for any process. */
    static final Var ANYBODY = Var.fresh("e", Sort.PID);

    /**
     * A formula about {@link #ANYBODY}.
     *
     * @param uses the applications in it that depend on that process
     * @param named the ground terms that it compares that process with
     */
    private record Open(Term formula, List<Apply> uses, List<Term> named) {}

    private final Problem problem;
    private final GroundInstances instances;
    private final Map<Instance, Open> facts = new HashMap<>();
    private final Map<Apply, Open> members = new HashMap<>();
    private long steps;

    ExactCounts(Problem problem, GroundInstances instances) {
        this.problem = problem;
        this.instances = instances;
    }

    /** The work so far, in the solver's resource units. */
    long effort() {
        return steps;
    }

    /** New instances that the model's reasons contradict; none if its counts fit. */
    List<Instance> against(Justification justification, Valuation valuation) {
        List<LinearBound> bounds = new ArrayList<>(justification.sizes().linear());
        List<Apply> counts = justification.sizes().counts(bounds);
        if (counts.isEmpty()) {
            return List.of();
        }
        List<Instance> known = facts(counts, justification);
        List<Term> members = new ArrayList<>(
                counts.stream().map(count -> member(count).formula()).toList());
        List<Term> facts =
                new ArrayList<>(known.stream().map(fact -> fact(fact).formula()).toList());
        List<Term> points = namedProcesses(counts, known, valuation);
        for (Term point : points) {
            // the bounds speak of this set's size by the process itself
            members.add(Terms.eq(ANYBODY, point));
            bounds.add(new LinearBound(Map.of(point, -1L), 1));
            bounds.add(new LinearBound(Map.of(point, 1L), -1));
            facts.addAll(congruences(point, counts, valuation));
        }
        VennDiagram diagram = new VennDiagram(
                members,
                facts,
                term -> isKnown(term, valuation) ? OptionalLong.of(valuation.of(term)) : OptionalLong.empty());
        SizeConflictFinder finder = new SizeConflictFinder(Schemes.joined(counts, points), bounds, diagram);
        List<Instance> refuting = finder.find()
                .map(conflict -> lemma(conflict, counts, points, known))
                .orElse(List.of());
        steps += finder.steps() / 2;
        return refuting.stream().filter(it -> instances.formula(it) == null).toList();
    }

    /** The processes that the sets and the facts compare any process with; one term for each process of the model. */
    private List<Term> namedProcesses(List<Apply> counts, List<Instance> known, Valuation valuation) {
        Map<Long, Term> byValue = new LinkedHashMap<>();
        Stream.concat(counts.stream().map(this::member), known.stream().map(this::fact))
                .flatMap(open -> open.named().stream())
                .filter(process -> isKnown(process, valuation))
                .forEach(process -> byValue.putIfAbsent(valuation.of(process), process));
        return List.copyOf(byValue.values());
    }

    /** The one member of a named set is what the model says of that process. The solver needs no instance for this. */
    private List<Term> congruences(Term point, List<Apply> counts, Valuation valuation) {
        List<Term> congruences = new ArrayList<>();
        counts.stream()
                .flatMap(count -> member(count).uses().stream())
                .distinct()
                .forEach(use -> {
                    Term atPoint = Rewriting.substitute(use, ANYBODY, point);
                    if (isKnown(atPoint, valuation)) {
                        congruences.add(Terms.implies(Terms.eq(ANYBODY, point), Terms.eq(use, atPoint)));
                    }
                });
        return congruences;
    }

    /** Whether the solver has each application in the ground term, or one with equal arguments. */
    private static boolean isKnown(Term term, Valuation valuation) {
        if (!(term instanceof Apply apply)) {
            return term instanceof Literal;
        }
        return apply.arguments().stream().allMatch(argument -> isKnown(argument, valuation))
                && (!(apply.symbol() instanceof Function) || valuation.representative(apply, Binding.NONE) != null);
    }

    /** What holds of every process, with the meanings of the symbols in it. A fact with counts of its own is left out. */
    private List<Instance> facts(List<Apply> counts, Justification justification) {
        Set<Term> receivers = new LinkedHashSet<>();
        counts.forEach(count -> receivers.addAll(count.arguments()));
        receivers.removeIf(argument -> argument.sort() != Sort.PID);
        Deque<Instance> open = new ArrayDeque<>(justification.universals().at(ANYBODY));
        Deque<Apply> uses = new ArrayDeque<>();
        counts.forEach(count -> uses.addAll(member(count).uses()));
        Set<Apply> seen = new HashSet<>();
        Set<Instance> known = new LinkedHashSet<>();
        while (!open.isEmpty() || !uses.isEmpty()) {
            steps++;
            if (open.isEmpty()) {
                Apply use = uses.poll();
                open.addAll(seen.add(use) ? meaning(use, receivers, justification.processes()) : List.of());
            } else {
                Instance fact = open.poll();
                if (fact(fact).uses().stream().noneMatch(this::isCount) && known.add(fact)) {
                    uses.addAll(fact(fact).uses());
                }
            }
        }
        return List.copyOf(known);
    }

    /** The equation of a function; or that an existential formula holds if one of the model's processes is an example. */
    private List<Instance> meaning(Apply use, Collection<Term> receivers, Collection<Term> processes) {
        if (problem.definitions.hasEquation(use.symbol())) {
            boolean isOfAnybody =
                    use.arguments().stream().allMatch(it -> it.free().isEmpty() || it.equals(ANYBODY));
            return isOfAnybody ? List.of(instances.equation(use)) : List.of();
        }
        NamedBinder some = problem.names.of(use.symbol());
        if (some == null
                || some.isCount()
                || problem.hasCount(some)
                || some.variables().size() > 1
                || some.variables().get(0).sort() != Sort.PID) {
            return List.of();
        }
        Var variable = some.variables().get(0);
        List<Apply> heard = applications(some.body()).stream()
                .filter(it -> ((Function) it.symbol()).role() == Role.HEARD)
                .toList();
        if (heard.stream().anyMatch(it -> !it.argument(0).equals(variable))) {
            return List.of();
        }
        return (heard.isEmpty() ? processes : receivers)
                .stream()
                        .map(it -> new Instance(
                                problem.schemes.example(some), Schemes.joined(use.arguments(), List.of(it))))
                        .toList();
    }

    private List<Instance> lemma(Conflict conflict, List<Apply> counts, List<Term> points, List<Instance> known) {
        List<Schemes.Side> sides = new ArrayList<>();
        List<Term> values = new ArrayList<>();
        long depth = conflict.most() + 1;
        for (int i = 0; i < counts.size(); i++) {
            long weight = conflict.weights().get(i);
            if (weight != 0) {
                sides.add(new Schemes.Side(named(counts.get(i)), weight > 0, (int) Math.abs(weight)));
                values.addAll(counts.get(i).arguments());
                depth += Math.max(0, -weight);
            }
        }
        List<Integer> pointWeights = new ArrayList<>();
        for (int i = 0; i < points.size(); i++) {
            long weight = conflict.weights().get(counts.size() + i);
            if (weight != 0) {
                pointWeights.add((int) weight);
                values.add(points.get(i));
                depth += Math.max(0, -weight);
            }
        }
        Scheme overlap = problem.schemes.overlap(sides, pointWeights, (int) depth);
        Term witness = overlap.subject(values);
        List<Instance> all = new ArrayList<>(List.of(new Instance(overlap, values)));
        for (int index : conflict.facts()) {
            if (index >= known.size()) {
                continue; // a congruence
            }
            Instance fact = known.get(index);
            all.add(new Instance(
                    fact.scheme(),
                    fact.values().stream()
                            .map(value -> Rewriting.substitute(value, ANYBODY, witness))
                            .toList()));
        }
        return all;
    }

    private Open member(Apply count) {
        return members.computeIfAbsent(
                count, any -> open(Schemes.at(named(count), Schemes.joined(count.arguments(), List.of(ANYBODY)))));
    }

    private Open fact(Instance instance) {
        return facts.computeIfAbsent(instance, any -> open(instance.formula()));
    }

    private Open open(Term formula) {
        List<Apply> uses = applications(formula);
        steps += 40L * uses.size();
        return new Open(formula, uses, comparedWithAnybody(formula));
    }

    private static List<Term> comparedWithAnybody(Term formula) {
        List<Term> processes = new ArrayList<>();
        Rewriting.visit(formula, part -> {
            if (part instanceof Apply test
                    && test.is(Operator.EQ)
                    && test.arguments().contains(ANYBODY)) {
                test.arguments().stream().filter(side -> side.free().isEmpty()).forEach(processes::add);
            }
        });
        return processes;
    }

    private static List<Apply> applications(Term formula) {
        List<Apply> uses = new ArrayList<>();
        Rewriting.visit(formula, part -> {
            if (part instanceof Apply use
                    && use.symbol() instanceof Function
                    && !use.free().isEmpty()) {
                uses.add(use);
            }
        });
        return uses;
    }

    private boolean isCount(Apply use) {
        return use.sort() == Sort.INT && problem.names.of(use.symbol()) != null;
    }

    private NamedBinder named(Apply count) {
        return Objects.requireNonNull(problem.names.of(count.symbol()));
    }
}
