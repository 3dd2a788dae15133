package dev.earshot.verifier.prove.smt;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Model;
import com.microsoft.z3.Params;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Z3Exception;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.prove.reduction.Flattening;
import dev.earshot.verifier.prove.smt.numbers.FractionThresholds;
import dev.earshot.verifier.prove.smt.numbers.LargeConstantSubstitutes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Searches structures of n processes for changing selections of formulas. Each formula is translated once, and the
 * solver keeps what it learns. Its answers guide searches: they are not checked, and prove nothing. For one thread.
 */
@NullMarked
public final class IncrementalModelFinder implements AutoCloseable {
    /**
     * The result of a search.
     *
     * @param structure gives one that satisfies the formulas, if there is one; only until the next search
     * @param conflict else some of them that contradict each other, or all if the search was given up
     * @param translated how many instances of terms were written out, which the effort does not count
     */
    public record Answer(
            Optional<Supplier<Structure>> structure,
            Set<Term> conflict,
            long effort,
            int translated,
            boolean isGivenUp) {}

    /** Formulas that are no longer asked for slow the solver down, so it starts afresh after so many. */
    private static final int MOST_IDLE = 160;

    /** More conflicts than a search has. */
    private static final int NEVER = 1_000_000;

    /** Where integers have wide ranges, so many gates count as one instance. */
    private static final int GATES_PER_INSTANCE = 10;

    private final Z3 z3;
    private final long units;
    private final Term size;
    private final LargeConstantSubstitutes standIns;
    private final SearchDomains domains;
    private @Nullable Translated translated;

    IncrementalModelFinder(Z3 z3, int n, Sequent vocabulary, long units) {
        this.z3 = z3;
        this.units = units;
        this.standIns = LargeConstantSubstitutes.of(vocabulary);
        this.size = Terms.integer(n);
        Sequent near = standIns.nearer(vocabulary);
        List<Labelled> evaluated = near.hypotheses().stream()
                .map(it -> new Labelled(it.label(), FractionThresholds.evaluated(it.formula(), n)))
                .toList();
        this.domains = new SearchDomains(
                near,
                new Flattening(new Sequent(near.name(), evaluated, near.goal()))
                        .plain().hypotheses().stream()
                                .map(it -> FractionThresholds.withoutConstants(it.formula(), n))
                                .toList(),
                n);
    }

    /**
     * A solver that ends when the prover is cancelled.
     *
     * @param vocabulary has all the sorts and large numbers that the searches will speak of
     */
    public static IncrementalModelFinder of(Prover prover, int n, Sequent vocabulary) {
        return prover.among(n, vocabulary);
    }

    /** Searches a structure in which the formulas hold and the goal does not, with so many times the usual effort. */
    public Answer refute(List<Term> formulas, Term goal, double times) {
        if (translated != null && translated.size() > formulas.size() + MOST_IDLE) {
            close();
        }
        if (translated == null) {
            translated = new Translated();
        }
        Grounding grounding = translated.grounding;
        int gates = grounding.gates();
        try {
            return translated.refute(formulas, goal, (long) (times * units));
        } catch (Grounding.TooLarge e) {
            return givenUp(formulas, 0, grounding.gates() - gates);
        } catch (ArithmeticException | Z3Exception e) {
            // a sum exceeds the solver's integers, or it was cancelled
            return givenUp(formulas, 0, 0);
        }
    }

    private Answer givenUp(List<Term> formulas, long effort, int instances) {
        close();
        return new Answer(Optional.empty(), Set.copyOf(formulas), effort, instances, true);
    }

    @Override
    public void close() {
        if (translated != null) {
            z3.close(translated.context);
            translated = null;
        }
    }

    private final class Translated {
        final Context context = z3.opened();
        final Solver solver = context.mkSolver("QF_FD");
        final Flattening flattening =
                new Flattening(new Sequent("search", List.of(), new Labelled("none", Literal.FALSE)));
        final Map<Function, Value> pinned = new HashMap<>();
        final Structure empty = domains.structure();
        final Grounding grounding = new Grounding(context, empty, pinned, domains, !domains.hasRing(), z3);
        /** For each formula, a proposition that implies it. */
        final Map<Term, BoolExpr> switches = new HashMap<>();

