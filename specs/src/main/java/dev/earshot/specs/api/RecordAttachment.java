package dev.earshot.specs.api;

import java.util.AbstractList;
import java.util.List;
import java.util.Optional;
import java.util.RandomAccess;

/**
 * Carries data through a released record, whose components are fixed, by attaching it to one of the record's lists.
 *
 * <p>{@code equals} ignores an attachment, and a copy of the list drops it. So engines keep their data in fields, and
 * only the conversions to and from released types use this class. The architecture tests list these conversions.
 *
 * @hidden
 */
@Internal
public final class RecordAttachment {
    private RecordAttachment() {}

    /** An immutable copy of the list that carries the data. */
    public static <T> List<T> attach(List<T> list, Object data) {
        return new Carrier<>(list, data);
    }

    /** The data of this type that the list carries. */
    public static <D> Optional<D> of(List<?> list, Class<D> type) {
        return list instanceof Carrier<?> carrier && type.isInstance(carrier.data)
                ? Optional.of(type.cast(carrier.data))
                : Optional.empty();
    }

    /** An immutable copy of the list that keeps its attachment. */
    public static <T> List<T> copyOf(List<T> list) {
        return list instanceof Carrier ? list : List.copyOf(list);
    }

    private static final class Carrier<T> extends AbstractList<T> implements RandomAccess {
        private final List<T> elements;
        private final Object data;

        Carrier(List<T> elements, Object data) {
            this.elements = List.copyOf(elements);
            this.data = data;
        }

        @Override
        public T get(int index) {
            return elements.get(index);
        }

        @Override
        public int size() {
            return elements.size();
        }
    }
}
