package dev.earshot.verifier.bytecode.meanings;

import dev.earshot.verifier.bytecode.interpretation.Call;
import dev.earshot.verifier.bytecode.interpretation.Equality;
import dev.earshot.verifier.bytecode.interpretation.Meaning;
import dev.earshot.verifier.bytecode.values.ComparatorKey;
import dev.earshot.verifier.bytecode.values.Describe;
import dev.earshot.verifier.bytecode.values.Val;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Comparators. */
final class ComparatorMeanings {
    private ComparatorMeanings() {}

    static void tell(Meaning.Table table) {
        Class<?> comparator = Comparator.class;
        ComparatorKey natural = new ComparatorKey.Natural();
        table.add(comparator, "naturalOrder()", call -> new Val.Order(natural));
        table.add(comparator, "reverseOrder()", call -> new Val.Order(new ComparatorKey.Reversed(natural)));
        table.add(Collections.class, "reverseOrder()", call -> new Val.Order(new ComparatorKey.Reversed(natural)));
        Map.<String, Class<?>>of("", Function.class, "Int", ToIntFunction.class, "Long", ToLongFunction.class)
                .forEach((kind, function) -> {
                    String rest = kind + "(" + function.getSimpleName() + ")";
                    table.add(comparator, "comparing" + rest, call -> new Val.Order(by(call, function, 0)));
                    table.add(comparator, "thenComparing" + rest, call -> then(call, by(call, function, 1)));
                });
        table.add(comparator, "comparing(Function, Comparator)", call -> new Val.Order(by(call, Function.class, 0)));
        table.add(comparator, "thenComparing(Function, Comparator)", call -> then(call, by(call, Function.class, 1)));
        table.add(comparator, "thenComparing(Comparator)", call -> then(call, ordering(call, 1)));
        table.add(comparator, "reversed()", call -> new Val.Order(new ComparatorKey.Reversed(ordering(call, 0))));
        table.add(
                comparator,
                "compare(Object, Object)",
                call -> Equality.compared(call, ordering(call, 0), call.argument(1), call.argument(2)));
    }

    /** The order by the key that is this argument, which the next argument compares if there is one. */
    private static ComparatorKey by(Call call, Class<?> function, int key) {
        ComparatorKey order = key + 1 < call.arguments().size() ? ordering(call, key + 1) : new ComparatorKey.Natural();
        return new ComparatorKey.By(function, call.nonNull(key), order);
    }

    private static Val then(Call call, ComparatorKey second) {
        return new Val.Order(new ComparatorKey.Then(ordering(call, 0), second));
    }

    private static ComparatorKey ordering(Call call, int index) {
        if (call.argument(index) instanceof Val.Order order) {
            return order.ordering();
        }
        if (call.argument(index) instanceof Val.Lambda lambda) {
            if (lambda.shape().interfaces().stream()
                    .flatMap(type -> Stream.of(type.getMethods()))
                    .anyMatch(it -> it.getDeclaringClass() != Comparator.class
                            && it.getName().matches("reversed|thenComparing.*"))) {
                throw call.refusal("a comparator overrides reversed or thenComparing; give that method another name");
            }
            return new ComparatorKey.Written(lambda);
        }
        throw call.refusal("a comparator that is " + Describe.kind(call.argument(index))
                + "; use Comparator.comparing, thenComparing, reversed, naturalOrder");
    }
}