        /** For each goal, one that implies its violation by the first processes. */
        final Map<Term, BoolExpr> violations = new HashMap<>();

        final Set<Labelled> defined = new HashSet<>();
        /** One application of each function. */
        final Map<Function, Term> applications = new LinkedHashMap<>();
        /** What Z3 must not free at a time that the garbage collector chooses; see {@link Logic}. */
        final List<Object> retained = new ArrayList<>();

        long spent;

        int size() {
            return switches.size() + violations.size();
        }

        Answer refute(List<Term> formulas, Term goal, long allowed) {
            List<BoolExpr> assumed = new ArrayList<>();
            int before = grounding.instances();
            int gates = grounding.gates();
            grounding.limitTo(allowed);
            assumed.add(violations.computeIfAbsent(goal, it -> switchOf(grounding.violation(plain(it)))));
            formulas.forEach(each ->
                    assumed.add(switches.computeIfAbsent(each, it -> switchOf(grounding.proposition(plain(it))))));
            Params params = context.mkParams();
            // to simplify its clauses in each search takes Z3 up to a second, which its effort does not count
            params.add("simplify.delay", NEVER);
            Check check = z3.check(context, solver, params, allowed, assumed.toArray(BoolExpr[]::new));
            long effort = Math.max(0, check.effort() - spent);
            spent += effort;
            int instances = Math.max(grounding.instances() - before, (grounding.gates() - gates) / GATES_PER_INSTANCE);
            return switch (check.verdict()) {
                case UNKNOWN -> givenUp(formulas, effort, instances);
                case SATISFIABLE -> new Answer(Optional.of(this::structure), Set.of(), effort, instances, false);
                case UNSATISFIABLE -> {
                    Set<BoolExpr> core = new HashSet<>(Arrays.asList(solver.getUnsatCore()));
                    yield new Answer(
                            Optional.empty(),
                            formulas.stream()
                                    .filter(it -> core.contains(switches.get(it)))
                                    .collect(Collectors.toSet()),
                            effort,
                            instances,
                            false);
                }
            };
        }

        /** It has no functions if the solver is cancelled meanwhile. */
        private Structure structure() {
            try {
                Model model = solver.getModel();
                retained.add(model);
                Structure near = flattening.lift(
                        FiniteSolver.decoded(empty, List.copyOf(applications.values()), grounding, model));
                return standIns.isEmpty() ? near : standIns.further(near);
            } catch (Z3Exception e) {
                if (z3.isCancelled()) {
                    return empty;
                }
                throw e;
            }
        }

        private Term plain(Term formula) {
            Term near = standIns.isEmpty()
                    ? formula
                    : standIns.nearer(new Labelled("formula", formula)).formula();
            // with a number for n, thresholds need no division
            Term plain = flattening.flat(Rewriting.rewrite(near, part -> part.equals(Terms.n()) ? size : part));
            pinned.putAll(flattening.pinned());
            Stream.concat(flattening.definitions().stream(), flattening.conventions().stream())
                    .filter(defined::add)
                    .forEach(definition -> Z3.add(solver, grounding.proposition(noted(definition.formula()))));
            return noted(plain);
        }

        private BoolExpr switchOf(BoolExpr proposition) {
            BoolExpr on = context.mkBoolConst("formula " + size());
            BoolExpr implication = context.mkImplies(on, proposition);
            retained.add(implication);
            Z3.add(solver, implication);
            grounding.constraints().forEach(constraint -> Z3.add(solver, constraint));
            return on;
        }

        private Term noted(Term plain) {
            Rewriting.visit(plain, part -> {
                if (part instanceof Apply apply && apply.symbol() instanceof Function function) {
                    applications.putIfAbsent(function, part);
                }
            });
            return plain;
        }
    }
}
