package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * How the values of a field are kept in functions of the process: {@code x}; {@code x.set} and {@code x} for a
 * reference that may be null; {@code x.present} and {@code x.value} for an option; {@code x.left} for a component of a
 * record; {@code x.kind} for one of several classes.
 */
public sealed interface Layout {
    /** One function, and the class of the field. */
    record Plain(Function function, Class<?> type) implements Layout {
        /** The class of what code sees: Java reads small integers as an int. */
        private Class<?> seen() {
            return type == short.class || type == byte.class ? int.class : type;
        }
    }

    /** A flag, and the content that means something where the flag holds. */
    record Maybe(Function present, Layout content, boolean optional) implements Layout {}

    /** The components of a record. */
    record Product(Class<?> type, List<Layout> components) implements Layout {
        /** Copies the list. */
        public Product {
            components = List.copyOf(components);
        }
    }

    /** Which of the classes it is, and a layout for each of them. The constants of the kind are the cases in order. */
    record Choice(Function kind, List<Case> cases) implements Layout {
        /** Copies the list. */
        public Choice {
            cases = List.copyOf(cases);
        }

        /** The kind that says that it is the class. */
        Term constant(Class<?> type) {
            return Terms.constant((Sort.Enumeration) kind.result(), type.getSimpleName());
        }
    }

    /** One class of a choice. */
    record Case(Class<?> type, Layout layout) {}

    /** A set of processes as a predicate of two processes: whose set, and who is in it. */
    record Members(Function function) implements Layout {}

    /** A map from processes to values: the functions of the content take the key as one more process. */
    record Table(Layout content) implements Layout {}

    /**
     * A set, map, list or array. The functions of the content take the terms of the key as further arguments.
     *
     * @param key the shape of a key or index; its functions are not part of the state
     * @param extent whether there is an entry at a key; of a list or array, the length
     * @param length of an array that always has the same length, that length as a term over n
     */
    record Keyed(Class<?> type, Layout key, Function extent, Optional<Layout> content, Optional<Term> length)
            implements Layout {
        /** Ends the name of each function that is a length. */
        public static final String LENGTH = ".#";

        /** What the declared type says of the object. A Set or Map whose keys have an order may be a sorted one. */
        public Datum.Origin origin() {
            boolean maySort = (type == Set.class || type == Map.class)
                    && key instanceof Plain plain
                    && Sort.isOrdered(plain.function().result());
            return new Datum.Origin(type, maySort || Datum.Origin.of(type).mayCompare(), Set.of(Datum.Origin.FOREIGN));
        }

        @Override
        public List<Function> functions() {
            List<Function> functions = new ArrayList<>(length.isPresent() ? List.of() : List.of(extent));
            content.ifPresent(it -> functions.addAll(it.functions()));
            return functions;
        }

        @Override
        public Datum.Keyed read(List<Term> at, Tense moment) {
            List<Term> entry = new ArrayList<>(at);
            Datum pattern = key.read(List.of(), Tense.NOW).map(term -> {
                entry.add(Var.fresh("k", term.sort()));
                return entry.get(entry.size() - 1);
            });
            Term known = Terms.apply(moment.of(extent), origin().isIndexed() ? at : entry);
            Term zero = Terms.integer(0);
            return new Datum.Keyed(
                    origin(),
                    pattern,
                    origin().isIndexed() ? length.orElse(Terms.ite(Terms.le(zero, known), known, zero)) : known,
                    content.map(it -> it.read(entry, moment)).orElseGet(Datum.Nothing::new));
        }
    }

    /** What becomes of one function. */
    record Update(Function function, List<Var> arguments, Term value) {
        /** Copies the list. */
        public Update {
            arguments = List.copyOf(arguments);
        }

        /** The function at the arguments, before the update. */
        public Term before() {
            return Terms.apply(function, List.<Term>copyOf(arguments));
        }

        /** Whether it says that the function stays as it is. */
        public boolean keeps() {
            return value.equals(before());
        }

        /** The value for these arguments in a structure. */
        public Value valueIn(Structure structure, List<Value> given) {
            Map<Var, Value> variables = new HashMap<>();
            for (int i = 0; i < given.size(); i++) {
                variables.put(arguments.get(i), given.get(i));
            }
            return Evaluator.evaluate(value, structure, variables);
        }

        /** The value for these arguments. */
        public Term at(List<Term> given) {
            Map<Var, Term> values = new HashMap<>();
            for (int i = 0; i < given.size(); i++) {
                values.put(arguments.get(i), given.get(i));
            }
            return Rewriting.substitute(value, values);
        }
    }

    /** The functions, in order. */
    default List<Function> functions() {
        List<Function> functions = new ArrayList<>();
        if (this instanceof Plain plain) {
            functions.add(plain.function());
        } else if (this instanceof Maybe maybe) {
            functions.add(maybe.present());
            functions.addAll(maybe.content().functions());
        } else if (this instanceof Product product) {
            product.components().forEach(component -> functions.addAll(component.functions()));
        } else if (this instanceof Choice choice) {
            functions.add(choice.kind());
            choice.cases().forEach(each -> functions.addAll(each.layout().functions()));
        } else if (this instanceof Table table) {
            functions.addAll(table.content().functions());
        } else {
            functions.add(((Members) this).function());
        }
        return functions;
    }

    /** The value that the process has at the moment. */
    default Datum read(Term process, Tense moment) {
        return read(List.of(process), moment);
    }

    /**
     * The value that there is at the moment for the arguments, which are one process unless the layout was made for
     * more.
     */
    default Datum read(List<Term> at, Tense moment) {
        if (this instanceof Plain plain) {
            return new Datum.Atom(Terms.apply(moment.of(plain.function()), at), plain.seen());
        }
        if (this instanceof Maybe maybe) {
            Term present = Terms.apply(moment.of(maybe.present()), at);
            return new Datum.Maybe(present, maybe.content().read(at, moment), maybe.optional());
        }
        if (this instanceof Product product) {
            return new Datum.Product(
                    product.type(),
                    product.components().stream()
                            .map(component -> component.read(at, moment))
                            .toList());
        }
        if (this instanceof Choice choice) {
            Term kind = Terms.apply(moment.of(choice.kind()), at);
            return new Datum.Choice(choice.cases().stream()
                    .map(each -> new Datum.Case(
                            each.type(),
                            Terms.eq(kind, choice.constant(each.type())),
                            each.layout().read(at, moment)))
                    .toList());
        }
        Var element = Var.fresh("e", Sort.PID);
        List<Term> member = new ArrayList<>(at);
        member.add(element);
        if (this instanceof Table table) {
            return new Datum.Table(element, table.content().read(member, moment));
        }
        return new Datum.Members(element, Terms.apply(moment.of(((Members) this).function()), member));
    }

    /**
     * The update of each function when the field is given the value. A function about which the value says nothing
     * keeps what it had at the moment {@link Tense#NOW}.
     *
     * @throws IllegalArgumentException if the value is of another kind
     */
    default List<Update> write(Var process, Datum value) {
        return write(List.of(process), value);
    }

    /** The same for the arguments that the functions take. */
    default List<Update> write(List<Var> at, Datum value) {
        List<Update> updates = new ArrayList<>();
        Writing.write(this, at, value, updates);
        return updates;
    }
}
