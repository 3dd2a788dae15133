package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Var;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Makes layouts for values that no field holds, such as messages and arguments. */
@NullMarked
public final class DatumLayouts {
    private DatumLayouts() {}

    /**
     * A layout that can hold the value, in functions of role {@link Role#NAME}.
     *
     * @param name begins the name of each function
     * @param at the sorts of the arguments that each function takes first
     */
    public static Layout of(Datum value, String name, List<Sort> at) {
        if (value instanceof Datum.Atom atom) {
            return new Layout.Plain(Function.of(name, at, atom.term().sort(), Role.NAME), atom.type());
        }
        if (value instanceof Datum.Maybe maybe) {
            return new Layout.Maybe(flag(name + "?", at), of(maybe.content(), name + "!", at), maybe.optional());
        }
        if (value instanceof Datum.Product product) {
            return new Layout.Product(
                    product.type(),
                    IntStream.range(0, product.components().size())
                            .mapToObj(i -> of(product.components().get(i), name + "." + i, at))
                            .toList());
        }
        if (value instanceof Datum.Choice choice) {
            return choice(choice, name, at);
        }
        if (value instanceof Datum.Members) {
            return new Layout.Members(flag(name, with(at, List.of(Sort.PID))));
        }
        if (value instanceof Datum.Table table) {
            return new Layout.Table(of(table.content(), name, with(at, List.of(Sort.PID))));
        }
        return value instanceof Datum.Keyed keyed ? keyed(keyed, name, at) : new Layout.Product(Void.class, List.of());
    }

    private static Layout choice(Datum.Choice choice, String name, List<Sort> at) {
        List<String> classes =
                choice.cases().stream().map(it -> it.type().getSimpleName()).toList();
        return new Layout.Choice(
                Function.of(name + ".class", at, new Sort.Enumeration("class", classes), Role.NAME),
                choice.cases().stream()
                        .map(it -> new Layout.Case(
                                it.type(),
                                of(it.content(), name + "." + it.type().getSimpleName(), at)))
                        .toList());
    }

    private static Layout keyed(Datum.Keyed keyed, String name, List<Sort> at) {
        List<Sort> entry = with(at, keyed.variables().stream().map(Var::sort).toList());
        return new Layout.Keyed(
                keyed.origin().type(),
                of(keyed.key(), name + ".key", List.of()),
                keyed.origin().isIndexed()
                        ? Function.of(name + Layout.Keyed.LENGTH, at, Sort.INT, Role.NAME)
                        : flag(name + ".has", entry),
                keyed.origin().family() == Set.class
                        ? Optional.empty()
                        : Optional.of(of(keyed.value(), name + ".at", entry)),
                Optional.empty());
    }

    private static Function flag(String name, List<Sort> at) {
        return Function.of(name, at, Sort.BOOL, Role.NAME);
    }

    private static List<Sort> with(List<Sort> at, List<Sort> more) {
        return Stream.concat(at.stream(), more.stream()).toList();
    }
}
