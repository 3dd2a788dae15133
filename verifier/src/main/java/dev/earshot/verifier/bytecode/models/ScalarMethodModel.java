package dev.earshot.verifier.bytecode.models;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Term;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Methods of options, numbers and mailboxes, under their own names, with a receiver as the first parameter. */
public final class ScalarMethodModel {
    private ScalarMethodModel() {}

    static int compare(boolean a, boolean b) {
        return a == b ? 0 : a ? 1 : -1;
    }

    static int floorDiv(int a, int b) {
        return a % b != 0 && (a < 0) != (b < 0) ? a / b - 1 : a / b;
    }

    static long floorDiv(long a, long b) {
        return a % b != 0 && (a < 0) != (b < 0) ? a / b - 1 : a / b;
    }

    static long floorDiv(long a, int b) {
        return floorDiv(a, (long) b);
    }

    static int floorMod(int a, int b) {
        return a % b != 0 && (a < 0) != (b < 0) ? a % b + b : a % b;
    }

    static long floorMod(long a, long b) {
        return a % b != 0 && (a < 0) != (b < 0) ? a % b + b : a % b;
    }

    static int floorMod(long a, int b) {
        return (int) floorMod(a, (long) b);
    }

    static void ifPresent(OptionalInt option, IntConsumer action) {
        ifPresentOrElse(option, action, () -> {});
    }

    static void ifPresent(OptionalLong option, LongConsumer action) {
        ifPresentOrElse(option, action, () -> {});
    }

    static <T> void ifPresent(Optional<T> option, Consumer<T> action) {
        ifPresentOrElse(option, action, () -> {});
    }

    static void ifPresentOrElse(OptionalInt option, IntConsumer action, Runnable other) {
        if (option.isPresent()) {
            action.accept(option.getAsInt());
        } else {
            other.run();
        }
    }

    static void ifPresentOrElse(OptionalLong option, LongConsumer action, Runnable other) {
        if (option.isPresent()) {
            action.accept(option.getAsLong());
        } else {
            other.run();
        }
    }

    static <T> void ifPresentOrElse(Optional<T> option, Consumer<T> action, Runnable other) {
        if (option.isPresent()) {
            action.accept(option.get());
        } else {
            other.run();
        }
    }

    static int intValue(Long a) {
        return (int) a.longValue();
    }

    static <M extends Comparable<M>> M max(Mailbox<M> in) {
        return max(in, message -> message);
    }

    static <M, K extends Comparable<K>> K max(Mailbox<M> in, Term<M, K> key) {
        return best(in, key, true);
    }

    static <M extends Comparable<M>> M min(Mailbox<M> in) {
        return min(in, message -> message);
    }

    static <M, K extends Comparable<K>> K min(Mailbox<M> in, Term<M, K> key) {
        return best(in, key, false);
    }

    private static <M, K extends Comparable<K>> K best(Mailbox<M> in, Term<M, K> key, boolean isMax) {
        K best = null;
        for (M message : in) {
            K next = key.of(message);
            if (best == null || (isMax ? next.compareTo(best) > 0 : next.compareTo(best) < 0)) {
                best = next;
            }
        }
        return Objects.requireNonNull(best);
    }

    static <T, U> Optional<U> map(Optional<T> option, Function<T, U> function) {
        Objects.requireNonNull(function);
        return option.isPresent() ? Optional.ofNullable(function.apply(option.get())) : Optional.empty();
    }

    static <T, U> Optional<U> flatMap(Optional<T> option, Function<T, Optional<U>> function) {
        Objects.requireNonNull(function);
        return option.isPresent() ? Objects.requireNonNull(function.apply(option.get())) : Optional.empty();
    }

    static <T> Optional<T> filter(Optional<T> option, Predicate<T> test) {
        Objects.requireNonNull(test);
        return option.isPresent() && test.test(option.get()) ? option : Optional.empty();
    }

    static <T> T orElseGet(Optional<T> option, Supplier<T> other) {
        return option.isPresent() ? option.get() : other.get();
    }

    static <T> Optional<T> or(Optional<T> option, Supplier<Optional<T>> other) {
        Objects.requireNonNull(other);
        return option.isPresent() ? option : Objects.requireNonNull(other.get());
    }

    static int orElse(OptionalInt option, int other) {
        return option.isPresent() ? option.getAsInt() : other;
    }

    static long orElse(OptionalLong option, long other) {
        return option.isPresent() ? option.getAsLong() : other;
    }

    static int orElseGet(OptionalInt option, IntSupplier other) {
        return option.isPresent() ? option.getAsInt() : other.getAsInt();
    }

    static long orElseGet(OptionalLong option, LongSupplier other) {
        return option.isPresent() ? option.getAsLong() : other.getAsLong();
    }

    static <T> T requireNonNullElse(@Nullable T value, T other) {
        return value != null ? value : Objects.requireNonNull(other);
    }

    static <T> T requireNonNullElseGet(@Nullable T value, Supplier<T> other) {
        return value != null ? value : Objects.requireNonNull(other.get());
    }

    static int signum(int a) {
        return a < 0 ? -1 : a > 0 ? 1 : 0;
    }

    static int signum(long a) {
        return a < 0 ? -1 : a > 0 ? 1 : 0;
    }

    static IntStream stream(OptionalInt option) {
        return IntStream.of(orElse(option, 0)).filter(value -> option.isPresent());
    }

    static LongStream stream(OptionalLong option) {
        return LongStream.of(orElse(option, 0)).filter(value -> option.isPresent());
    }

    static int addExact(int a, int b) {
        return toIntExact((long) a + b);
    }

    static int subtractExact(int a, int b) {
        return toIntExact((long) a - b);
    }

    static int multiplyExact(int a, int b) {
        return toIntExact((long) a * b);
    }

    static int incrementExact(int a) {
        return addExact(a, 1);
    }

    static int decrementExact(int a) {
        return subtractExact(a, 1);
    }

    static int negateExact(int a) {
        return subtractExact(0, a);
    }

    static int absExact(int a) {
        return a < 0 ? negateExact(a) : a;
    }

    static int toIntExact(long a) {
        if (a < Integer.MIN_VALUE || a > Integer.MAX_VALUE) {
            throw new ArithmeticException();
        }
        return (int) a;
    }
}
