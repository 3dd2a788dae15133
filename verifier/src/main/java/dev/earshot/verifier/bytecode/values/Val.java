package dev.earshot.verifier.bytecode.values;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a local variable or stack slot holds while code is read. */
public sealed interface Val {
    /** A value made of terms. */
    record Data(Datum datum) implements Val {
        /** The null reference. */
        public static final Val NULL = new Data(Datum.Maybe.NULL);
    }

    /** An int that is one of few constants: an ordinal, the result of a comparison. */
    record Cases(List<Case> cases, boolean signOnly) implements Val {
        /** Leaves out the impossible cases. */
        public Cases {
            cases = cases.stream().filter(each -> each.guard() != Literal.FALSE).toList();
        }
    }

    /**
     * How many different values there are.
     *
     * @param count the number
     * @param atMost by k, that there are at most k, said without counting; for the least k only
     * @param hasLemmas whether a proof can use the number
     */
    record Distinct(Term count, List<Term> atMost, boolean hasLemmas) implements Val {
        /** Copies the list. */
        public Distinct {
            atMost = List.copyOf(atMost);
        }

        /** The number; it is absent for a stored collection of values. */
        @Override
        public Term count() {
            if (count == null) {
                throw new Unreadable(
                        "the size of a stored set or map of values can only be compared with a constant up to 3;"
                                + " count in a field of its own, or count processes, as in a Set<Pid>",
                        "size");
            }
            return count;
        }

        /** Whether the logic can state the number. */
        public boolean isCounted() {
            return count != null;
        }

        /** When there are at most k. A small constant needs no counting. */
        Term atMost(Term k) {
            if (count == null) {
                return k instanceof Literal few && few.value() < atMost.size()
                        ? few.value() < 0 ? Literal.FALSE : atMost.get((int) few.value())
                        : count();
            }
            if (hasLemmas && !(k instanceof Literal few && few.value() < atMost.size())) {
                return Terms.le(count, k);
            }
            Term least = Terms.integer(0);
            Term greatest = Terms.integer(atMost.size() - 1L);
            List<Term> all = new ArrayList<>();
            for (int i = 0; i < atMost.size(); i++) {
                all.add(Terms.implies(Terms.eq(k, Terms.integer(i)), atMost.get(i)));
            }
            Term isFew = Terms.and(Terms.le(least, k), Terms.le(k, greatest));
            Term areFewer = Terms.and(Terms.lt(greatest, k), atMost.get(atMost.size() - 1));
            all.add(Terms.or(isFew, areFewer, Terms.le(count, k)));
            return Terms.and(all);
        }
    }

    /** The int has this value where the guard holds; guards exclude each other and one of them holds. */
    record Case(Term guard, long value) {}

    /**
     * An integer that a loop accumulates, before an iteration is over. Sums may wrap around on the way and come back,
     * so it is known up to multiples of 2^32 or 2^64: good for being added to, of no use for anything else.
     *
     * @param type int, long, or the box of one
     */
    record Gathered(Term term, Class<?> type) implements Val {}

    /**
     * A double that stands for a fraction. After roundings it is still that if it is whole, and otherwise between the same
     * integers.
     */
    record Fraction(Term numerator, long denominator, int roundings) implements Val {
        @Override
        public int size() {
            return 2;
        }
    }

    /** A process: of code, the one that executes it; of claims, any. */
    record Process(Term pid, View view) implements Val {}

    /** An object that exists: a round, a specification, a constant. Its final fields are constants. */
    record Live(Object object) implements Val {
        /** By identity, since the author's {@code equals} may ignore fields. */
        @Override
        public boolean equals(Object other) {
            return other instanceof Live it
                    && (object instanceof String ? object.equals(it.object) : object == it.object);
        }

        @Override
        public int hashCode() {
            return object.getClass().getName().hashCode();
        }
    }

    /** The table behind a switch on an enum: by the ordinal of the constant, the case. */
    record SwitchTable(int[] cases) implements Val {}

    /**
     * A lambda or method reference: a method, the values for its first parameters, and what its object can be called
     * as.
     */
    record Lambda(Handle handle, List<Val> captured, Shape shape) implements Val {
        /** Copies the list. */
        public Lambda {
            captured = List.copyOf(captured);
        }
    }

    /**
     * The method that a lambda runs.
     *
     * @param caller the class whose code made the lambda, as which the method is called
     */
    record Handle(int tag, Class<?> caller, Class<?> owner, String name, String descriptor) {}

    /**
     * What the object of a lambda is.
     *
     * @param interfaces those that it implements
     * @param name of the method that runs the lambda
     * @param descriptors of that method; several if the compiler asked for bridges
     * @param instantiated the descriptor to which arguments are cast before they are converted
     */
    record Shape(List<Class<?>> interfaces, String name, List<String> descriptors, String instantiated) {
        /** Copies the lists. */
        public Shape {
            interfaces = List.copyOf(interfaces);
            descriptors = List.copyOf(descriptors);
        }
    }

    /** The outbox. */
    enum Given implements Val {
        OUTBOX
    }

    /** What was received, or the part of it that these senders sent. */
    record Mailbox(Datum.Members senders) implements Val {
        /** All that was received. */
        public static final Mailbox RECEIVED = new Mailbox(new Datum.Members(Var.fresh("q", Sort.PID), Literal.TRUE));

