package dev.earshot.verifier.prove.smt;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Params;
import com.microsoft.z3.Solver;
import dev.earshot.verifier.prove.reduction.Clause;
import dev.earshot.verifier.prove.reduction.Clauses;
import dev.earshot.verifier.prove.reduction.Leaf;
import dev.earshot.verifier.prove.reduction.encoding.ClauseEncoding;
import dev.earshot.verifier.prove.reduction.encoding.EncodingFeature;
import dev.earshot.verifier.prove.smt.script.ClauseInstance;
import java.lang.ref.Reference;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Refutes clauses by instances that their patterns trigger, and by nothing else: Z3 neither chooses patterns nor builds
 * models of quantifiers. It never answers that clauses are satisfiable.
 */
final class GuidedSolver {
    /** More patterns than a clause has. */
    private static final int ALL_PATTERNS = 1000;

    /** Z3's number for splitting on relevant disjunctions, those of the lowest generation first. */
    private static final int BY_GENERATION = 5;

    private final Z3 z3;

    /**
     * How the solver is asked. No choice here makes a refutation wrong; each may lose one.
     *
     * @param oldestFirst whether it splits first on instances that few others led to, and not on those of recent
     *     conflicts: short proofs then come sooner, and some long ones never
     */
    record Guidance(ClauseEncoding encoding, int seed, boolean oldestFirst) {}

    GuidedSolver(Z3 z3) {
        this.z3 = z3;
    }

    /** The solver on the same Z3 whose instances models choose. */
    InstanceSolver byModels() {
        return new InstanceSolver(z3);
    }

    /** Whether the clauses of the leaf are unsatisfiable, that is, whether the leaf is proved. */
    Check check(Leaf leaf, Guidance guidance, long units) {
        if (z3.isCancelled()) {
            return Z3.CANCELLED;
        }
        List<Clause> clauses = Clauses.of(leaf, guidance.encoding());
        return z3.unlessCancelled(Z3.CANCELLED, context -> {
            ClauseTranslation translation = new ClauseTranslation(context);
            Solver solver = filled(solver(context, guidance), clauses, translation);
            Check check = z3.check(context, solver, params(context, guidance), units);
            // with quantifiers a unit takes about three times as long
            z3.charge(2 * check.effort());
            Reference.reachabilityFence(translation);
            return check.verdict() == Check.Verdict.SATISFIABLE
                    ? new Check(Check.Verdict.UNKNOWN, check.effort(), "no further instances help")
                    : check;
        });
    }

    /** The origins of the clauses in a leaf's unsat core; all origins if the refutation is not found again. */
    Set<String> core(Leaf leaf, Guidance guidance, long units) {
        List<Clause> clauses = Clauses.of(leaf, guidance.encoding());
        Set<String> origins = new LinkedHashSet<>();
        clauses.forEach(clause -> origins.add(clause.origin()));
        return z3.in(context -> {
            ClauseTranslation translation = new ClauseTranslation(context);
            Solver solver = solver(context, guidance);
            Map<BoolExpr, String> marks = new HashMap<>();
            for (Clause clause : clauses) {
                BoolExpr mark = context.mkBoolConst("clause " + marks.size());
                marks.put(mark, clause.origin());
                solver.assertAndTrack(translation.formula(clause), mark);
            }
            Check check = z3.check(context, solver, params(context, guidance), units);
            Reference.reachabilityFence(translation);
            if (check.verdict() == Check.Verdict.UNSATISFIABLE) {
                origins.clear();
                for (BoolExpr mark : solver.getUnsatCore()) {
                    origins.add(marks.get(mark));
                }
            }
            return origins;
        });
    }

    /** Instances that Z3 refutes, also of clauses without variables; empty if none are found. */
    Optional<Set<ClauseInstance>> instances(List<Clause> clauses, Guidance guidance, long units) {
        return z3.withProofs(context -> instances(context, clauses, guidance, units));
    }

    private Optional<Set<ClauseInstance>> instances(
            Context context, List<Clause> clauses, Guidance guidance, long units) {
        try (Context other = new Context()) {
            ClauseTranslation translation = new ClauseTranslation(context);
            UsedInstances used = new UsedInstances(context, other, translation, clauses);
            Solver solver = solver(context, guidance);
            used.asserted().forEach(formula -> Z3.add(solver, formula));
            Params params = params(context, guidance);
            // Z3 would replace "f is injective" by a clause of its own, about an inverse of f
            params.add("refine_inj_axioms", false);
            Check check = z3.check(context, solver, params, units);
            if (check.verdict() != Check.Verdict.UNSATISFIABLE) {
                return Optional.empty();
            }
            Optional<Set<ClauseInstance>> instances =
                    UsedInstances.proof(solver).flatMap(used::of);
            if (instances.isEmpty()) {
                return instances;
            }
            Solver second = context.mkSimpleSolver();
            Map<BoolExpr, ClauseInstance> marks = new LinkedHashMap<>();
            for (ClauseInstance instance : instances.get()) {
                BoolExpr mark = context.mkBoolConst("instance " + marks.size());
                marks.put(mark, instance);
                second.assertAndTrack(translation.formula(instance), mark);
            }
            Guidance usual = new Guidance(guidance.encoding(), guidance.seed(), false);
            Check again = z3.check(context, second, params(context, usual), units);
            Reference.reachabilityFence(translation);
            if (again.verdict() != Check.Verdict.UNSATISFIABLE) {
                return Optional.empty();
            }
            marks.keySet().retainAll(List.of(second.getUnsatCore()));
            return Optional.of(new LinkedHashSet<>(marks.values()));
        }
    }

    static String title(Leaf leaf) {
        return leaf.sequent().name() + "\n" + leaf.readable();
    }

    /** Z3 settles how it splits when it is given the first formula. */
    private static Solver solver(Context context, Guidance guidance) {
        Solver solver = context.mkSimpleSolver();
        if (guidance.oldestFirst()) {
            solver.setParameters(params(context, guidance));
        }
        return solver;
    }

    private static Solver filled(Solver solver, List<Clause> clauses, ClauseTranslation translation) {
        clauses.forEach(clause -> Z3.add(solver, translation.formula(clause)));
        return solver;
    }

    private static Params params(Context context, Guidance guidance) {
        Params params = context.mkParams();
        params.add("auto_config", false);
        params.add("mbqi", false);
        params.add("ematching", true);
        params.add("random_seed", guidance.seed());
        if (guidance.oldestFirst()) {
            params.add("case_split", BY_GENERATION);
        }
        if (guidance.encoding().has(EncodingFeature.MULTI_PATTERNS)) {
            params.add("qi.max_multi_patterns", ALL_PATTERNS);
        }
        return params;
    }
}
