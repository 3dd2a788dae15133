package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;

/**
 * The messages of a round as they arrive, if they may be altered in transit: any value of their type.
 *
 * @param layout how it is kept: in functions of the receiver and the sender, which nothing defines
 * @param sent what was sent, by function, over the receiver and the sender of the relation
 * @param safe the condition that the received message equals the sent one, over the same variables
 */
public record Arrival(Layout layout, List<Layout.Update> sent, Term safe) {
    /** Copies the list. */
    public Arrival {
        sent = List.copyOf(sent);
    }

    /**
     * What may arrive altered.
     *
     * @param heard whether the receiver hears of the sender
     * @param sent whether something was sent
     * @param message the sent message, which has the layout's type and contains no null
     */
    public static Arrival of(Layout layout, Var receiver, Var sender, Term heard, Term sent, Datum message) {
        Datum arriving = layout.read(List.of(receiver, sender), Tense.NOW);
        Term same = Terms.implies(sent, same(arriving, message));
        return new Arrival(layout, layout.write(List.of(receiver, sender), message), Terms.and(heard, same));
    }

    /** The value, assuming that none of its references is null. */
    public static Datum whole(Datum datum) {
        return whole(datum, false);
    }

    /** The value, assuming also that no {@code OptionalInt} or {@code OptionalLong} in it is empty. */
    public static Datum filled(Datum datum) {
        return whole(datum, true);
    }

    private static Datum whole(Datum datum, boolean fills) {
        if (datum instanceof Datum.Product product && (fills || !isNumberOption(product))) {
            return new Datum.Product(
                    product.type(),
                    product.components().stream()
                            .map(part -> whole(part, fills))
                            .toList());
        }
        if (datum instanceof Datum.Choice choice) {
            return new Datum.Choice(choice.cases().stream()
                    .map(each -> new Datum.Case(each.type(), each.guard(), whole(each.content(), fills)))
                    .toList());
        }
        if (datum instanceof Datum.Maybe maybe) {
            Datum content = whole(maybe.content(), fills);
            return maybe.optional() ? new Datum.Maybe(maybe.present(), content, true) : content;
        }
        return datum instanceof Datum.Table table ? new Datum.Table(table.key(), whole(table.content(), fills)) : datum;
    }

    /** Whether it holds no null. */
    public static Term isWhole(Datum datum) {
        return isWhole(datum, false);
    }

    /** Whether it is as {@link #filled} assumes. */
    public static Term isFilled(Datum datum) {
        return isWhole(datum, true);
    }

    private static Term isWhole(Datum datum, boolean fills) {
        if (datum instanceof Datum.Keyed keyed) {
            return Terms.forAll(keyed.variables(), Terms.implies(keyed.has(), isWhole(keyed.value(), fills)));
        }
        if (datum instanceof Datum.Product product && (fills || !isNumberOption(product))) {
            return Terms.and(product.components().stream()
                    .map(part -> isWhole(part, fills))
                    .toList());
        }
        if (datum instanceof Datum.Choice choice) {
            return Terms.and(choice.cases().stream()
                    .map(each -> Terms.implies(each.guard(), isWhole(each.content(), fills)))
                    .toList());
        }
        if (datum instanceof Datum.Maybe maybe) {
            Term content = isWhole(maybe.content(), fills);
            return maybe.optional() ? Terms.implies(maybe.present(), content) : Terms.and(maybe.present(), content);
        }
        return datum instanceof Datum.Table table
                ? Terms.forAll(table.key(), isWhole(table.content(), fills))
                : Literal.TRUE;
    }

    /** An empty one is kept as a record of null, but holds no null in Java. */
    private static boolean isNumberOption(Datum.Product product) {
        return product.type() == OptionalInt.class || product.type() == OptionalLong.class;
    }

    /** What the receiver hears of the sender, if it hears of it and something was sent. */
    public Datum message(Term receiver, Term sender) {
        return layout.read(List.of(receiver, sender), Tense.NOW);
    }

    Arrival map(UnaryOperator<Term> change) {
        return new Arrival(
                layout,
                sent.stream()
                        .map(it -> new Layout.Update(it.function(), it.arguments(), change.apply(it.value())))
                        .toList(),
                change.apply(safe));
    }

    /**
     * Whether two values of the layout's type hold the same; what is behind null and in an empty option counts for
     * nothing.
     *
     * @param value as it was read of the layout
     */
    private static Term same(Datum value, Datum other) {
        if (other instanceof Datum.Nothing) {
            return Literal.TRUE;
        }
        if (value instanceof Datum.Atom atom) {
            return Terms.eq(atom.term(), ((Datum.Atom) other).term());
        }
        if (value instanceof Datum.Maybe maybe) {
            boolean alike = other instanceof Datum.Maybe that && that.optional() == maybe.optional();
            Term present = alike ? ((Datum.Maybe) other).present() : Literal.TRUE;
            Datum content = alike ? ((Datum.Maybe) other).content() : other;
            return Terms.and(
                    Terms.eq(maybe.present(), present), Terms.implies(present, same(maybe.content(), content)));
        }
        if (value instanceof Datum.Product product) {
            List<Term> parts = new ArrayList<>();
            for (int i = 0; i < product.components().size(); i++) {
                parts.add(same(
                        product.components().get(i),
                        ((Datum.Product) other).components().get(i)));
            }
            return Terms.and(parts);
        }
        if (value instanceof Datum.Choice choice) {
            return same(choice, other);
        }
        if (value instanceof Datum.Table table) {
            return Terms.forAll(table.key(), same(table.content(), ((Datum.Table) other).at(table.key())));
        }
        Datum.Members members = (Datum.Members) value;
        Datum.Members that = (Datum.Members) other;
        Term body = Rewriting.substitute(that.body(), Map.of(that.element(), members.element()));
        return Terms.forAll(members.element(), Terms.eq(members.body(), body));
    }

    private static Term same(Datum.Choice choice, Datum other) {
        List<Term> parts = new ArrayList<>();
        for (Datum.Case is : choice.cases()) {
            List<Term> guards = new ArrayList<>();
            for (Datum.Case each : cases(other)) {
                if (each.type() == is.type()) {
                    guards.add(each.guard());
                    Term content = same(is.content(), each.content());
                    parts.add(Terms.implies(Terms.and(is.guard(), each.guard()), content));
                }
            }
            parts.add(Terms.eq(is.guard(), Terms.or(guards)));
        }
        return Terms.and(parts);
    }

    private static List<Datum.Case> cases(Datum datum) {
        if (datum instanceof Datum.Choice choice) {
            return choice.cases();
        }
        Class<?> type = datum instanceof Datum.Product product ? product.type() : ((Datum.Atom) datum).type();
        return List.of(new Datum.Case(type, Literal.TRUE, datum));
    }
}
