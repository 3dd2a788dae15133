package dev.earshot.verifier.bytecode.values;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.bytecode.folds.SubtermRewriting;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Lookups and updates of {@link Datum.Keyed} values. A key is compared by its terms, where a part that it lacks, such as
 * the content of an empty option, has a fixed value.
 */
@NullMarked
public final class SymbolicCollections {
    public static final Datum NOTHING = new Datum.Nothing();
    private static final Var EITHER = Var.fresh("either", Sort.BOOL);

    /** Whether a key is there, and its value if so. */
    public record KeyLookup(Term has, Datum value) {}

    private SymbolicCollections() {}

    /** An empty collection of the class. */
    public static Datum.Keyed empty(Class<?> type) {
        Datum.Origin origin = Datum.Origin.of(type);
        return origin.isIndexed()
                ? new Datum.Keyed(origin, index(Var.fresh("i", Sort.INT)), Terms.integer(0), NOTHING)
                : new Datum.Keyed(origin, NOTHING, Literal.FALSE, NOTHING);
    }

    public static Datum index(Term index) {
        return new Datum.Atom(index, Integer.class);
    }

    /** Refuses a key that a sorted set or map cannot compare, or not in a way that is read. */
    public static void requireSortable(Datum key, String token) {
        if (key instanceof Datum.Atom atom ? !Sort.isOrdered(atom.term().sort()) : !(key instanceof Datum.Nothing)) {
            throw new Unreadable(
                    "a sorted set or map of " + Describe.kind(key)
                            + (key instanceof Datum.Atom
                                    ? ", which is not Comparable; use a HashSet or HashMap, a PidSet, or index() as the key"
                                    : "; use a HashSet or HashMap, and Collections.min"),
                    token);
        }
    }

    /** The element of a list or array. */
    public static Datum at(Datum.Keyed list, Term index) {
        return find(list, index(index)).value();
    }

    public static KeyLookup find(Datum.Keyed in, Datum key) {
        both(in.key(), key);
        return find(in, parts(key, true));
    }

    private static KeyLookup find(Datum.Keyed in, Map<String, Term> key) {
        Map<Var, Term> values = new HashMap<>();
        Map<String, Term> own = parts(in.key(), false);
        own.forEach((path, term) -> {
            if (term instanceof Var variable) {
                values.put(variable, key.getOrDefault(path, absent(term.sort())));
            }
        });
        UnaryOperator<Term> at = term -> SubtermRewriting.withPositions(Rewriting.substitute(term, values));
        own.replaceAll((path, term) -> at.apply(term));
        return new KeyLookup(
                Terms.and(equal(own, key), at.apply(in.has())), in.value().map(at));
    }

    /** Rewrites the collection over other key variables, which can stand for each of its keys. */
    public static Datum.Keyed over(Datum.Keyed keyed, Datum pattern) {
        KeyLookup found = find(keyed, parts(pattern, false));
        return new Datum.Keyed(
                keyed.origin(), pattern, keyed.origin().isIndexed() ? keyed.extent() : found.has, found.value);
    }

    /** New variables that can stand for either key. */
    public static Datum pattern(Datum one, Datum other) {
        return both(one, other).map(term -> Var.fresh("k", term.sort()));
    }

    private static Datum.Keyed covering(Datum.Keyed keyed, Datum key) {
        Datum wider = pattern(keyed.key(), key);
        return parts(wider, false).keySet().equals(parts(keyed.key(), false).keySet()) ? keyed : over(keyed, wider);
    }

    private static Datum both(Datum one, Datum other) {
        return either(EITHER, one, other);
    }

    public static Datum either(Term condition, Datum one, Datum other) {
        Datum joined = Conditionals.join(condition, one, other);
        if (joined == null) {
            throw new Unreadable("a collection is given both " + Describe.kind(one) + " and " + Describe.kind(other)
                    + "; use one type");
        }
        return joined;
    }

    /** With the value at the key. A list or array keeps its length. */
    public static Datum.Keyed put(Datum.Keyed keyed, Datum key, Datum value) {
        Datum.Keyed wide = covering(keyed, key);
        if (wide.origin().isSorted()) {
            requireSortable(wide.key(), "add");
        }
        Term isKey = equal(parts(wide.key(), false), parts(key, true));
        return wide.with(
                wide.origin().isIndexed() ? wide.extent() : Terms.or(wide.extent(), isKey),
                either(isKey, value, wide.value()));
    }

