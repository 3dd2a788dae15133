package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.List;

/** Taking a value apart into the functions of a layout. */
final class Writing {
    private Writing() {}

    static void write(Layout layout, List<Var> at, Datum value, List<Layout.Update> out) {
        if (value instanceof Datum.Nothing) {
            layout.functions().forEach(function -> keep(function, at, out));
        } else if (layout instanceof Layout.Plain plain) {
            set(plain.function(), at, ((Datum.Atom) fitting(value, Datum.Atom.class, layout)).term(), out);
        } else if (layout instanceof Layout.Maybe maybe) {
            writeMaybe(maybe, at, value, out);
        } else if (layout instanceof Layout.Product product) {
            List<Datum> parts = ((Datum.Product) fitting(value, Datum.Product.class, layout)).components();
            for (int i = 0; i < parts.size(); i++) {
                write(product.components().get(i), at, parts.get(i), out);
            }
        } else if (layout instanceof Layout.Choice choice) {
            writeChoice(choice, at, value, out);
        } else if (layout instanceof Layout.Keyed keyed) {
            writeKeyed(keyed, at, (Datum.Keyed) fitting(value, Datum.Keyed.class, layout), out);
        } else if (layout instanceof Layout.Table table) {
            Datum.Table map = (Datum.Table) fitting(value, Datum.Table.class, layout);
            write(table.content(), with(at, map.key()), map.content(), out);
        } else {
            Datum.Members members = (Datum.Members) fitting(value, Datum.Members.class, layout);
            Function function = ((Layout.Members) layout).function();
            out.add(new Layout.Update(function, with(at, members.element()), members.body()));
        }
    }

    private static void writeKeyed(Layout.Keyed layout, List<Var> at, Datum.Keyed value, List<Layout.Update> out) {
        List<Var> entry = new ArrayList<>(at);
        entry.addAll((value.key() instanceof Datum.Nothing ? layout.read(List.<Term>copyOf(at), Tense.NOW) : value)
                .variables());
        if (layout.length().isEmpty()) {
            set(layout.extent(), layout.origin().isIndexed() ? at : entry, value.extent(), out);
        }
        layout.content().ifPresent(content -> write(content, entry, value.value(), out));
    }

    private static void writeMaybe(Layout.Maybe layout, List<Var> at, Datum value, List<Layout.Update> out) {
        Term present = Literal.TRUE;
        Datum content = value;
        if (value instanceof Datum.Maybe maybe && maybe.optional() == layout.optional()) {
            present = maybe.present();
            content = maybe.content();
        } else if (layout.optional()) {
            throw unfit(value, layout);
        }
        set(layout.present(), at, present, out);
        write(layout.content(), at, content, out);
    }

    private static void writeChoice(Layout.Choice layout, List<Var> at, Datum value, List<Layout.Update> out) {
        List<Datum.Case> given = value instanceof Datum.Choice choice
                ? choice.cases()
                : List.of(new Datum.Case(classOf(value, layout), Literal.TRUE, value));
        Term kind = null;
        List<Layout.Update> parts = new ArrayList<>();
        for (Layout.Case each : layout.cases()) {
            Datum content = new Datum.Nothing();
            for (Datum.Case candidate : given) {
                if (candidate.type() == each.type()) {
                    content = candidate.content();
                    Term constant = layout.constant(each.type());
                    kind = kind == null ? constant : Terms.ite(candidate.guard(), constant, kind);
                }
            }
            write(each.layout(), at, content, parts);
        }
        set(layout.kind(), at, kind, out);
        out.addAll(parts);
    }

    private static Class<?> classOf(Datum value, Layout layout) {
        if (value instanceof Datum.Product product) {
            return product.type();
        }
        return ((Datum.Atom) fitting(value, Datum.Atom.class, layout)).type();
    }

    private static void set(Function function, List<Var> at, Term value, List<Layout.Update> out) {
        if (!value.sort().equals(function.result())) {
            throw new IllegalArgumentException(function + " cannot be given " + value + " of sort " + value.sort());
        }
        out.add(new Layout.Update(function, at, value));
    }

    private static void keep(Function function, List<Var> at, List<Layout.Update> out) {
        List<Var> arguments = new ArrayList<>(at);
        function.parameters().stream().skip(at.size()).forEach(sort -> arguments.add(Var.fresh("e", sort)));
        out.add(new Layout.Update(function, arguments, Terms.apply(function, List.copyOf(arguments))));
    }

    private static List<Var> with(List<Var> at, Var element) {
        List<Var> more = new ArrayList<>(at);
        more.add(element);
        return more;
    }

    private static Datum fitting(Datum value, Class<? extends Datum> kind, Layout layout) {
        if (!kind.isInstance(value)) {
            throw unfit(value, layout);
        }
        return value;
    }

    private static IllegalArgumentException unfit(Datum value, Layout layout) {
        return new IllegalArgumentException(value + " does not fit the layout " + layout);
    }
}
