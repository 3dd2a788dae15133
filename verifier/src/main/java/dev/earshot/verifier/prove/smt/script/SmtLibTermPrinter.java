package dev.earshot.verifier.prove.smt.script;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Prints terms without binders node by node. It simplifies nothing, and only names large subterms that recur. */
final class SmtLibTermPrinter {
    /** A recurring subterm with more nodes than this gets a {@code let}, so that the text is linear in the graph. */
    private static final int LARGE = 12;

    private final SmtLibSignature signature;
    private final Map<Var, String> variables = new LinkedHashMap<>();

    /** @param variables all that are free in the terms to print */
    SmtLibTermPrinter(SmtLibSignature signature, List<Var> variables) {
        this.signature = signature;
        SmtLibSymbols symbols = new SmtLibSymbols("v_");
        variables.forEach(variable -> this.variables.put(variable, symbols.fresh(variable.name())));
    }

    /** The variables with their sorts, as in {@code ((v_p S_Pid) (v_k Int))}. */
    String sortedVariables() {
        return variables.entrySet().stream()
                .map(each -> "(" + each.getValue() + " "
                        + signature.sort(each.getKey().sort()) + ")")
                .collect(Collectors.joining(" ", "(", ")"));
    }

    /** Declares the variables as constants. */
    String constants() {
        return variables.entrySet().stream()
                .map(each -> "(declare-fun " + each.getValue() + " () "
                        + signature.sort(each.getKey().sort()) + ")\n")
                .collect(Collectors.joining());
    }

    String print(Term term) {
        Map<Term, Integer> uses = new LinkedHashMap<>();
        count(term, uses);
        StringBuilder text = new StringBuilder();
        Map<Term, String> named = new HashMap<>();
        uses.forEach((part, count) -> {
            if (count > 1 && part instanceof Apply apply && apply.size() > LARGE) {
                String name = "t_" + (named.size() + 1);
                text.append("(let ((").append(name).append(' ');
                append(part, named, text);
                text.append(")) ");
                named.put(part, name);
            }
        });
        append(term, named, text);
        return text.append(")".repeat(named.size())).toString();
    }

    /** Counts the edges into each subterm; a subterm is entered after its own subterms. */
    private static void count(Term term, Map<Term, Integer> uses) {
        if (!uses.containsKey(term) && term instanceof Apply apply) {
            apply.arguments().forEach(argument -> count(argument, uses));
        }
        uses.merge(term, 1, Integer::sum);
    }

    private void append(Term term, Map<Term, String> named, StringBuilder text) {
        if (named.containsKey(term)) {
            text.append(named.get(term));
        } else if (term instanceof Literal literal) {
            text.append(literal(literal));
        } else if (term instanceof Var variable && variables.containsKey(variable)) {
            text.append(variables.get(variable));
        } else if (term instanceof Apply constant && constant.arity() == 0) {
            text.append(symbol(constant));
        } else if (term instanceof Apply apply) {
            text.append('(').append(symbol(apply));
            apply.arguments().forEach(argument -> append(argument, named, text.append(' ')));
            text.append(')');
        } else {
            throw new IllegalArgumentException("a binder or an unbound variable is left in a clause: " + term);
        }
    }

    private static String literal(Literal literal) {
        if (literal.sort() == Sort.BOOL) {
            return literal.value() != 0 ? "true" : "false";
        }
        String digits = Long.toString(literal.value());
        return literal.value() < 0 ? "(- " + digits.substring(1) + ")" : digits;
    }

    private String symbol(Apply apply) {
        if (apply.symbol() instanceof Function function) {
            return signature.function(function);
        }
        if (!(apply.symbol() instanceof Operator operator)) {
            throw new IllegalArgumentException("records and options should have been flattened: " + apply);
        }
        return switch (operator) {
            case NOT -> "not";
            case AND -> "and";
            case OR -> "or";
            case ITE -> "ite";
            case EQ -> "=";
            case LT -> "<";
            case LE -> "<=";
            case ADD -> "+";
            case MUL -> "*";
            case DIV -> throw new IllegalArgumentException("division should have been removed: " + apply);
        };
    }
}
