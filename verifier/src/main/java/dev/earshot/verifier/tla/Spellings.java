package dev.earshot.verifier.tla;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How the functions of the logic are written. A field is one TLA+ value, so its functions are paths into that value:
 * {@code decision.present(p)} is {@code state[p].decision # None}.
 */
final class Spellings {
    /** The text for some arguments. It ignores those that it does not take. */
    interface Place {
        String at(Expressions in, List<Term> arguments);
    }

    /** What the function says of the value at its place. */
    enum Form {
        VALUE,
        IS_PRESENT,
        IS_SET,
        /** It has the arguments after the first {@code arity} as an element. */
        CONTAINS
    }

    /** @param key how the last arguments make up an element; absent if there is just one */
    record Spelling(Form form, Place place, int arity, Optional<Layout> key) {}

    /** A value with parts, which can be copied as a whole. */
    record Whole(Layout layout, Tense tense, int arity, Place place) {}

    private final Map<Function, Spelling> spellings;
    private final Map<Function, List<Whole>> wholes;

    Spellings() {
        this.spellings = new HashMap<>();
        this.wholes = new HashMap<>();
    }

    /** A copy, to which a definition adds what only it can speak of. */
    Spellings(Spellings shared) {
        this.spellings = new HashMap<>(shared.spellings);
        this.wholes = new HashMap<>(shared.wholes);
    }

    static String absent(boolean optional) {
        return optional ? "None" : "Null";
    }

    boolean has(Function function) {
        return spellings.containsKey(function);
    }

    Spelling of(Function function) {
        Spelling spelling = spellings.get(function);
        if (spelling == null) {
            throw new Unexportable(
                    function.role() == Role.UNSPECIFIED
                            ? "a number may have overflowed, and the logic leaves its value open"
                            : "it speaks of " + function.name() + ", which the module does not have there");
        }
        return spelling;
    }

    /** The spelling of the formula, if it says that a set has an element. */
    Optional<Spelling> ofMembership(Term formula) {
        return formula instanceof Apply apply && apply.symbol() instanceof Function function
                ? Optional.ofNullable(spellings.get(function)).filter(it -> it.form() == Form.CONTAINS)
                : Optional.empty();
    }

    /** The values whose first function this is, the outermost first. */
    List<Whole> beginningWith(Function function) {
        return wholes.getOrDefault(function, List.of());
    }

    void value(Function function, Place place) {
        spellings.put(function, new Spelling(Form.VALUE, place, 0, Optional.empty()));
    }

    /** A function whose last argument is an element of the set at the place. */
    void set(Function function, Place place) {
        spellings.put(
                function,
                new Spelling(Form.CONTAINS, place, function.parameters().size() - 1, Optional.empty()));
    }

    /** Spells all functions of a value whose place takes this many arguments. */
    void layout(Layout layout, Tense tense, int arity, Place place) {
        if (!(layout instanceof Layout.Plain) && !layout.functions().isEmpty()) {
            Function first = tense.of(layout.functions().get(0));
            Whole whole = new Whole(layout, tense, arity, place);
            wholes.put(
                    first,
                    Stream.concat(
                                    beginningWith(first).stream()
                                            .filter(it -> !it.layout().equals(layout)),
                                    Stream.of(whole))
                            .toList());
        }
        parts(layout, tense, arity, place);
    }

    private void parts(Layout layout, Tense tense, int arity, Place place) {
        if (layout instanceof Layout.Plain plain) {
            value(tense.of(plain.function()), place);
        } else if (layout instanceof Layout.Maybe maybe) {
            requireFlat(maybe);
            Form form = maybe.optional() ? Form.IS_PRESENT : Form.IS_SET;
            spellings.put(tense.of(maybe.present()), new Spelling(form, place, arity, Optional.empty()));
            layout(maybe.content(), tense, arity, place);
        } else if (layout instanceof Layout.Product product) {
            for (int i = 0; i < product.components().size(); i++) {
                layout(product.components().get(i), tense, arity, field(place, Names.component(product.type(), i)));
            }
        } else if (layout instanceof Layout.Choice choice) {
            value(tense.of(choice.kind()), field(place, "class"));
            // a case has its class as a further field, so it is no copy of a plain record
            choice.cases()
                    .forEach(it -> parts(
                            it.layout(),
                            tense,
                            arity,
                            it.layout() instanceof Layout.Product ? place : field(place, "value")));
        } else if (layout instanceof Layout.Members members) {
            set(tense.of(members.function()), place);
        } else if (layout instanceof Layout.Table table) {
            layout(table.content(), tense, arity + 1, entry(place, arity, Optional.empty()));
        } else {
            keyed((Layout.Keyed) layout, tense, arity, place);
        }
    }

    private static void requireFlat(Layout.Maybe maybe) {
        if (maybe.content() instanceof Layout.Maybe inner && inner.optional() == maybe.optional()) {
            throw new Unexportable("an Optional holds an Optional; put a record around the inner one");
        }
    }

    private void keyed(Layout.Keyed keyed, Tense tense, int arity, Place place) {
        Function extent = tense.of(keyed.extent());
        Optional<Layout> key = Optional.of(keyed.key());
        if (keyed.origin().isIndexed()) {
            value(extent, (in, at) -> Blocks.cat("Size(", place.at(in, at), ")"));
        } else {
            Place keys = keyed.content().isEmpty() ? place : (in, at) -> Blocks.cat("DOMAIN ", place.at(in, at));
            spellings.put(extent, new Spelling(Form.CONTAINS, keys, arity, key));
        }
        int longer = arity + keyed.key().functions().size();
        keyed.content().ifPresent(it -> layout(it, tense, longer, entry(place, arity, key)));
    }

    static Place field(Place record, String name) {
        return (in, at) -> record.at(in, at) + "." + name;
    }

    private static Place entry(Place map, int arity, Optional<Layout> key) {
        return (in, at) -> Blocks.cat(map.at(in, at), "[", in.key(key, at.subList(arity, at.size())), "]");
    }
}