        /** Whether the message of q is in it, if there is one. */
        public Term keeps(Term q) {
            return Rewriting.substitute(senders.body(), senders.element(), q);
        }
    }

    /** A global state in a claim. */
    record Global(View view) implements Val {}

    /** A list whose length need not be known. One that shows another list or an array has the sharers of that. */
    record Sequence(List<ElementComprehension> runs, Set<Object> sharers) implements Val {
        /** Copies the list. */
        public Sequence {
            runs = List.copyOf(runs);
        }

        public Sequence(List<ElementComprehension> runs) {
            this(runs, Set.of());
        }

        public Sequence sharedWith(Set<Object> more) {
            return new Sequence(
                    runs, Stream.concat(sharers.stream(), more.stream()).collect(Collectors.toSet()));
        }
    }

    /** An iterator, a stream or a view, whose content only the reader of iterations understands. */
    record Opaque(Class<?> type, Object content) implements Val {}

    /** The array of a call with variable arguments, which is only printed. Its elements are set in order. */
    record PrintArguments(int length, List<Val> elements) implements Val {}

    /** An order, as of {@code Comparator.comparing(key)}. */
    record Order(ComparatorKey ordering) implements Val {}

    /** An object between {@code new} and the end of its constructor. */
    record Allocated(int number, Class<?> type) implements Val {}

    /** A mutable object. The heap holds its content under this key, or a reference to where that is. */
    record Cell(int number, Class<?> type, Path made) implements Val {}

    /** The collection that another one holds at a key. */
    record Entry(Val owner, Datum key) implements Val {}

    /**
     * What is seen of a collection until a change spoils the token.
     *
     * @param start of a sublist, the index at which it starts
     */
    record Slice(Val list, Val token, Val part, Val start) implements Val {}

    /** One of two collections that cannot be joined without the heap. */
    record Either(Term condition, Val then, Val otherwise) implements Val {
        @Override
        public Term isSet() {
            return Terms.ite(condition, then.isSet(), otherwise.isSet());
        }

        @Override
        public Val target() {
            return map(Val::target);
        }

        public Val map(UnaryOperator<Val> change) {
            return Conditionals.join(condition, change.apply(then), change.apply(otherwise));
        }
    }

    /** Whether the heap is needed to read it. */
    default boolean isReference() {
        return this instanceof Cell || this instanceof Entry || this instanceof Slice || this instanceof Either;
    }

    /** What follows an error; nothing more is said about it. */
    record Poison(int size) implements Val {
        /** Of one stack word. */
        public static final Poison WORD = new Poison(1);
    }

    /** Two values that cannot be joined met in this slot; an error only if it is used. */
    record Clash(String message, Optional<Object> identity) implements Val {
        public Clash(String message) {
            this(message, Optional.empty());
        }
    }

    /** The content of a cell on a path that has not made it. */
    enum Absent implements Val {
        ABSENT
    }

    /** A slot that was not set on every path. */
    enum Unset implements Val {
        UNSET
    }

    static Val of(Term term, Class<?> type) {
        return new Data(new Datum.Atom(term, type));
    }

    static Val integer(Term term) {
        return of(term, int.class);
    }

    static Val integer(long value) {
        return of(Literal.of(value), int.class);
    }

    /** An int or a truth value, by the sort of the term. */
    static Val primitive(Term term) {
        return term.sort() == Sort.BOOL ? bool(term) : integer(term);
    }

    static Val bool(Term term) {
        return of(term, boolean.class);
    }

    /** Null unless it is made of terms. */
    default Datum datum() {
        return null;
    }

    /** Refuses the keys, values or entries of a map where data is needed. */
    default void requireNoView() {
        if (this instanceof Opaque view && Collection.class.isAssignableFrom(view.type())) {
            throw new Unreadable(
                    "a view of a map is used as a value; use a copy, from Set.copyOf or List.copyOf",
                    "keySet",
                    "values",
                    "entrySet");
        }
    }

    /** Refuses the use of a {@link Clash}. */
    default void requireUsable(String... tokens) {
        if (this instanceof Clash clash) {
            throw new Unreadable(clash.message(), tokens);
        }
    }

    /** When a reference is not null. */
    default Term isSet() {
        return this instanceof Data data ? Datum.isSet(data.datum()) : Literal.TRUE;
    }

    /** The value without the possibility that it is null. */
    default Val target() {
        return this instanceof Data data ? new Data(Datum.target(data.datum())) : this;
    }

    /** The number of stack words. */
    default int size() {
        if (this instanceof Gathered gathered) {
            return gathered.type() == long.class ? 2 : 1;
        }
        boolean isLong = this instanceof Data data
                && data.datum() instanceof Datum.Atom atom
                && (atom.type() == long.class || atom.type() == double.class);
        return isLong ? 2 : 1;
    }

    /** When the int is one for which the test holds; the shorter of the two ways to say so. */
    static Term when(Cases cases, LongPredicate test) {
        List<Term> yes = cases.cases().stream()
                .filter(each -> test.test(each.value()))
                .map(Case::guard)
                .toList();
        List<Term> no = cases.cases().stream()
                .filter(each -> !test.test(each.value()))
                .map(Case::guard)
                .toList();
        return no.size() < yes.size() ? Terms.not(Terms.or(no)) : Terms.or(yes);
    }
}