    /** With the element, at the end if it is a list. */
    public static Datum.Keyed add(Datum.Keyed keyed, Datum element) {
        return keyed.origin().isIndexed()
                ? keyed.with(
                        Terms.add(keyed.extent(), Terms.integer(1)),
                        put(keyed, index(keyed.extent()), element).value())
                : put(keyed, element, NOTHING);
    }

    public static Datum.Keyed remove(Datum.Keyed keyed, Datum key) {
        return keyed.with(
                Terms.and(keyed.extent(), Terms.not(equal(parts(keyed.key(), false), parts(key, true)))),
                keyed.value());
    }

    public static Term same(Datum key, Datum other) {
        return equal(parts(key, true), parts(other, true));
    }

    /** Terms that are equal exactly for equal values of one shape. */
    public static List<Term> identity(Datum value) {
        return parts(value, true).values().stream()
                .filter(term -> !(term instanceof Literal))
                .distinct()
                .toList();
    }

    /** Over the variables of a, if they suffice; null if the two are of different kinds. */
    static @Nullable Datum join(Term condition, Datum.Keyed a, Datum.Keyed b) {
        if (a.origin().family() != b.origin().family()
                || a.origin().or(b.origin()).type() == Object.class
                || Conditionals.join(condition, a.key(), b.key()) == null) {
            return null;
        }
        Datum.Keyed left = covering(a, b.key());
        Datum.Keyed right = over(b, left.key());
        Datum value = Conditionals.join(condition, left.value(), right.value());
        return value == null
                ? null
                : new Datum.Keyed(
                        a.origin().or(b.origin()),
                        left.key(),
                        Terms.ite(condition, left.extent(), right.extent()),
                        value);
    }

    private static Term equal(Map<String, Term> a, Map<String, Term> b) {
        Map<String, Term> all = new LinkedHashMap<>(a);
        all.putAll(b);
        all.replaceAll((path, term) ->
                Terms.eq(a.getOrDefault(path, absent(term.sort())), b.getOrDefault(path, absent(term.sort()))));
        return Terms.and(List.copyOf(all.values()));
    }

    private static Term absent(Sort sort) {
        return sort == Sort.INT ? Terms.integer(0) : SubtermRewriting.arbitrary(sort);
    }

    /** The terms by their paths. With {@code masks}, those of absent parts are replaced; a pattern needs its variables as they are. */
    private static Map<String, Term> parts(Datum datum, boolean masks) {
        Map<String, Term> parts = new LinkedHashMap<>();
        collect(datum, "", Literal.TRUE, masks, parts);
        return parts;
    }

    private static void collect(Datum datum, String path, Term guard, boolean masks, Map<String, Term> parts) {
        if (datum instanceof Datum.Atom atom) {
            String own = path + "/" + Convert.box(atom.type()).getName();
            parts.put(own + "?", guard);
            parts.put(
                    own,
                    masks ? Terms.ite(guard, atom.term(), absent(atom.term().sort())) : atom.term());
        } else if (datum instanceof Datum.Product product && product.type() != Map.Entry.class) {
            String own = path + "/" + product.type().getName();
            parts.put(own + "?", guard);
            for (int i = 0; i < product.components().size(); i++) {
                collect(product.components().get(i), own + "/" + i, guard, masks, parts);
            }
        } else if (datum instanceof Datum.Maybe maybe) {
            Term present = masks ? Terms.and(guard, maybe.present()) : maybe.present();
            parts.put(path + "/?", present);
            collect(maybe.content(), path + "/", present, masks, parts);
        } else if (datum instanceof Datum.Choice choice) {
            choice.cases()
                    .forEach(each -> collect(
                            each.content(), path, masks ? Terms.and(guard, each.guard()) : each.guard(), masks, parts));
        } else if (!(datum instanceof Datum.Nothing)) {
            throw new Unreadable("a set, a key or distinct() holds " + Describe.kind(datum)
                    + "; compare such values with equals, as in in.countOf(m)");
        }
    }
}
