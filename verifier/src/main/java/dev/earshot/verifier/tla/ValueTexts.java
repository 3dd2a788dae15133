package dev.earshot.verifier.tla;

import static dev.earshot.verifier.tla.Blocks.cat;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.Layout;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes Java values. A record is a record, with a field {@code class} if it is one case of a sealed type. A set is a set;
 * a map, a list and an array are functions. An option or a reference is its content, or None or Null.
 */
final class ValueTexts {
    private final Expressions in;

    ValueTexts(Expressions in) {
        this.in = in;
    }

    String of(Datum value) {
        if (value instanceof Datum.Atom atom) {
            return in.show(atom.term());
        }
        return copy(value).or(() -> distinction(value)).orElseGet(() -> built(value));
    }

    /** A case distinction, if in one of its cases there is no value to build. */
    private Optional<String> distinction(Datum value) {
        for (Term test : Formulas.firstTests(value).toList()) {
            Datum yes = Formulas.given(value, test);
            Datum no = Formulas.given(value, Terms.not(test));
            if (!yes.equals(value)
                    && !no.equals(value)
                    && (whole(yes).isPresent() || whole(no).isPresent())) {
                return Optional.of(Blocks.branch(in.show(test), of(yes), of(no)));
            }
        }
        return Optional.empty();
    }

    private String built(Datum value) {
        if (value instanceof Datum.Maybe maybe) {
            return maybe(maybe);
        }
        if (value instanceof Datum.Product product) {
            return product.components().isEmpty() ? className(product.type()) : Blocks.list("[", fields(product), "]");
        }
        if (value instanceof Datum.Choice choice) {
            return cases(choice.cases().stream()
                    .filter(it -> !it.guard().equals(Literal.FALSE))
                    .toList());
        }
        if (value instanceof Datum.Members members) {
            return in.sets.those(members.element(), members.body());
        }
        if (value instanceof Datum.Table table) {
            return function(table.key(), "Proc", table.content());
        }
        return value instanceof Datum.Keyed keyed ? keyed(keyed) : "Null";
    }

    private String maybe(Datum.Maybe maybe) {
        String absent = Spellings.absent(maybe.optional());
        if (maybe.present() instanceof Literal) {
            return maybe.present().equals(Literal.TRUE) ? of(maybe.content()) : absent;
        }
        return Blocks.branch(in.show(maybe.present()), of(Formulas.given(maybe.content(), maybe.present())), absent);
    }

    static String className(Class<?> type) {
        return Names.quoted(type.getSimpleName());
    }

    private List<String> fields(Datum.Product product) {
        return IntStream.range(0, product.components().size())
                .mapToObj(i -> cat(
                        Names.component(product.type(), i) + " |-> ",
                        of(product.components().get(i))))
                .toList();
    }

    private String cases(List<Datum.Case> cases) {
        if (cases.isEmpty()) {
            return "Null";
        }
        Datum.Case first = cases.get(0);
        Datum content = Formulas.given(first.content(), first.guard());
        List<String> fields = new ArrayList<>(List.of("class |-> " + className(first.type())));
        fields.addAll(
                content instanceof Datum.Product product ? fields(product) : List.of(cat("value |-> ", of(content))));
        String text = Blocks.list("[", fields, "]");
        return cases.size() == 1
                ? text
                : Blocks.branch(in.show(first.guard()), text, cases(cases.subList(1, cases.size())));
    }

    private String keyed(Datum.Keyed keyed) {
        boolean isSet = keyed.origin().family() == Set.class;
        if (keyed.has().equals(Literal.FALSE) || keyed.extent().equals(Terms.integer(0))) {
            return isSet ? "{}" : "<<>>";
        }
        List<Var> variables = keyed.variables();
        if (!(keyed.key() instanceof Datum.Atom)) {
            String entries = in.locals.scope(variables, () -> entries(keyed, variables));
            return isSet ? entries : cat("MapOf(", entries, ")");
        }
        String keys = in.sets.those(variables.get(0), keyed.has());
        return isSet ? keys : function(variables.get(0), keys, keyed.value());
    }

    /** The keys with several parts, or the pairs of such a key and its value, for all values of these variables. */
    private String entries(Datum.Keyed keyed, List<Var> open) {
        Var variable = open.get(0);
        List<Var> later = open.subList(1, open.size());
        String range = in.sets.those(variable, Terms.exists(later, keyed.extent()));
        String choice = cat(": ", in.locals.bind(variable), " \\in ", range);
        if (!later.isEmpty()) {
            return cat("UNION {", Blocks.chain(List.of(entries(keyed, later), choice)), "}");
        }
        String key = of(keyed.key());
        String entry =
                keyed.origin().family() == Set.class ? key : Blocks.list("<<", List.of(key, of(keyed.value())), ">>");
        return cat("{", Blocks.chain(List.of(entry, choice)), "}");
    }

    private String function(Var key, String keys, Datum content) {
        return in.locals.scope(
                List.of(key),
                () -> cat("[", Blocks.hang(cat(in.locals.bind(key), " \\in ", keys, " |->"), of(content)), "]"));
    }

    /** The place of which the value is a copy. */
    private Optional<String> copy(Datum value) {
        return whole(value).map(Supplier::get);
    }

    private Optional<Supplier<String>> whole(Datum value) {
        List<Apply> reads = new ArrayList<>();
        Formulas.terms(value).stream()
                .limit(1)
                .forEach(term -> Rewriting.visit(term, part -> {
                    if (part instanceof Apply read && read.symbol() instanceof Function) {
                        reads.add(read);
                    }
                }));
        for (Apply read : reads.subList(0, Math.min(1, reads.size()))) {
            for (Spellings.Whole whole : in.spellings.beginningWith((Function) read.symbol())) {
                List<Term> at = read.arguments().subList(0, whole.arity());
                if (at.stream().allMatch(in.locals::knows)
                        && isAlike(whole.layout().read(at, whole.tense()).map(Formulas::tidied), value)) {
                    return Optional.of(() -> whole.place().at(in, at));
                }
            }
        }
        return Optional.empty();
    }

