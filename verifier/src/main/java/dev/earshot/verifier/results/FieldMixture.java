package dev.earshot.verifier.results;

import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Role;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.Var;
import dev.earshot.verifier.transition.Datum;
import dev.earshot.verifier.transition.OutputReading;
import dev.earshot.verifier.transition.RoundSystem;
import dev.earshot.verifier.transition.StateVariable;
import dev.earshot.verifier.transition.Tense;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * Says which fields a told process takes from the teller when the monitor of a run judges it, at one moment of a round.
 *
 * <p>The monitor starts from all fields of the teller. It goes through them in their order, and gives the process back
 * each one without which it still has the teller's output. It then gives back those that the teller has had since {@code
 * init}, unless the output would become another one, or {@code init} has made it.
 *
 * <p>With the output {@code done && price <= limit ? price : none}, a process takes {@code done} and {@code price}. It
 * keeps its {@code limit} if that allows the price, and also if the teller's limit has never changed.
 */
@NullMarked
final class FieldMixture {
    /** Marks the process whose output is read, until its fields and its name have been replaced. */
    private static final Function MIXTURE = Function.of("the-mixture", List.of(Sort.PID), Sort.PID, Role.ENVIRONMENT);

    private final RoundSystem system;
    private final OutputReading output;
    private final Term teller;
    private final Tense moment;
    private final int round;
    private final Var told = Var.fresh("p", Sort.PID);

    private final Map<StateVariable, Term> taken = new HashMap<>();

    /** @param moment the start or the end of the round */
    FieldMixture(RoundSystem system, OutputReading output, Term teller, Tense moment, int round) {
        this.system = system;
        this.output = output;
        this.teller = teller;
        this.moment = moment;
        this.round = round;
        int place = moment == Tense.NOW ? round : system.places().place(round + 1);
        Datum.Maybe result =
                new Datum.Maybe(output.present().get(place), output.values().get(place), true);
        List<StateVariable> fields = output.fields(system);

        Map<StateVariable, Term> needed = new HashMap<>();
        fields.forEach(field -> needed.put(field, Literal.TRUE));
        // an output that depends on who has it may appear only at the teller
        Term owner = Terms.ite(isSame(result, mixed(needed, told)), told, teller);
        for (StateVariable field : fields) {
            needed.put(field, Literal.FALSE);
            needed.put(field, Terms.not(isSame(result, mixed(needed, owner))));
        }

        Map<StateVariable, Term> computed = new HashMap<>();
        needed.forEach((field, isNeeded) -> computed.put(field, Terms.and(isNeeded, hasChanged(field))));
        UnaryOperator<Term> ofComputed = mixed(computed, owner);
        Term takesInitial = Terms.or(
                Terms.and(ofComputed.apply(result.present()), Terms.not(isSame(result, ofComputed))),
                system.initially(ofTeller(output.present().get(0))));
        needed.forEach((field, isNeeded) ->
                taken.put(field, Terms.and(isNeeded, Terms.or(hasChanged(field), takesInitial))));
    }

    /** Whether a told process has the teller's value in a field. */
    Term takes(Term process, StateVariable field) {
        Term atStart = taken.getOrDefault(field, Literal.FALSE);
        return Rewriting.substitute(moment == Tense.NOW ? atStart : system.after(round, atStart), told, process);
    }

    private Term hasChanged(StateVariable field) {
        List<Term> differences = new ArrayList<>();
        for (Function function : field.functions()) {
            if (ToldView.isWritten(system, function)) {
                List<Var> keys = ToldView.keys(function);
                Term now = ToldView.at(function, teller, keys);
                Term initially = ToldView.at(Tense.INITIAL.of(function), teller, keys);
                differences.add(Terms.exists(keys, Terms.not(Terms.eq(now, initially))));
            }
        }
        return Terms.or(differences);
    }

    private Term ofTeller(Term part) {
        return Rewriting.substitute(part, output.process(), teller);
    }

    /**
     * Gives a part of the output its value in a mixture of the two processes.
     *
     * @param isOfTeller by field, when the mixture has the teller's value
     * @param owner who the mixture is, if the output asks
     */
    private UnaryOperator<Term> mixed(Map<StateVariable, Term> isOfTeller, Term owner) {
        Map<Function, Term> conditions = new HashMap<>();
        isOfTeller.forEach((field, when) -> field.functions().forEach(function -> conditions.put(function, when)));
        return part -> {
            Term marked = Rewriting.substitute(part, output.process(), Terms.apply(MIXTURE, told));
            Term ofFields = Rewriting.replace(marked, (function, arguments) -> {
                Term when = conditions.get(function);
                if (when == null) {
                    return Terms.apply(function, arguments);
                }
                List<Term> keys = arguments.subList(1, arguments.size());
                return Terms.ite(when, ToldView.at(function, teller, keys), ToldView.at(function, told, keys));
            });
            return Rewriting.replace(
                    ofFields,
                    (function, arguments) -> function.equals(MIXTURE) ? owner : Terms.apply(function, arguments));
        };
    }

    /** Whether a part of the output is in a mixture what it is at the teller. */
    private Term isSame(Datum part, UnaryOperator<Term> mixed) {
        if (part instanceof Datum.Atom atom) {
            return isSame(atom.term(), mixed);
        }
        if (part instanceof Datum.Product product) {
            return Terms.and(
                    product.components().stream().map(it -> isSame(it, mixed)).toList());
        }
        if (part instanceof Datum.Maybe maybe) {
            return isSameWhere(maybe.present(), maybe.content(), mixed);
        }
        if (part instanceof Datum.Choice choice) {
            return Terms.and(choice.cases().stream()
                    .map(it -> isSameWhere(it.guard(), it.content(), mixed))
                    .toList());
        }
        if (part instanceof Datum.Members members) {
            return Terms.forAll(members.element(), isSame(members.body(), mixed));
        }
        if (part instanceof Datum.Table table) {
            return Terms.forAll(table.key(), isSame(table.content(), mixed));
        }
        return part instanceof Datum.Keyed keyed
                ? Terms.forAll(keyed.variables(), isSameWhere(keyed.has(), keyed.value(), mixed))
                : Literal.TRUE;
    }

    private Term isSameWhere(Term isPresent, Datum content, UnaryOperator<Term> mixed) {
        return Terms.and(isSame(isPresent, mixed), Terms.implies(ofTeller(isPresent), isSame(content, mixed)));
    }

    private Term isSame(Term part, UnaryOperator<Term> mixed) {
        return Terms.eq(ofTeller(part), mixed.apply(part));
    }
}
