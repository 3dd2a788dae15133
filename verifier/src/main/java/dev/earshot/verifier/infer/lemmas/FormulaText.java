package dev.earshot.verifier.infer.lemmas;

import dev.earshot.verifier.infer.search.RestoredLemmas;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Shape;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.math.BigInteger;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * Formulas about one state, in the style of SMT-LIB: {@code (forall (?p PID) (<= (ts ?p) phase))}. A text declares no
 * symbol, so what is read is closed, well-sorted, and over the given functions.
 */
final class FormulaText {
    static final int MAX_DEPTH = 64;
    static final int MAX_VARIABLES = 6;
    static final int MAX_CHARS = 16_384;

    private static final Map<Operator, String> OPERATORS = Map.of(
            Operator.NOT,
            "not",
            Operator.AND,
            "and",
            Operator.OR,
            "or",
            Operator.ITE,
            "ite",
            Operator.EQ,
            "=",
            Operator.LT,
            "<",
            Operator.LE,
            "<=",
            Operator.ADD,
            "+",
            Operator.MUL,
            "*",
            Operator.DIV,
            "div");
    private static final Map<Binder, String> BINDERS =
            Map.of(Binder.FOR_ALL, "forall", Binder.EXISTS, "exists", Binder.COUNT, "count");
    private static final Pattern PLAIN =
            Pattern.compile("(?!(not|and|or|ite|div|forall|exists|count|true|false|enum)$)[A-Za-z_][\\w.#-]*");

    private final List<Function> functions;
    private final Set<Sort> sorts = new LinkedHashSet<>(List.of(Sort.BOOL, Sort.INT, Sort.PID));

    FormulaText(List<Function> functions) {
        this.functions = functions;
        functions.forEach(it -> {
            sorts.addAll(it.parameters());
            sorts.add(it.result());
        });
    }

    /** The token for a name: quoted unless it is plain, and no keyword. */
    static String token(Object name) {
        String text = name.toString();
        return PLAIN.matcher(text).matches() ? text : LemmaTokenizer.quoted(text);
    }

    /** The text of a formula; throws {@link IllegalArgumentException} if the format cannot hold it. */
    static String write(Term term, Map<Var, String> scope) {
        if (term instanceof Literal literal) {
            return term.sort().equals(Sort.BOOL)
                    ? Boolean.toString(literal.value() != 0)
                    : Long.toString(literal.value());
        }
        if (term instanceof Var variable) {
            return scope.getOrDefault(variable, "?");
        }
        StringJoiner text = new StringJoiner(" ", "(", ")");
        if (term instanceof Bind bind) {
            Map<Var, String> inner = new HashMap<>(scope);
            StringJoiner bound = new StringJoiner(" ", "(", ")");
            for (Var variable : bind.variables()) {
                String name = "?" + variable.name().replaceAll("\\W", "");
                inner.put(variable, inner.containsValue(name) ? name + "." + inner.size() : name);
                bound.add(inner.get(variable)).add(token(variable.sort()));
            }
            return text.add(BINDERS.get(bind.binder()))
                    .add(bound.toString())
                    .add(write(bind.body(), inner))
                    .toString();
        }
        Apply apply = (Apply) term;
        if (apply.symbol() instanceof Shape shape) {
            LemmaTokenizer.require(shape.kind() == Shape.Kind.CONSTANT, "records and options have no text");
            String constant = ((Sort.Enumeration) shape.sort()).constants().get(shape.index());
            return "(enum " + token(shape.sort()) + " " + token(constant) + ")";
        }
        if (apply.symbol() instanceof Function constant && apply.arguments().isEmpty()) {
            return token(constant.name());
        }
        text.add(apply.symbol() instanceof Function it ? token(it.name()) : OPERATORS.get((Operator) apply.symbol()));
        for (Term argument : apply.arguments()) {
            LemmaTokenizer.require(text.add(write(argument, scope)).length() <= MAX_CHARS, "the formula is too long");
        }
        return text.toString();
    }

    /** The next formula; throws {@link IllegalArgumentException} with the reason if there is none. */
    Term read(LemmaTokenizer in) {
        Term formula = term(in, Map.of(), 0);
        LemmaTokenizer.require(
                formula.sort().equals(Sort.BOOL), "expected a formula, and found a term of sort " + formula.sort());
        return formula;
    }

    private Term term(LemmaTokenizer in, Map<String, Var> scope, int depth) {
        LemmaTokenizer.require(depth <= MAX_DEPTH, "the formula is nested over " + MAX_DEPTH + " levels deep");
        if (!in.skip("(")) {
            return atom(in.next(), scope);
        }
        if (in.skip("enum")) {
            List<Sort> enums =
                    sorts.stream().filter(Sort.Enumeration.class::isInstance).toList();
            Sort.Enumeration sort = (Sort.Enumeration) in.oneOf("enum", enums, FormulaText::token);
            Term constant = Terms.constant(sort, in.oneOf("constant", sort.constants(), FormulaText::token));
            in.expect(")");
            return constant;
        }
        for (Map.Entry<Binder, String> binder : BINDERS.entrySet()) {
            if (in.skip(binder.getValue())) {
                return bound(binder.getKey(), in, new HashMap<>(scope), depth);
            }
        }
        Supplier<Term> argument = () -> term(in, scope, depth + 1);
        for (Map.Entry<Operator, String> operator : OPERATORS.entrySet()) {
            if (in.skip(operator.getValue())) {
                return operation(operator.getKey(), in.untilClosed(argument));
            }
        }
        return Terms.apply(function(in), in.untilClosed(argument));
    }

    private Function function(LemmaTokenizer in) {
        return in.oneOf("symbol", functions, it -> token(it.name()));
    }

    private Term atom(String token, Map<String, Var> scope) {
        if (token.equals("true") || token.equals("false")) {
            return Literal.of(token.equals("true"));
        }
        if (token.matches("-?[0-9]+")) {
            return Terms.integer(new BigInteger(token).longValueExact());
        }
        return scope.containsKey(token) ? scope.get(token) : Terms.apply(function(new LemmaTokenizer(token)));
    }

    private static Term operation(Operator operator, List<Term> operands) {
        int arity = switch (operator) {
            case NOT -> 1;
            case EQ, LT, LE, MUL, DIV -> 2;
            case ITE -> 3;
            case AND, OR, ADD -> operands.size();
        };
        LemmaTokenizer.require(operands.size() == arity, OPERATORS.get(operator) + " takes " + arity + " operands");
        return Terms.rebuild(operator, operands);
    }

    private Term bound(Binder binder, LemmaTokenizer in, Map<String, Var> scope, int depth) {
        in.expect("(");
        List<Var> variables = in.untilClosed(() -> {
            String name = in.next();
            LemmaTokenizer.require(
                    name.startsWith("?") && !scope.containsKey(name), "expected a new variable, and found " + name);
            Var variable = RestoredLemmas.variable(name.substring(1), in.oneOf("sort", sorts, FormulaText::token));
            scope.put(name, variable);
            return variable;
        });
        LemmaTokenizer.require(scope.size() <= MAX_VARIABLES, "over " + MAX_VARIABLES + " variables are in scope");
        LemmaTokenizer.require(binder != Binder.COUNT || variables.size() == 1, "count takes one variable");
        Term body = term(in, scope, depth + 1);
        in.expect(")");
        return Terms.rebind(binder, variables, body);
    }
}
