package dev.earshot.verifier.bytecode.models;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** Collectors, each as a function of the whole stream. */
public final class CollectorsModel {
    private CollectorsModel() {}

    static <T> Function<Stream<T>, List<T>> toList() {
        return stream -> new ArrayList<>(stream.toList());
    }

    static <T> Function<Stream<T>, List<T>> toUnmodifiableList() {
        return stream -> stream.map(Objects::requireNonNull).toList();
    }

    static <T> Function<Stream<T>, Set<T>> toSet() {
        return toCollection(HashSet::new);
    }

    static <T> Function<Stream<T>, Set<T>> toUnmodifiableSet() {
        return collectingAndThen(CollectorsModel.<T>toSet(), Set::copyOf);
    }

    static <T, C extends Collection<T>> Function<Stream<T>, C> toCollection(Supplier<C> factory) {
        return stream -> {
            C collection = factory.get();
            stream.forEach(element -> collection.add(element));
            return collection;
        };
    }

    static <T> Function<Stream<T>, Long> counting() {
        return Stream::count;
    }

    static <T> Function<Stream<T>, Integer> summingInt(ToIntFunction<T> weight) {
        return stream -> stream.mapToInt(weight).sum();
    }

    static <T> Function<Stream<T>, Long> summingLong(ToLongFunction<T> weight) {
        return stream -> stream.mapToLong(weight).sum();
    }

    static <T> Function<Stream<T>, Optional<T>> minBy(Comparator<T> order) {
        return reducing(BinaryOperator.minBy(order));
    }

    static <T> Function<Stream<T>, Optional<T>> maxBy(Comparator<T> order) {
        return reducing(BinaryOperator.maxBy(order));
    }

    /** Unlike {@code Stream.reduce}, it does not throw if the result is null. */
    @SuppressWarnings("StreamToIterable") // traversed once, and lazily as in the JDK
    private static <T> Function<Stream<T>, Optional<T>> reducing(BinaryOperator<T> operator) {
        return stream -> StreamModel.reduced(stream::iterator, operator, true);
    }

    static <T, U, R> Function<Stream<T>, R> mapping(Function<T, U> function, Function<Stream<U>, R> downstream) {
        return stream -> downstream.apply(stream.map(function));
    }

    static <T, R> Function<Stream<T>, R> filtering(Predicate<T> test, Function<Stream<T>, R> downstream) {
        return stream -> downstream.apply(stream.filter(test));
    }

    static <T, R, S> Function<Stream<T>, S> collectingAndThen(
            Function<Stream<T>, R> collector, Function<R, S> finisher) {
        return stream -> finisher.apply(collector.apply(stream));
    }

    static <T, K> Function<Stream<T>, Map<K, List<T>>> groupingBy(Function<T, K> classifier) {
        return groupingBy(classifier, toList());
    }

    static <T, K, R> Function<Stream<T>, Map<K, R>> groupingBy(
            Function<T, K> classifier, Function<Stream<T>, R> downstream) {
        return groupingBy(classifier, HashMap::new, downstream);
    }

    static <T, K, R> Function<Stream<T>, Map<K, R>> groupingBy(
            Function<T, K> classifier, Supplier<Map<K, R>> factory, Function<Stream<T>, R> downstream) {
        return stream -> {
            Map<K, R> groups = factory.get();
            List<T> all = stream.toList();
            Function<K, R> of = key -> downstream.apply(all.stream().filter(it -> key.equals(classifier.apply(it))));
            all.stream()
                    .map(classifier)
                    .map(Objects::requireNonNull)
                    // the JDK stores a null; it is unmodelled in a list, and would be a failure in an entry
                    .map(key -> Map.entry(key, List.of(of.apply(key)).get(0)))
                    .forEach(group -> groups.put(group.getKey(), group.getValue()));
            return groups;
        };
    }

    static <T> Function<Stream<T>, Map<Boolean, List<T>>> partitioningBy(Predicate<T> test) {
        return partitioningBy(test, toList());
    }

    static <T, R> Function<Stream<T>, Map<Boolean, R>> partitioningBy(
            Predicate<T> test, Function<Stream<T>, R> downstream) {
        return stream -> {
            List<T> all = stream.toList();
            // within a stage, the downstream collector is checked to have no effects
            return Stream.of(true)
                    .map(once -> Map.of(
                            false,
                            downstream.apply(all.stream().filter(each -> !test.test(each))),
                            true,
                            downstream.apply(all.stream().filter(test))))
                    .findFirst()
                    .orElseThrow();
        };
    }

    static <T, K, V> Function<Stream<T>, Map<K, V>> toMap(Function<T, K> key, Function<T, V> value) {
        return toMap(key, value, (a, b) -> {
            throw new IllegalStateException();
        });
    }

    static <T, K, V> Function<Stream<T>, Map<K, V>> toMap(
            Function<T, K> key, Function<T, V> value, BinaryOperator<V> merge) {
        return toMap(key, value, merge, HashMap::new);
    }

    static <T, K, V> Function<Stream<T>, Map<K, V>> toMap(
            Function<T, K> key, Function<T, V> value, BinaryOperator<V> merge, Supplier<Map<K, V>> factory) {
        return stream -> {
            Map<K, V> map = factory.get();
            stream.forEach(element -> map.merge(key.apply(element), value.apply(element), merge));
            return map;
        };
    }
}
