package dev.earshot.verifier.tla;

import static dev.earshot.verifier.tla.Blocks.cat;

import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.List;
import java.util.function.UnaryOperator;

/** Writes the operations of mailboxes and collections. Ties go as in the running code, whereas a proof allows any choice. */
final class OperatorTexts {
    private OperatorTexts() {}

    /** Whether the code takes any of the eligible elements, as it does from a hash table. */
    static boolean isFree(MailboxOperator operator) {
        return operator.isChoice() && MailboxOperator.Tie.of(operator) == MailboxOperator.Tie.UNKNOWN;
    }

    /** What to call it. */
    static String wish(MailboxOperator operator) {
        return operator.function().name().replaceFirst("_\\d+$", "");
    }

    /**
     * The result, or the set of the possible ones if it {@linkplain #isFree is free}.
     *
     * @param restated is applied to each of its terms
     */
    static String of(MailboxOperator operator, Expressions in, UnaryOperator<Term> restated) {
        Var element = operator.sender();
        Term key = restated.apply(operator.key());
        boolean isAny = operator.kind() == MailboxOperator.Kind.ANY;
        String set = in.sets.those(
                element, restated.apply(isAny ? Terms.and(operator.member(), operator.key()) : operator.member()));
        if (isAny) {
            return chosen(operator, in, set);
        }
        return in.locals.scope(List.of(element), () -> {
            String name = in.locals.bind(element);
            String ordinal = in.ordinal(key, Expressions.Level.LOOSE);
            String lambda = cat("LAMBDA " + name + " : ", ordinal);
            String keys = ordinal.equals(name)
                    ? set
                    : cat("{", Blocks.chain(List.of(ordinal, cat(": " + name + " \\in ", set))), "}");
            return switch (operator.kind()) {
                case MIN -> ofOrdinal(key.sort(), cat("Min(", keys, ")"));
                case MAX -> ofOrdinal(key.sort(), cat("Max(", keys, ")"));
                case SMALLEST ->
                    ofOrdinal(
                            key.sort(),
                            Blocks.call("KthSmallest", List.of(in.show(restated.apply(operator.rank())), set, lambda)));
                case SMALLEST_MOST_OFTEN ->
                    ofOrdinal(key.sort(), Blocks.call("SmallestMostOften", List.of(set, lambda)));
                case ARG_MAX, ANY -> chosen(operator, in, Blocks.call("Best", List.of(set, lambda)));
            };
        });
    }

    private static String chosen(MailboxOperator operator, Expressions in, String eligible) {
        if (isFree(operator)) {
            return cat("AnyOf(", eligible, ")");
        }
        String end = MailboxOperator.Tie.of(operator) == MailboxOperator.Tie.FIRST ? "Min(" : "Max(";
        Var element = operator.sender().renewed();
        if (Expressions.order(element.sort()).isEmpty()) {
            return cat(end, eligible, ")");
        }
        return in.locals.scope(List.of(), () -> {
            String name = in.locals.bind(element);
            return ofOrdinal(
                    element.sort(),
                    cat(
                            end,
                            "{",
                            in.ordinal(element, Expressions.Level.LOOSE),
                            " : " + name + " \\in ",
                            eligible,
                            "})"));
        });
    }

    private static String ofOrdinal(Sort sort, String ordinal) {
        return Expressions.order(sort)
                .map(order -> cat(order, "[", ordinal, "]"))
                .orElse(ordinal);
    }
}
