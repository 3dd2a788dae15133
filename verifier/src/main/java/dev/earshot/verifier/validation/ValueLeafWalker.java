package dev.earshot.verifier.validation;

import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.transition.Layout;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Goes through an object that an author's constructor made, which may hold anything of its types. */
@NullMarked
final class ValueLeafWalker {
    private ValueLeafWalker() {}

    /**
     * Shows the visitor each part that is one term, with its sort.
     *
     * @throws JavaValues.Rejected if the object is of another group than one of n, or has null where the layout has none
     */
    static void visit(Layout layout, @Nullable Object object, int n, BiConsumer<Sort, Object> visitor) {
        if (layout instanceof Layout.Maybe maybe && (object != null || !maybe.optional())) {
            Object content = maybe.optional() && object instanceof Optional<?> option ? option.orElse(null) : object;
            if (content != null) {
                visit(maybe.content(), content, n, visitor);
            }
        } else if (object == null || !isOfGroup(object, n)) {
            throw new JavaValues.Rejected(new IllegalArgumentException("a constructor makes " + object));
        } else if (layout instanceof Layout.Plain plain) {
            visitor.accept(plain.function().result(), object);
        } else if (layout instanceof Layout.Product product) {
            for (int i = 0; i < product.components().size(); i++) {
                visit(product.components().get(i), RecordSnapshot.component(object, i), n, visitor);
            }
        } else if (layout instanceof Layout.Choice choice) {
            choice.cases().stream()
                    .filter(each -> each.type().isInstance(object))
                    .forEach(each -> visit(each.layout(), object, n, visitor));
        } else if (layout instanceof Layout.Keyed keyed) {
            @Nullable Object[] parts = CompositeValues.of(object);
            for (int i = 0; i < parts.length; i++) {
                visit(
                        object instanceof Map<?, ?> && i % 2 == 0
                                ? keyed.key()
                                : keyed.content().orElse(keyed.key()),
                        parts[i],
                        n,
                        visitor);
            }
        } else if (layout instanceof Layout.Table table) {
            ((PidMap<?>) object).values().forEach(value -> visit(table.content(), value, n, visitor));
        }
    }

    private static boolean isOfGroup(Object object, int n) {
        if (object instanceof PidSet set) {
            return set.bound() <= n;
        }
        if (object instanceof PidMap<?> map) {
            return map.values().size() == n;
        }
        return !(object instanceof Pid pid) || pid.index() < n;
    }
}
