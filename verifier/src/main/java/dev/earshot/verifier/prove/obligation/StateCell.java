package dev.earshot.verifier.prove.obligation;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.IntegerRange;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * An integer or a reference in a value, at any depth of maps, options, records and sealed types.
 *
 * @param function its value; of a reference, whether it is not null
 * @param at the arguments of the function
 * @param guard when the value has this part; elsewhere the function means nothing
 * @param type the class of an integer; {@code Object} for a reference
 */
@NullMarked
public record StateCell(Function function, List<Var> at, Term guard, Class<?> type) {
    /** Copies the list. */
    public StateCell {
        at = List.copyOf(at);
    }

    /** The cells of all fields, in order. */
    public static List<StateCell> ofState(RoundSystem system) {
        return system.variables().stream()
                .flatMap(variable -> of(variable.layout()).stream())
                .toList();
    }

    /** The cells of a value that each process has. */
    public static List<StateCell> of(Layout layout) {
        return of(layout, List.of(Var.fresh("p", Sort.PID)), Literal.TRUE);
    }

    /**
     * The cells of the messages that arrive in a round; none unless they may be altered. They exist only where something
     * is sent: elsewhere a premise may equate them with a sum that the code never computes.
     */
    public static List<StateCell> ofArrivals(RoundRelation round) {
        return round.arrival()
                .map(arrival -> of(arrival.layout(), List.of(round.process(), round.sender()), round.sends()))
                .orElse(List.of());
    }

    private static List<StateCell> of(Layout layout, List<Var> at, Term guard) {
        List<StateCell> cells = new ArrayList<>();
        collect(layout, at, guard, cells);
        return cells;
    }

    private static void collect(Layout layout, List<Var> at, Term guard, List<StateCell> cells) {
        if (layout instanceof Layout.Plain plain && plain.function().result() == Sort.INT) {
            cells.add(new StateCell(plain.function(), at, guard, plain.type()));
        } else if (layout instanceof Layout.Maybe maybe) {
            StateCell flag = new StateCell(maybe.present(), at, guard, Object.class);
            if (!maybe.optional()) {
                cells.add(flag);
            }
            collect(maybe.content(), at, Terms.and(guard, flag.term()), cells);
        } else if (layout instanceof Layout.Keyed keyed) {
            Datum.Keyed value = keyed.read(List.<Term>copyOf(at), Tense.NOW);
            if (keyed.origin().isIndexed() && keyed.length().isEmpty()) {
                cells.add(new StateCell(keyed.extent(), at, guard, int.class));
            }
            keyed.content()
                    .ifPresent(content -> collect(
                            content,
                            Stream.concat(at.stream(), value.variables().stream())
                                    .toList(),
                            Terms.and(guard, value.has()),
                            cells));
        } else if (layout instanceof Layout.Table table) {
            List<Var> entry = Stream.concat(at.stream(), Stream.of(Var.fresh("q", Sort.PID)))
                    .toList();
            collect(table.content(), entry, guard, cells);
        } else if (layout instanceof Layout.Product product) {
            product.components().forEach(component -> collect(component, at, guard, cells));
        } else if (layout instanceof Layout.Choice choice) {
            List<Datum.Case> cases = ((Datum.Choice) choice.read(List.<Term>copyOf(at), Tense.NOW)).cases();
            for (int i = 0; i < cases.size(); i++) {
                Term isCase = Terms.and(guard, cases.get(i).guard());
                collect(choice.cases().get(i).layout(), at, isCase, cells);
            }
        }
    }

    /** Whether it is an integer, and not a reference. */
    public boolean isInteger() {
        return function.result() == Sort.INT;
    }

    /** The function applied to the arguments. */
    public Term term() {
        return Terms.apply(function, List.<Term>copyOf(at));
    }

    /** That a condition on {@link #term} holds wherever the cell exists. */
    public Term everywhere(Term condition) {
        return Terms.forAll(at, Terms.implies(guard, condition));
    }

    /** The values of its Java type. */
    public IntegerRange range() {
        return IntegerRange.ofType(type);
    }
}
