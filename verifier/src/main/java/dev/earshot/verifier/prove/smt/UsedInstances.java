package dev.earshot.verifier.prove.smt;

import com.microsoft.z3.BoolExpr;
import com.microsoft.z3.Context;
import com.microsoft.z3.Expr;
import com.microsoft.z3.FuncDecl;
import com.microsoft.z3.IntNum;
import com.microsoft.z3.Quantifier;
import com.microsoft.z3.Z3Exception;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.Clause;
import dev.earshot.verifier.prove.smt.script.ClauseInstance;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The instances of clauses that a refutation by Z3 used. Only the values come from Z3's proof, read back as terms of our
 * own. Any value of the right sort gives an instance that follows from its clause, so a wrong step of Z3 cannot enter.
 */
final class UsedInstances {
    private static final String NAME = "clause";
    private static final Pattern NAMED = Pattern.compile(":qid " + NAME + "(\\d+)");

    private final Context context;
    private final ClauseTranslation translation;
    private final List<Clause> clauses;
    /** Values come out of a proof without their kind; carried to another context and back they have it. */
    private final Context other;

    private final Map<Expr<?>, Term> terms = new HashMap<>();

    /** @param context one that was made to give proofs */
    UsedInstances(Context context, Context other, ClauseTranslation translation, List<Clause> clauses) {
        this.context = context;
        this.other = other;
        this.translation = translation;
        this.clauses = clauses;
    }

    /** The clauses as they are asserted: those with variables have a name that the proof repeats. */
    List<BoolExpr> asserted() {
        List<BoolExpr> formulas = new ArrayList<>();
        for (int i = 0; i < clauses.size(); i++) {
            formulas.add(translation.formula(clauses.get(i), NAME + i));
        }
        return formulas;
    }

    /** The clauses without variables, and the instances that the proof makes; empty if one of them cannot be told from it. */
    Optional<Set<ClauseInstance>> of(Expr<?> proof) {
        Set<ClauseInstance> ground = new LinkedHashSet<>();
        clauses.stream()
                .filter(it -> it.variables().isEmpty())
                .forEach(it -> ground.add(new ClauseInstance(it, List.of())));
        Set<Expr<?>> seen = new HashSet<>();
        Deque<Expr<?>> open = new ArrayDeque<>(List.of(proof));
        while (!open.isEmpty()) {
            Expr<?> part = open.pop();
            if (!seen.add(part) || !part.isApp()) {
                continue;
            }
            if (part.isProofQuantInst()) {
                Optional<ClauseInstance> instance = instance(part);
                if (instance.isEmpty()) {
                    return Optional.empty();
                }
                ground.add(instance.get());
            }
            for (Expr<?> premise : part.getArgs()) {
                open.push(premise);
            }
        }
        return Optional.of(ground);
    }

    /** The step says {@code not forall … or instance}, and has the values of the variables as parameters. */
    private Optional<ClauseInstance> instance(Expr<?> step) {
        Optional<Quantifier> quantifier = quantifier(step.getArgs()[0]);
        if (quantifier.isEmpty()) {
            return Optional.empty();
        }
        Matcher name = NAMED.matcher(quantifier.get().toString());
        if (!name.find()) {
            return Optional.empty();
        }
        Clause clause = clauses.get(Integer.parseInt(name.group(1)));
        FuncDecl.Parameter[] values = step.getFuncDecl().getParameters();
        com.microsoft.z3.Symbol[] bound = quantifier.get().getBoundVariableNames();
        Map<String, Expr<?>> byName = new HashMap<>();
        for (int i = 0; i < Math.min(values.length, bound.length); i++) {
            byName.put(bound[i].toString(), value(values[i]));
        }
        try {
            List<Term> read = new ArrayList<>();
            for (Var variable : clause.variables()) {
                Expr<?> value = byName.get(
                        translation.variable(variable).getFuncDecl().getName().toString());
                if (value == null) {
                    return Optional.empty();
                }
                read.add(term(value));
            }
            return Optional.of(new ClauseInstance(clause, read));
        } catch (IllegalArgumentException | ArithmeticException e) {
            return Optional.empty();
        }
    }

    /**
     * A ground term of Z3 as one of ours.
     *
     * @throws IllegalArgumentException if it has a symbol that Z3 made up, or calculates with values of an ordered sort
     * @throws ArithmeticException if it has an integer beyond those of long
     */
    private Term term(Expr<?> value) {
        Term known = terms.get(value);
        if (known == null) {
            known = value instanceof IntNum number
                    ? Terms.integer(number.getBigInteger().longValueExact())
                    : application(value);
            terms.put(value, known);
        }
        return known;
    }

    private Term application(Expr<?> value) {
        if (!value.isApp()) {
            throw new IllegalArgumentException("not a ground term: " + value);
        }
        List<Term> parts = Arrays.stream(value.getArgs()).map(this::term).toList();
        FuncDecl<?> declaration = value.getFuncDecl();
        return switch (declaration.getDeclKind()) {
            case Z3_OP_TRUE -> Literal.TRUE;
            case Z3_OP_FALSE -> Literal.FALSE;
            case Z3_OP_NOT -> Terms.not(parts.get(0));
            case Z3_OP_AND -> Terms.and(parts);
            case Z3_OP_OR -> Terms.or(parts);
            case Z3_OP_ITE -> Terms.ite(parts.get(0), parts.get(1), parts.get(2));
            case Z3_OP_EQ -> Terms.eq(parts.get(0), parts.get(1));
            case Z3_OP_LT -> Terms.lt(parts.get(0), parts.get(1));
            case Z3_OP_LE -> Terms.le(parts.get(0), parts.get(1));
            case Z3_OP_GT -> Terms.gt(parts.get(0), parts.get(1));
            case Z3_OP_GE -> Terms.ge(parts.get(0), parts.get(1));
            case Z3_OP_ADD -> Terms.add(parts.toArray(Term[]::new));
            case Z3_OP_MUL -> parts.stream().reduce(Terms.integer(1), Terms::mul);
            default ->
                Terms.apply(
                        translation
                                .function(declaration)
                                .orElseThrow(() -> new IllegalArgumentException("not one of ours: " + declaration)),
                        parts);
        };
    }

    private Expr<?> value(FuncDecl.Parameter parameter) {
        return (Expr<?>) parameter.getAST().translate(other).translate(context);
    }

    private static Optional<Quantifier> quantifier(Expr<?> fact) {
        for (Expr<?> part : fact.isOr() ? fact.getArgs() : new Expr<?>[0]) {
            if (part.isNot() && part.getArgs()[0] instanceof Quantifier quantifier) {
                return Optional.of(quantifier);
            }
        }
        return Optional.empty();
    }

    /** The proof that the solver has; empty if it has none. */
    static Optional<Expr<?>> proof(com.microsoft.z3.Solver solver) {
        try {
            return Optional.ofNullable(solver.getProof());
        } catch (Z3Exception e) {
            return Optional.empty();
        }
    }
}
