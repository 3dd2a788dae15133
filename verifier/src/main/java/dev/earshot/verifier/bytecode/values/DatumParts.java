package dev.earshot.verifier.bytecode.values;

import dev.earshot.verifier.logic.transition.Datum;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Lists the parts of a symbolic value. */
@NullMarked
public final class DatumParts {
    private DatumParts() {}

    /** The components, cases or content of the datum. Of a collection that is its values, and not its keys. */
    public static List<Datum> parts(Datum datum) {
        if (datum instanceof Datum.Product product) {
            return product.components();
        }
        if (datum instanceof Datum.Choice choice) {
            return choice.cases().stream().map(Datum.Case::content).toList();
        }
        if (datum instanceof Datum.Maybe maybe) {
            return List.of(maybe.content());
        }
        if (datum instanceof Datum.Table table) {
            return List.of(table.content());
        }
        return datum instanceof Datum.Keyed keyed ? List.of(keyed.value()) : List.of();
    }

    /** The datum and its parts at any depth, outermost first. */
    public static Stream<Datum> all(Datum datum) {
        return Stream.concat(Stream.of(datum), parts(datum).stream().flatMap(DatumParts::all));
    }
}