    /** Whether the second value is built of the same terms as one that is read of a layout, up to the variables of their keys. */
    static boolean isAlike(Datum a, Datum b) {
        if (a instanceof Datum.Atom x && b instanceof Datum.Atom y) {
            return x.term().equals(y.term());
        }
        if (a instanceof Datum.Maybe x && b instanceof Datum.Maybe y) {
            return x.optional() == y.optional() && x.present().equals(y.present()) && isAlike(x.content(), y.content());
        }
        if (a instanceof Datum.Product x && b instanceof Datum.Product y) {
            return x.type() == y.type() && areAlike(x.components(), y.components());
        }
        if (a instanceof Datum.Choice x && b instanceof Datum.Choice y) {
            return isAlike(x, y);
        }
        if (a instanceof Datum.Members x && b instanceof Datum.Members y) {
            return Rewriting.substitute(x.body(), x.element(), y.element()).equals(y.body());
        }
        if (a instanceof Datum.Table x && b instanceof Datum.Table y) {
            return isAlike(x.at(y.key()), y.content());
        }
        if (a instanceof Datum.Keyed x && b instanceof Datum.Keyed y) {
            return isAlike(x, y);
        }
        return a instanceof Datum.Nothing && b instanceof Datum.Nothing;
    }

    private static boolean isAlike(Datum.Keyed a, Datum.Keyed b) {
        List<Var> own = a.variables();
        List<Var> other = b.variables();
        if (!own.stream()
                .map(Var::sort)
                .toList()
                .equals(other.stream().map(Var::sort).toList())) {
            return false;
        }
        Map<Var, Term> keys = IntStream.range(0, own.size()).boxed().collect(Collectors.toMap(own::get, other::get));
        Datum.Keyed renamed = (Datum.Keyed) a.map(term -> Rewriting.substitute(term, keys));
        return renamed.extent().equals(b.extent()) && isAlike(renamed.value(), b.value());
    }

    /** The guards of the first are tests of its class, which those of the second may put in another way. */
    private static boolean isAlike(Datum.Choice read, Datum.Choice other) {
        if (read.cases().size() != other.cases().size()) {
            return false;
        }
        for (int i = 0; i < read.cases().size(); i++) {
            Term guard = read.cases().get(i).guard();
            Term others = Terms.and(read.cases().stream()
                    .map(Datum.Case::guard)
                    .filter(it -> !it.equals(guard))
                    .map(Terms::not)
                    .toList());
            Datum.Choice then = (Datum.Choice) Formulas.given(other, Terms.and(guard, others));
            List<Term> guards = then.cases().stream().map(Datum.Case::guard).toList();
            boolean isSelected = guards.get(i).equals(Literal.TRUE)
                    && Collections.frequency(guards, Literal.FALSE) == guards.size() - 1;
            Datum.Case own = read.cases().get(i);
            if (!isSelected
                    || own.type() != then.cases().get(i).type()
                    || !isAlike(own.content(), then.cases().get(i).content())) {
                return false;
            }
        }
        return true;
    }

    private static boolean areAlike(List<Datum> a, List<Datum> b) {
        return a.size() == b.size() && IntStream.range(0, a.size()).allMatch(i -> isAlike(a.get(i), b.get(i)));
    }

    /**
     * The set of the values of an input or a message.
     *
     * @param integers the set for a whole number of this class
     */
    static String all(Layout layout, java.util.function.Function<Class<?>, String> integers) {
        if (layout instanceof Layout.Plain plain) {
            return FiniteSets.all(plain.function().result()).orElseGet(() -> integers.apply(plain.type()));
        }
        if (layout instanceof Layout.Maybe maybe) {
            return cat("(", all(maybe.content(), integers), " \\cup {" + Spellings.absent(maybe.optional()) + "})");
        }
        if (layout instanceof Layout.Product product) {
            return product.components().isEmpty()
                    ? "{" + className(product.type()) + "}"
                    : Blocks.list("[", types(product, integers), "]");
        }
        if (layout instanceof Layout.Choice choice) {
            List<String> cases = new ArrayList<>();
            for (Layout.Case each : choice.cases()) {
                List<String> fields = new ArrayList<>(List.of("class : {" + className(each.type()) + "}"));
                fields.addAll(
                        each.layout() instanceof Layout.Product product
                                ? types(product, integers)
                                : List.of(cat("value : ", all(each.layout(), integers))));
                cases.add(cat(cases.isEmpty() ? "" : "\\cup ", Blocks.list("[", fields, "]")));
            }
            return cat("(", Blocks.chain(cases), ")");
        }
        if (!(layout instanceof Layout.Keyed keyed)) {
            return layout instanceof Layout.Table table
                    ? cat("[Proc -> ", all(table.content(), integers), "]")
                    : "(SUBSET Proc)";
        }
        String keys = cat("(SUBSET ", all(keyed.key(), integers), ")");
        String domains = keyed.origin().isIndexed() ? "Indices(Numbers)" : keys;
        return keyed.content()
                .map(it -> Blocks.call("Functions", List.of(domains, all(it, integers))))
                .orElse(keys);
    }

    private static List<String> types(Layout.Product product, java.util.function.Function<Class<?>, String> integers) {
        return IntStream.range(0, product.components().size())
                .mapToObj(i -> cat(
                        Names.component(product.type(), i) + " : ",
                        all(product.components().get(i), integers)))
                .toList();
    }
}
