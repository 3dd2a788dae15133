package dev.earshot.verifier.bytecode.meanings;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Equality;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.values.ComparatorKey;
import dev.earshot.verifier.bytecode.values.Describe;
import dev.earshot.verifier.bytecode.values.Val;
import java.util.Collections;
import java.util.Comparator;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/** Comparators. */
final class ComparatorMeanings {
    private ComparatorMeanings() {}

    static void tell(Meaning.Table table) {
        Class<?> comparator = Comparator.class;
        ComparatorKey natural = new ComparatorKey.Natural();
        table.add(comparator, "naturalOrder()", call -> order(natural));
        table.add(comparator, "reverseOrder()", call -> order(new ComparatorKey.Reversed(natural)));
        table.add(Collections.class, "reverseOrder()", call -> order(new ComparatorKey.Reversed(natural)));
        table.add(
                comparator,
                "comparing(Function)",
                call -> order(new ComparatorKey.By(Function.class, call.argument(0), natural)));
        table.add(
                comparator,
                "comparing(Function, Comparator)",
                call -> order(new ComparatorKey.By(Function.class, call.argument(0), ordering(call, 1))));
        table.add(
                comparator,
                "comparingInt(ToIntFunction)",
                call -> order(new ComparatorKey.By(ToIntFunction.class, call.argument(0), natural)));
        table.add(
                comparator,
                "comparingLong(ToLongFunction)",
                call -> order(new ComparatorKey.By(ToLongFunction.class, call.argument(0), natural)));
        table.add(
                comparator,
                "thenComparingLong(ToLongFunction)",
                call -> order(new ComparatorKey.Then(
                        ordering(call, 0), new ComparatorKey.By(ToLongFunction.class, call.argument(1), natural))));
        table.add(comparator, "reversed()", call -> order(new ComparatorKey.Reversed(ordering(call, 0))));
        table.add(
                comparator,
                "thenComparing(Comparator)",
                call -> order(new ComparatorKey.Then(ordering(call, 0), ordering(call, 1))));
        table.add(
                comparator,
                "thenComparing(Function)",
                call -> order(new ComparatorKey.Then(
                        ordering(call, 0), new ComparatorKey.By(Function.class, call.argument(1), natural))));
        table.add(
                comparator,
                "thenComparing(Function, Comparator)",
                call -> order(new ComparatorKey.Then(
                        ordering(call, 0), new ComparatorKey.By(Function.class, call.argument(1), ordering(call, 2)))));
        table.add(
                comparator,
                "thenComparingInt(ToIntFunction)",
                call -> order(new ComparatorKey.Then(
                        ordering(call, 0), new ComparatorKey.By(ToIntFunction.class, call.argument(1), natural))));
        table.add(
                comparator,
                "compare(Object, Object)",
                call -> Equality.compared(call, ordering(call, 0), call.argument(1), call.argument(2)));
    }

    private static Val order(ComparatorKey ordering) {
        return new Val.Order(ordering);
    }

    private static ComparatorKey ordering(Call call, int index) {
        if (call.argument(index) instanceof Val.Order order) {
            return order.ordering();
        }
        if (call.argument(index) instanceof Val.Lambda lambda) {
            return new ComparatorKey.Written(lambda);
        }
        throw new Unreadable(
                "a comparator that is " + Describe.kind(call.argument(index))
                        + "; use Comparator.comparing, thenComparing, reversed, naturalOrder",
                call.name());
    }
}
