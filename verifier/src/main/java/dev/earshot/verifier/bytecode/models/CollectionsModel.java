package dev.earshot.verifier.bytecode.models;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The iterating methods of collections and maps, and of the class {@code Collections}. */
public final class CollectionsModel {
    private CollectionsModel() {}

    static <T> @Nullable T min(Collection<T> all, @Nullable Comparator<T> order) {
        return best(all, (next, best) -> compare(order, next, best) < 0);
    }

    static <T> @Nullable T max(Collection<T> all, @Nullable Comparator<T> order) {
        return best(all, (next, best) -> compare(order, next, best) > 0);
    }

    @SuppressWarnings("unchecked")
    static <T> int compare(@Nullable Comparator<T> order, T a, T b) {
        return order == null ? ((Comparable<T>) a).compareTo(b) : order.compare(a, b);
    }

    /** Unlike in a stream, the later element is the first argument, which matters if a comparator is not symmetric. */
    private static <T> @Nullable T best(Collection<T> all, BiPredicate<T, T> beats) {
        boolean found = false;
        T best = null;
        for (T element : all) {
            best = !found || beats.test(element, best) ? element : best;
            found = true;
        }
        if (!found) {
            throw new NoSuchElementException();
        }
        return best;
    }

    static <T> int frequency(Collection<T> all, T wanted) {
        int count = 0;
        for (T element : all) {
            if (Objects.equals(wanted, element)) {
                count++;
            }
        }
        return count;
    }

    static <T> boolean disjoint(Collection<T> one, Collection<T> other) {
        return StreamModel.noneMatch(other, one::contains);
    }

    static <T> boolean contains(Collection<T> all, T wanted) {
        return StreamModel.anyMatch(all, element -> Objects.equals(wanted, element));
    }

    static <T> int indexOf(List<T> list, T wanted) {
        for (int i = 0; i < list.size(); i++) {
            if (wanted.equals(list.get(i))) {
                return i;
            }
        }
        return -1;
    }

    static <T> int lastIndexOf(List<T> list, T wanted) {
        int last = -1;
        for (int i = 0; i < list.size(); i++) {
            if (wanted.equals(list.get(i))) {
                last = i;
            }
        }
        return last;
    }

    static <T> void swap(List<T> list, int one, int other) {
        T kept = list.get(one);
        list.set(one, list.get(other));
        list.set(other, kept);
    }

    static <T> boolean addElements(Collection<T> target, T[] more) {
        boolean grows = false;
        for (T element : more) {
            if (target.add(element)) {
                grows = true;
            }
        }
        return grows;
    }

    static <T> boolean containsAll(Collection<T> all, Collection<T> wanted) {
        return StreamModel.allMatch(wanted, all::contains);
    }

    static <T> void addEach(Collection<T> target, Iterable<T> more) {
        for (T element : more) {
            target.add(element);
        }
    }

    static <T> boolean addAll(Set<T> target, Collection<T> more) {
        boolean grows = !containsAll(target, more);
        addEach(target, more);
        return grows;
    }

    static <T> boolean removeAll(Collection<T> target, Collection<T> gone) {
        return target.removeIf(gone::contains);
    }

    static <T> boolean retainAll(Collection<T> target, Collection<T> kept) {
        return target.removeIf(element -> !kept.contains(element));
    }

    static <K, V> boolean containsValue(Map<K, V> map, V wanted) {
        return contains(map.values(), wanted);
    }

    static <K, V> void forEach(Map<K, V> map, BiConsumer<K, V> action) {
        for (Map.Entry<K, V> entry : map.entrySet()) {
            action.accept(entry.getKey(), entry.getValue());
        }
    }

    static <K extends Comparable<K>, V> Comparator<Map.Entry<K, V>> comparingByKey() {
        return Comparator.comparing(Map.Entry::getKey);
    }

    static <K, V> Comparator<Map.Entry<K, V>> comparingByKey(Comparator<K> order) {
        return Comparator.comparing(Map.Entry::getKey, order);
    }

    static <K, V extends Comparable<V>> Comparator<Map.Entry<K, V>> comparingByValue() {
        return Comparator.comparing(Map.Entry::getValue);
    }

    static <K, V> Comparator<Map.Entry<K, V>> comparingByValue(Comparator<V> order) {
        return Comparator.comparing(Map.Entry::getValue, order);
    }

    static <T> Function<T, T> identity() {
        return value -> value;
    }

    static <T> Predicate<T> not(Predicate<T> test) {
        return test.negate();
    }

    static <T> BinaryOperator<T> minBy(Comparator<T> order) {
        return (a, b) -> order.compare(a, b) <= 0 ? a : b;
    }

    static <T> BinaryOperator<T> maxBy(Comparator<T> order) {
        return (a, b) -> order.compare(a, b) >= 0 ? a : b;
    }
}
