package dev.earshot.verifier.random.typed;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * What an expression may use. Members of the process start with {@link #SELF}, so that one expression serves in code and
 * in claims.
 *
 * @param depth how deep expressions may still nest
 * @param risk the probability that a guard is left out
 */
record ExpressionScope(GeneratorChoices dice, List<VariableAccess> variables, int depth, double risk) {
    static final String SELF = "§";

    /** The expression as code of the process. */
    static String inCode(String expression) {
        return expression.replace(SELF, "");
    }

    /** The expression as a claim says it of the process. */
    static String about(String process, String expression) {
        return expression.replace(SELF, process + ".");
    }

    ExpressionScope with(VariableAccess variable) {
        return over(Stream.concat(variables.stream(), Stream.of(variable)).toList());
    }

    ExpressionScope over(List<VariableAccess> others) {
        return new ExpressionScope(dice, others, depth, risk);
    }

    ExpressionScope deeper() {
        return new ExpressionScope(dice, variables, depth - 1, risk);
    }

    boolean isLeaf() {
        return depth <= 0;
    }

    boolean dares() {
        return dice.chance(risk);
    }

    /** An expression of the type, mostly from the variables. */
    String value(JavaType type) {
        List<VariableAccess> fitting = accesses().stream()
                .filter(access -> access.type().name().equals(type.name()))
                .toList();
        if (fitting.isEmpty() || (depth >= 0 && dice.chance(0.35))) {
            return type.build(deeper());
        }
        VariableAccess access = dice.among(fitting);
        if (access.guard().isEmpty() || dares()) {
            return access.code();
        }
        return "(" + access.guard() + " ? " + access.code() + " : "
                + type.build(over(List.of()).deeper()) + ")";
    }

    /** A condition on one of the variables. */
    String condition() {
        return variables.isEmpty() ? "(" + SELF + "n() > 1)" : test(dice.among(variables));
    }

    /** A condition on the variable or one of its parts. */
    String test(VariableAccess variable) {
        List<VariableAccess> all = new ArrayList<>();
        expand(variable, 2, all);
        VariableAccess access = dice.among(all);
        String test = dice.word("", "", "!") + "(" + access.type().test(access.code(), deeper()) + ")";
        return access.guard().isEmpty() || dares() ? test : "(" + access.guard() + " && " + test + ")";
    }

    /** The variables and their parts. */
    List<VariableAccess> accesses() {
        List<VariableAccess> all = new ArrayList<>();
        variables.forEach(variable -> expand(variable, 2, all));
        return all;
    }

    private void expand(VariableAccess access, int levels, List<VariableAccess> all) {
        all.add(access);
        if (levels > 0) {
            access.type().parts(access.code(), this).forEach(part -> expand(part.within(access), levels - 1, all));
        }
    }

    /** A process that needs no variable. */
    String process() {
        if (dice.chance(0.04)) {
            return SELF + dice.word("left()", "right()", "inTurn(0)");
        }
        return SELF + dice.word("id()", "id()", "rotating(0)", "rotating(" + SELF + "phase())");
    }
}
