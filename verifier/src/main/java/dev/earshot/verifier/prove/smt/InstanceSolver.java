package dev.earshot.verifier.prove.smt;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Native;
import com.microsoft.z3.Params;
import com.microsoft.z3.Solver;
import com.microsoft.z3.Z3Object;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.prove.reduction.instances.InstanceSearch;
import dev.earshot.verifier.prove.reduction.schemes.Instance;
import java.lang.ref.Reference;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * Refutes the negation of a sequent by ground instances that its models choose. Z3 sees no quantifier. It never answers
 * that the negation is satisfiable.
 */
@NullMarked
final class InstanceSolver {
    /** In small groups all thresholds coincide, and the models lack instances that no proof needs. */
    private static final int LARGE_GROUP = 61;

    /** So many units of the search for instances take as long as one of the solver. */
    private static final long SEARCHED_PER_UNIT = 2;

    private final Z3 z3;

    /**
     * A search whose instances contradict each other.
     *
     * @param core the labels of the premises that the solver used
     */
    record Refutation(InstanceSearch search, Set<String> core) {}

    /** What came of one attempt. It has a refutation exactly if the verdict is that the instances are unsatisfiable. */
    record Result(Check check, Optional<Refutation> refutation) {}

    InstanceSolver(Z3 z3) {
        this.z3 = z3;
    }

    /** Goes on with the search, which may have the instances of an earlier attempt. */
    Result refute(InstanceSearch search, int seed, long units) {
        Result cancelled = new Result(Z3.CANCELLED, Optional.empty());
        return z3.isCancelled()
                ? cancelled
                : z3.unlessCancelled(cancelled, context -> new Attempt(context, search, seed, units).run());
    }

    /** The instances of the refutation that its contradiction needs, as far as the solver tells within the units. */
    List<Instance> needed(Refutation refutation, long units) {
        return z3.in(context -> {
            ClauseTranslation translation = new ClauseTranslation(context);
            Solver solver = context.mkSimpleSolver();
            Map<BoolExpr, Instance> marks = new LinkedHashMap<>();
            refutation.search().instances().forEach((instance, formula) -> {
                BoolExpr mark = context.mkBoolConst("instance " + marks.size());
                marks.put(mark, instance);
                solver.assertAndTrack(translation.truth(formula), mark);
            });
            try {
                if (z3.check(context, solver, context.mkParams(), units).verdict() == Check.Verdict.UNSATISFIABLE) {
                    marks.keySet().retainAll(List.of(solver.getUnsatCore()));
                }
                return List.copyOf(marks.values());
            } finally {
                Reference.reachabilityFence(translation);
            }
        });
    }

    private final class Attempt {
        private final Context context;
        private final ClauseTranslation translation;
        private final Solver solver;
        private final Params params;
        private final InstanceSearch search;
        private final long units;

        /** The effort of the search in earlier attempts. */
        private final long before;

        /** By label, the proposition under which those premises are asserted. */
        private final Map<String, BoolExpr> marks = new LinkedHashMap<>();

        /** Z3 must free nothing at a moment that the garbage collector chooses; see {@link Logic}. */
        private final List<Object> kept = new ArrayList<>();

        private long solving;

        Attempt(Context context, InstanceSearch search, int seed, long units) {
            this.context = context;
            this.translation = new ClauseTranslation(context);
            this.solver = context.mkSimpleSolver();
            this.params = context.mkParams();
            this.search = search;
            this.before = search.effort();
            this.units = units;
            params.add("auto_config", false);
            params.add("random_seed", seed);
            params.add("relevancy", 0);
            solver.setParameters(params);
        }

        Result run() {
            Map<Instance, Term> more = search.instances();
            for (Instance premise : search.premises()) {
                BoolExpr mark = marks.computeIfAbsent(
                        premise.scheme().clause().origin(), any -> context.mkBoolConst("premise " + marks.size()));
                assertUnder(mark, premise.formula());

                more.remove(premise);
            }
            BoolExpr large = context.mkBoolConst("large group");
            assertUnder(large, Terms.le(Terms.integer(LARGE_GROUP), Terms.n()));
            List<BoolExpr> assumed = new ArrayList<>(marks.values());
            assumed.add(large);
            while (effort() < units) {

                more.values().forEach(formula -> Z3.add(solver, translation.truth(formula)));
                Check check = z3.check(context, solver, params, units - effort(), assumed.toArray(BoolExpr[]::new));
                solving = Math.max(solving, check.effort());
                if (check.verdict() == Check.Verdict.UNKNOWN) {
                    return failure(
                            check.limit() == Check.Limit.UNITS ? Check.exhaustion(units) : check.reason(),
                            check.limit());
                }
                if (check.verdict() == Check.Verdict.SATISFIABLE) {
                    long earlier = search.effort();
                    more = lackedByModel();
                    z3.charge((search.effort() - earlier) / SEARCHED_PER_UNIT);
                    if (more.isEmpty() && effort() < units) {
                        return failure("no further instances help", Check.Limit.NONE);
                    }
                } else {
                    List<BoolExpr> core = List.of(solver.getUnsatCore());
                    if (!core.contains(large)) {
                        return success(core);
                    }
                    assumed.remove(large);
                    more = Map.of();
                }
            }
            return failure(Check.exhaustion(units), Check.Limit.UNITS);
        }

        private void assertUnder(BoolExpr mark, Term formula) {
            BoolExpr guarded = context.mkImplies(mark, translation.truth(formula));
            kept.add(guarded);
            Z3.add(solver, guarded);
        }

        /** Reads the model by native calls. The binding's objects cost several times as much, and are freed at random. */
        private Map<Instance, Term> lackedByModel() {
            long handle = context.nCtx();
            long model = Native.solverGetModel(handle, Z3Object.arrayToNative(new Z3Object[] {solver})[0]);
            Native.modelIncRef(handle, model);
            try {
                return search.next(term -> value(handle, model, term), units - effort());
            } finally {
                Native.modelDecRef(handle, model);
            }
        }

        private long value(long handle, long model, Term term) {
            Native.LongPtr value = new Native.LongPtr();
            if (!Native.modelEval(handle, model, context.unwrapAST(translation.expression(term)), true, value)) {
                return 0;
            }
            if (term.sort() == Sort.BOOL) {
                return Native.getBoolValue(handle, value.value) > 0 ? 1 : 0;
            }
            if (!Sort.isOrdered(term.sort())) {
                return Native.getAstId(handle, value.value);
            }
            Native.LongPtr number = new Native.LongPtr();
            if (Native.getNumeralInt64(handle, value.value, number)) {
                return number.value;
            }
            return Native.getNumeralString(handle, value.value).startsWith("-") ? Long.MIN_VALUE : Long.MAX_VALUE;
        }

        private long effort() {
            return solving + search.effort() - before;
        }

        private Result success(List<BoolExpr> core) {
            Set<String> labels = new LinkedHashSet<>(marks.keySet());
            labels.removeIf(label ->
                    !core.contains(marks.get(label)) && !search.presupposed().contains(label));
            return new Result(
                    new Check(Check.Verdict.UNSATISFIABLE, effort(), ""), Optional.of(new Refutation(search, labels)));
        }

        private Result failure(String reason, Check.Limit limit) {
            return new Result(new Check(Check.Verdict.UNKNOWN, effort(), reason, limit), Optional.empty());
        }
    }
}
