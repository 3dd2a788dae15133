package dev.earshot.verifier.prove.reduction;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.encoding.ClauseEncoding;
import dev.earshot.verifier.prove.reduction.encoding.EncodingFeature;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Marks the terms at hand, so that clauses are used for them.
 *
 * <p>Ground terms inside clauses with variables are marked too: the solver does not see those by itself.
 */
final class Seeds {
    private final Set<Function> functions = new LinkedHashSet<>();
    private final Set<Term> processes = new LinkedHashSet<>();
    private final Set<Term> values = new LinkedHashSet<>();
    private final Set<Sort> wanted = new LinkedHashSet<>();
    /** Processes that a definition says to be there, such as one of whom another has not heard. */
    private final Set<Term> witnesses = new LinkedHashSet<>();

    private final List<Clause> seeds = new ArrayList<>();

    private Seeds() {}

    static List<Clause> of(List<Clause> clauses, ClauseEncoding encoding) {
        Seeds seeds = new Seeds();
        clauses.forEach(seeds::collect);
        if (seeds.processes.isEmpty()) {
            seeds.processes.add(Terms.apply(Function.of("anyproc", List.of(), Sort.PID, Role.SKOLEM)));
        }
        seeds.make(encoding);
        return seeds.seeds;
    }

    private static boolean isDefinition(Clause clause) {
        return !clause.patterns().isEmpty()
                && clause.patterns().stream()
                        .allMatch(pattern -> pattern.stream()
                                .anyMatch(term -> term instanceof Apply apply
                                        && apply.symbol() instanceof Function function
                                        && Triggers.isDefined(function)));
    }

    private void collect(Clause clause) {
        boolean definition = isDefinition(clause);
        Rewriting.visit(clause.matrix(), part -> {
            if (definition
                    && part.sort() == Sort.PID
                    && part instanceof Apply apply
                    && !part.free().isEmpty()
                    && apply.symbol() instanceof Function function
                    && function.role() == Role.SKOLEM) {
                witnesses.add(part);
            }
            if (part instanceof Apply apply && apply.symbol() instanceof Function function) {
                functions.add(function);
            }
            if (part.free().isEmpty() && !(part instanceof Literal)) {
                if (part.sort() == Sort.PID) {
                    processes.add(part);
                } else if (isValue(part)) {
                    values.add(part);
                }
            }
        });
        for (List<Term> pattern : clause.patterns()) {
            for (Term term : pattern) {
                if (term instanceof Apply apply
                        && apply.symbol() instanceof Function function
                        && function.role() == Role.SEED) {
                    wanted.add(function.parameters().get(0));
                }
            }
        }
    }

    private static boolean isValue(Term term) {
        return term.sort() instanceof Sort.Values
                || term.sort() == Sort.INT
                        && term instanceof Apply apply
                        && apply.symbol() instanceof Function function
                        && function != Function.N
                        && function.role() != Role.SET;
    }

    private void make(ClauseEncoding encoding) {
        Var p = Var.fresh("p", Sort.PID);
        for (Term process : processes) {
            mark(process);
        }
        for (Function function : functions) {
            if (!function.parameters().equals(List.of(Sort.PID))) {
                continue;
            }
            Term atP = Terms.apply(function, p);
            if (Triggers.isDefined(function)) {
                marked("seed", List.of(p), p, atP);
            }
            if (encoding.has(EncodingFeature.FURTHER)
                    && function.role() == Role.OPERATOR
                    && function.result() == Sort.PID) {
                marked("seed", List.of(p), atP, atP);
            }
            // each value multiplies the sets, so the narrow encoding tries only those that the leaf names
            if (!encoding.has(EncodingFeature.FEW_INSTANCES)
                    && isValue(Terms.apply(function, processes.iterator().next()))
                    && wanted.contains(function.result())) {
                if (encoding.has(EncodingFeature.ALL_VALUES) && function.role() != Role.SKOLEM) {
                    marked("seed", List.of(p), atP, atP);
                }
                processes.forEach(process -> values.add(Terms.apply(function, process)));
            }
        }
        if (encoding.has(EncodingFeature.FURTHER)) {
            witnesses.forEach(term -> marked("seed", List.copyOf(term.free()), term, term));
        }
        if (encoding.has(EncodingFeature.BY_SENDERS)) {
            // f and the phase are integers too, but hardly values that anybody counts
            values.removeIf(value -> Rewriting.functions(value).stream().allMatch(it -> it.role() == Role.PARAMETER));
        }
        values.stream().filter(value -> wanted.contains(value.sort())).forEach(this::mark);
    }

    private void mark(Term term) {
        seeds.add(new Clause("seed", List.of(), Terms.apply(Triggers.seed(term.sort()), term), List.of()));
    }

    private void marked(String origin, List<Var> variables, Term term, Term pattern) {
        Term seed = Terms.apply(Triggers.seed(term.sort()), term);
        seeds.add(new Clause(origin, variables, seed, List.of(List.of(pattern))));
    }
}
