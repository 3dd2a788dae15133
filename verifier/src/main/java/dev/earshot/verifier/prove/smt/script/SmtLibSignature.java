package dev.earshot.verifier.prove.smt.script;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Sort;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The sorts and functions of one script, declared in the order of their first use.
 *
 * <p>An ordered sort becomes {@code Int}. That loses no generality in a set of instances, which compares finitely many
 * elements and adds none: every finite chain embeds in the integers.
 */
final class SmtLibSignature {
    private final SmtLibSymbols sortSymbols = new SmtLibSymbols("S_");
    private final SmtLibSymbols functionSymbols = new SmtLibSymbols("f_");
    private final Map<Sort, String> sorts = new HashMap<>();
    private final Map<Function, String> functions = new HashMap<>();
    private final StringBuilder declarations = new StringBuilder();

    String sort(Sort sort) {
        if (sort == Sort.BOOL) {
            return "Bool";
        }
        if (sort == Sort.INT || sort instanceof Sort.Values) {
            return "Int";
        }
        if (sort != Sort.PID && !(sort instanceof Sort.Opaque)) {
            throw new IllegalArgumentException("sort " + sort + " should have been flattened");
        }
        return sorts.computeIfAbsent(sort, this::declared);
    }

    String function(Function function) {
        return functions.computeIfAbsent(function, this::declared);
    }

    /** The declarations of all that was asked for so far. */
    String declarations() {
        return declarations.toString();
    }

    private String declared(Sort sort) {
        String symbol = sortSymbols.fresh(sort instanceof Sort.Opaque opaque ? opaque.name() : "Pid");
        declarations.append("(declare-sort " + symbol + " 0)\n");
        return symbol;
    }

    private String declared(Function function) {
        String parameters = function.parameters().stream().map(this::sort).collect(Collectors.joining(" "));
        String result = sort(function.result());
        String symbol = functionSymbols.fresh(function.name());
        declarations.append("(declare-fun " + symbol + " (" + parameters + ") " + result + ")\n");
        return symbol;
    }
}
