package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.UnaryOperator;

/**
 * A Java value made of terms: records, options and nullable references are taken apart, so that the terms themselves
 * are only of truth values, integers, processes, values and enumeration constants.
 */
public sealed interface Datum {
    /**
     * A value that is one term.
     *
     * @param type the Java class, primitive or not; {@code Comparable} for the algorithm's value type
     */
    record Atom(Term term, Class<?> type) implements Datum {}

    /** A record of a class, with a value for each component in order. */
    record Product(Class<?> type, List<Datum> components) implements Datum {
        /** Copies the list. */
        public Product {
            components = List.copyOf(components);
        }
    }

    /**
     * Something or nothing.
     *
     * @param present when there is something; the content means nothing otherwise
     * @param optional whether it is an {@code Optional}; else it is a reference, which may be null
     */
    record Maybe(Term present, Datum content, boolean optional) implements Datum {
        /** The null reference. */
        public static final Datum NULL = new Maybe(Literal.FALSE, new Nothing(), false);
    }

    /** One of several kinds of value; the guards exclude each other and one of them holds. */
    record Choice(List<Case> cases) implements Datum {
        /** Copies the list. */
        public Choice {
            cases = List.copyOf(cases);
        }
    }

    /** One kind of value of a choice: a product or an atom of the class. */
    record Case(Class<?> type, Term guard, Datum content) {}

    /** A set of processes: those of which the body holds. */
    record Members(Var element, Term body) implements Datum {}

    /** A map from processes to values: the content, in which the key is free, for each process. */
    record Table(Var key, Datum content) implements Datum {
        /** The value of one process. */
        public Datum at(Term process) {
            return content.map(term -> Rewriting.substitute(term, key, process));
        }
    }

    /**
     * A set, map, list or array.
     *
     * @param key an arbitrary key, element of a set, or index; its terms are variables, which are free in the other two
     * @param extent of a set or map, whether it has that key; of a list or array, the length
     * @param value what is at that key; nothing in a set
     */
    record Keyed(Origin origin, Datum key, Term extent, Datum value) implements Datum {
        /** The variables of the key. */
        public List<Var> variables() {
            List<Var> variables = new ArrayList<>();
            key.map(term -> {
                variables.add((Var) term);
                return term;
            });
            return variables;
        }

        /** Whether there is an entry at the key. */
        public Term has() {
            return origin.isIndexed() && key instanceof Atom index
                    ? Terms.and(Terms.le(Terms.integer(0), index.term()), Terms.lt(index.term(), extent))
                    : extent;
        }

        /** The same with other entries. */
        public Keyed with(Term otherExtent, Datum otherValue) {
            return new Keyed(origin, key, otherExtent, otherValue);
        }

        /** The same entries in another object. */
        public Keyed from(Origin other) {
            return new Keyed(other, key, extent, value);
        }
    }

    /**
     * What is known of the object behind a collection.
     *
     * @param type its class or a supertype
     * @param mayCompare whether it may tell keys apart by {@code compareTo}, or reject those of another class
     * @param sharers who else may hold it; it can be changed only if nobody does
     */
    record Origin(Class<?> type, boolean mayCompare, Set<Object> sharers) {
        /** Shares what is immutable, or of unknown origin. */
        public static final Object FOREIGN = "foreign";

        /** Of a new mutable object. */
        public static Origin of(Class<?> type) {
            return new Origin(
                    type, SortedSet.class.isAssignableFrom(type) || SortedMap.class.isAssignableFrom(type), Set.of());
        }

        /** {@code Set}, {@code Map}, {@code List}, or else the type. */
        public Class<?> family() {
            return Set.class.isAssignableFrom(type)
                    ? Set.class
                    : Map.class.isAssignableFrom(type)
                            ? Map.class
                            : List.class.isAssignableFrom(type) || isQueue() ? List.class : type;
        }

        /** Whether it is read as a list, but need not be one. */
        public boolean isQueue() {
            return type == Queue.class || type == Deque.class || type == ArrayDeque.class;
        }

        /** Whether it is a list or an array. */
        public boolean isIndexed() {
            return type.isArray() || family() == List.class;
        }

        /** Whether it iterates in the natural order of its keys. */
        public boolean isSorted() {
            return of(type).mayCompare || type == EnumMap.class || type == EnumSet.class;
        }

        /** The same with these sharers. */
        public Origin sharedWith(Set<Object> others) {
            return new Origin(type, mayCompare, Set.copyOf(others));
        }

        /** What is known of an object that is one of the two. */
        public Origin or(Origin other) {
            Set<Object> all = new HashSet<>(sharers);
            all.addAll(other.sharers);
            Class<?> common = type.isAssignableFrom(other.type)
                    ? type
                    : other.type.isAssignableFrom(type)
                            ? other.type
                            : isQueue() || other.isQueue()
                                    ? commonQueue(other)
                                    : family() == other.family() ? family() : Object.class;
            // an EnumSet or EnumMap still rejects other keys once its class is forgotten
            return new Origin(
                    common, mayCompare || other.mayCompare || isSorted() != other.isSorted(), Set.copyOf(all));
        }

        private Class<?> commonQueue(Origin other) {
            return Deque.class.isAssignableFrom(type) && Deque.class.isAssignableFrom(other.type)
                    ? Deque.class
                    : Object.class;
        }
    }

    /** No value: what is behind null and in an empty option. */
    record Nothing() implements Datum {}

    /** A reference that is null unless the term holds. */
    static Datum nullable(Term present, Datum content) {
        if (content instanceof Maybe maybe && !maybe.optional()) {
            return nullable(Terms.and(present, maybe.present()), maybe.content());
        }
        if (present == Literal.TRUE) {
            return content;
        }
        return present == Literal.FALSE ? Maybe.NULL : new Maybe(present, content, false);
    }

    /** When the reference is not null. */
    static Term isSet(Datum datum) {
        return datum instanceof Maybe maybe && !maybe.optional() ? maybe.present() : Literal.TRUE;
    }

    /** The value that the reference has where it is not null. */
    static Datum target(Datum datum) {
        return datum instanceof Maybe maybe && !maybe.optional() ? maybe.content() : datum;
    }

    /** The datum with each of its terms replaced. */
    default Datum map(UnaryOperator<Term> change) {
        if (this instanceof Atom atom) {
            return new Atom(change.apply(atom.term()), atom.type());
        }
        if (this instanceof Product product) {
            return new Product(
                    product.type(),
                    product.components().stream().map(part -> part.map(change)).toList());
        }
        if (this instanceof Maybe maybe) {
            Term present = change.apply(maybe.present());
            Datum content = maybe.content().map(change);
            return maybe.optional() ? new Maybe(present, content, true) : nullable(present, content);
        }
        if (this instanceof Choice choice) {
            List<Case> cases = new ArrayList<>();
            for (Case each : choice.cases()) {
                cases.add(new Case(
                        each.type(), change.apply(each.guard()), each.content().map(change)));
            }
            return new Choice(cases);
        }
        if (this instanceof Keyed keyed) {
            return keyed.with(change.apply(keyed.extent()), keyed.value().map(change));
        }
        if (this instanceof Table table) {
            return new Table(table.key(), table.content().map(change));
        }
        return this instanceof Members members ? new Members(members.element(), change.apply(members.body())) : this;
    }
}
