package dev.earshot.verifier.prove.reduction.regions;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.prove.reduction.regions.Condition.Comparison;
import dev.earshot.verifier.prove.reduction.regions.Condition.Junction;
import dev.earshot.verifier.prove.reduction.regions.Condition.Operand;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Reads formulas about one process as conditions on its attributes. What the model knows becomes a constant. Any other
 * application is an attribute, such as {@code x(e)} or {@code ho(p, e)}, and so is a sum that has one.
 */
final class ConditionReader {
    /** A formula with more nodes, as a tree, is one attribute. */
    private static final int LARGEST = 400;

    private final Function<Term, OptionalLong> model;
    private final Map<Object, Operand> attributes = new HashMap<>();
    private final Map<Term, Operand> operands = new HashMap<>();
    private long steps;

    ConditionReader(Function<Term, OptionalLong> model) {
        this.model = model;
    }

    /** How many attributes have come up. */
    int attributes() {
        return attributes.size();
    }

    /** How many terms have been read. */
    long steps() {
        return steps;
    }

    Condition condition(Term formula) {
        steps++;
        return formula instanceof Apply apply && apply.size() <= LARGEST && apply.symbol() instanceof Operator operator
                ? operation(operator, apply)
                : compared(Operator.EQ, operand(formula), Operand.of(1));
    }

    private Condition operation(Operator operator, Apply apply) {
        Term first = apply.argument(0);
        return switch (operator) {
            case NOT -> condition(first).negated();
            case AND, OR -> {
                List<Condition> parts = new ArrayList<>();
                apply.arguments().forEach(part -> parts.add(condition(part)));
                yield Junction.of(operator == Operator.AND, parts);
            }
            case ITE -> choice(first, condition(apply.argument(1)), condition(apply.argument(2)));
            default -> comparison(operator, first, apply.argument(1));
        };
    }

    private Condition comparison(Operator relation, Term left, Term right) {
        if (left.sort() == Sort.BOOL) {
            Condition other = condition(right);
            return choice(left, other, other.negated());
        }
        if (left instanceof Apply cases && cases.is(Operator.ITE)) {
            return choice(
                    cases.argument(0),
                    comparison(relation, cases.argument(1), right),
                    comparison(relation, cases.argument(2), right));
        }
        if (right instanceof Apply cases && cases.is(Operator.ITE)) {
            return choice(
                    cases.argument(0),
                    comparison(relation, left, cases.argument(1)),
                    comparison(relation, left, cases.argument(2)));
        }
        return compared(relation, operand(left), operand(right));
    }

    private Condition choice(Term test, Condition then, Condition otherwise) {
        Condition holds = condition(test);
        return Junction.of(
                false,
                List.of(
                        Junction.of(true, List.of(holds, then)),
                        Junction.of(true, List.of(holds.negated(), otherwise))));
    }

    private static Condition compared(Operator relation, Operand left, Operand right) {
        Comparison comparison = new Comparison(relation, left, right, true);
        return left.isAttribute() || right.isAttribute() ? comparison : Condition.of(comparison.sign(new long[0]) > 0);
    }

    private Operand operand(Term term) {
        Operand known = operands.get(term);
        if (known == null) {
            steps++;
            OptionalLong value = term.free().isEmpty() ? model.apply(term) : OptionalLong.empty();
            known = value.isPresent() ? Operand.of(value.getAsLong()) : attribute(term);
            operands.put(term, known);
        }
        return known;
    }

    /** Applications whose arguments are equal in the model are one attribute. */
    private Operand attribute(Term term) {
        List<Object> key = new ArrayList<>();
        if (term instanceof Apply apply) {
            key.add(apply.symbol());
            apply.arguments().forEach(argument -> key.add(operand(argument)));
        } else {
            key.add(term);
        }
        return attributes.computeIfAbsent(key, any -> new Operand(attributes.size(), 0));
    }
}
