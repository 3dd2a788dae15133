package dev.earshot.verifier.bytecode.models;

import java.util.Comparator;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** The terminal operations of streams. Streams of numbers use them with boxed elements. */
public final class StreamModel {
    private StreamModel() {}

    static <T> void forEach(Iterable<T> stream, Consumer<T> action) {
        for (T element : stream) {
            action.accept(element);
        }
    }

    static <T> boolean anyMatch(Iterable<T> stream, Predicate<T> test) {
        for (T element : stream) {
            if (test.test(element)) {
                return true;
            }
        }
        return false;
    }

    static <T> boolean noneMatch(Iterable<T> stream, Predicate<T> test) {
        return !anyMatch(stream, test);
    }

    static <T> boolean allMatch(Iterable<T> stream, Predicate<T> test) {
        for (T element : stream) {
            if (!test.test(element)) {
                return false;
            }
        }
        return true;
    }

    static <T> Optional<T> findFirst(Iterable<T> stream) {
        Iterator<T> elements = stream.iterator();
        return elements.hasNext() ? Optional.of(elements.next()) : Optional.empty();
    }

    static <T> T reduce(Iterable<T> stream, T identity, BinaryOperator<T> operator) {
        T result = identity;
        for (T element : stream) {
            result = operator.apply(result, element);
        }
        return result;
    }

    static <T> Optional<T> reduce(Iterable<T> stream, BinaryOperator<T> operator) {
        return reduced(stream, operator, false);
    }

    static <T> Optional<T> reduced(Iterable<T> stream, BinaryOperator<T> operator, boolean allowsNull) {
        boolean found = false;
        T result = null;
        for (T element : stream) {
            result = found ? operator.apply(result, element) : element;
            found = true;
        }
        return found ? Optional.ofNullable(allowsNull ? result : Objects.requireNonNull(result)) : Optional.empty();
    }

    static <T> Optional<T> min(Iterable<T> stream, Comparator<T> order) {
        return reduce(stream, (a, b) -> order.compare(a, b) <= 0 ? a : b);
    }

    static <T> Optional<T> max(Iterable<T> stream, Comparator<T> order) {
        return reduce(stream, (a, b) -> order.compare(a, b) >= 0 ? a : b);
    }

    static <T extends Comparable<T>> Optional<T> min(Iterable<T> stream) {
        return min(stream, Comparator.<T>naturalOrder());
    }

    static <T extends Comparable<T>> Optional<T> max(Iterable<T> stream) {
        return max(stream, Comparator.<T>naturalOrder());
    }

    static int sum(Iterable<Integer> stream) {
        int sum = 0;
        for (int element : stream) {
            sum += element;
        }
        return sum;
    }

    static long sumOfLongs(Iterable<Long> stream) {
        long sum = 0;
        for (long element : stream) {
            sum += element;
        }
        return sum;
    }

    static <T, R> R collect(Iterable<T> stream, Function<Stream<T>, R> collector) {
        return collector.apply(StreamSupport.stream(stream.spliterator(), false));
    }

    static OptionalInt ofInt(Optional<Integer> result) {
        return result.isPresent() ? OptionalInt.of(result.get()) : OptionalInt.empty();
    }

    static OptionalLong ofLong(Optional<Long> result) {
        return result.isPresent() ? OptionalLong.of(result.get()) : OptionalLong.empty();
    }
}
