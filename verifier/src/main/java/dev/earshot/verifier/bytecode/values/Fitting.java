package dev.earshot.verifier.bytecode.values;

import dev.earshot.verifier.bytecode.classes.Unreadable;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.List;
import java.util.stream.IntStream;

/** Whether a value has the declared type of a field, which an unchecked cast does not check. */
public final class Fitting {
    private Fitting() {}

    public static boolean fits(Layout layout, Datum value) {
        if (value instanceof Datum.Nothing) {
            return true;
        }
        if (layout instanceof Layout.Plain plain) {
            return value instanceof Datum.Atom atom && fits(plain, atom);
        }
        if (layout instanceof Layout.Maybe maybe) {
            boolean isOption = value instanceof Datum.Maybe given && given.optional() == maybe.optional();
            return isOption
                    ? fits(maybe.content(), ((Datum.Maybe) value).content())
                    : !maybe.optional() && fits(maybe.content(), value);
        }
        if (layout instanceof Layout.Product product) {
            if (value instanceof Datum.Product given
                    && given.type() != product.type()
                    && product.type().isAssignableFrom(given.type())) {
                throw new Unreadable("an object of a subclass, " + given.type().getSimpleName() + ", is stored as "
                        + product.type().getSimpleName() + "; use one class, or a sealed interface of records");
            }
            return value instanceof Datum.Product given && given.type() == product.type() && fits(product, given);
        }
        if (layout instanceof Layout.Choice choice) {
            List<Datum.Case> cases = Conditionals.asChoice(value);
            return cases != null && cases.stream().allMatch(each -> fits(choice, each));
        }
        if (layout instanceof Layout.Keyed keyed) {
            if (value instanceof Datum.Keyed given
                    && (given.origin().mayCompare() || given.origin().isSorted())) {
                SymbolicCollections.requireSortable(keyed.key().read(List.of(), Tense.NOW), "new");
            }
            return value instanceof Datum.Keyed given
                    && given.origin().family() == keyed.origin().family()
                    && keyed.type().isAssignableFrom(given.origin().type())
                    && fits(keyed.key(), given.key())
                    && keyed.content()
                            .map(content -> fits(content, given.value()))
                            .orElse(true);
        }
        if (layout instanceof Layout.Table table) {
            return value instanceof Datum.Table given && fits(table.content(), given.content());
        }
        return value instanceof Datum.Members;
    }

    private static boolean fits(Layout.Plain plain, Datum.Atom atom) {
        Sort sort = atom.term().sort();
        boolean hasClass =
                plain.type().isEnum() || (sort == Sort.INT && !plain.type().isPrimitive());
        return sort.equals(plain.function().result()) && (!hasClass || Convert.box(atom.type()) == plain.type());
    }

    private static boolean fits(Layout.Product product, Datum.Product given) {
        return IntStream.range(0, given.components().size())
                .allMatch(i ->
                        fits(product.components().get(i), given.components().get(i)));
    }

    private static boolean fits(Layout.Choice choice, Datum.Case given) {
        return choice.cases().stream()
                .anyMatch(each -> each.type() == given.type() && fits(each.layout(), given.content()));
    }
}
