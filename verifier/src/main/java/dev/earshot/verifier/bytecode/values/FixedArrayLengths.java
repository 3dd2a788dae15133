package dev.earshot.verifier.bytecode.values;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.Layout;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * An array to which {@code init} gives a length that depends on n alone must keep that length, so it needs no invariant.
 * That holds of fields, also those of helper objects, and of the rows of arrays, which must not become null either.
 */
@NullMarked
public final class FixedArrayLengths {

    /** Takes what must hold at the end of a step. */
    public interface Obligations {
        void require(Path path, Term holds, String what);
    }

    private FixedArrayLengths() {}

    /** The layout with the lengths of the initial value. */
    public static Layout fixed(Layout layout, Datum initial) {
        if (layout instanceof Layout.Maybe reference && !reference.optional()) {
            return new Layout.Maybe(reference.present(), fixed(reference.content(), Datum.target(initial)), false);
        }
        if (layout instanceof Layout.Product helper
                && !helper.type().isRecord()
                && initial instanceof Datum.Product given
                && given.type() == helper.type()) {
            List<Layout> fields = new ArrayList<>();
            for (Layout field : helper.components()) {
                fields.add(fixed(field, given.components().get(fields.size())));
            }
            return new Layout.Product(helper.type(), fields);
        }
        if (layout instanceof Layout.Keyed array
                && array.type().isArray()
                && initial instanceof Datum.Keyed given
                && isFixed(given.extent())) {
            Optional<Layout> content = array.content()
                    .map(each -> each instanceof Layout.Maybe row && given.value() instanceof Datum.Keyed
                            ? fixed(row.content(), given.value())
                            : each);
            return new Layout.Keyed(array.type(), array.key(), array.extent(), content, Optional.of(given.extent()));
        }
        return layout;
    }

    /** An array that starts empty is meant to be replaced. */
    private static boolean isFixed(Term length) {
        return !length.equals(Terms.integer(0))
                && length.free().isEmpty()
                && Set.of(Function.N).containsAll(Rewriting.functions(length));
    }

    /** Adds the obligations that the value has the layout's lengths, and returns it without the nulls that they rule out. */
    public static Datum kept(Obligations out, Path path, String field, Layout layout, Datum value) {
        if (layout instanceof Layout.Maybe reference && !reference.optional()) {
            Term isSet = Datum.isSet(value);
            Datum content = kept(out, path.when(isSet), field, reference.content(), Datum.target(value));
            return content.equals(Datum.target(value)) ? value : Datum.nullable(isSet, content);
        }
        if (layout instanceof Layout.Product helper
                && value instanceof Datum.Product given
                && given.type() == helper.type()) {
            List<Datum> fields = new ArrayList<>();
            for (Layout each : helper.components()) {
                fields.add(kept(out, path, field, each, given.components().get(fields.size())));
            }
            return new Datum.Product(given.type(), fields);
        }
        if (!(layout instanceof Layout.Keyed array
                && array.length().isPresent()
                && value instanceof Datum.Keyed given)) {
            return value;
        }
        out.require(path, Terms.eq(array.length().get(), given.extent()), "the array " + field + " keeps its length");
        if (!(array.content().orElseThrow() instanceof Layout.Keyed row)) {
            return value;
        }
        Path each = path.each(given.variables().get(0), given.has(), false);
        out.require(each, Datum.isSet(given.value()), "no row of " + field + " becomes null");
        return given.with(given.extent(), kept(out, each, field, row, Datum.target(given.value())));
    }
}
