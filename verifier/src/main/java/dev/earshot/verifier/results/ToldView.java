package dev.earshot.verifier.results;

import dev.earshot.verifier.formula.Apply;
import dev.earshot.verifier.formula.Bind;
import dev.earshot.verifier.formula.Binder;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Role;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.Var;
import dev.earshot.verifier.transition.OutputReading;
import dev.earshot.verifier.transition.RoundSystem;
import dev.earshot.verifier.transition.StateVariable;
import dev.earshot.verifier.transition.Tense;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Restates a claim for a run in which some processes are told the result of one process, the teller. Both are arbitrary,
 * so a proof of the restated claim holds for every choice.
 *
 * <p>A told process shows the teller's output as soon as the teller has one, unless it has one itself. For example,
 * {@code forall p. decided(p) => decision(p) <= limit(p)} becomes, for such a process,
 * {@code decided(teller) => decision(teller) <= limit(p)}.
 */
final class ToldView {
    private static final Function IS_TOLD = Function.of("is-told", List.of(Sort.PID), Sort.BOOL, Role.ENVIRONMENT);
    private static final Term TELLER = Terms.apply(Function.of("the-teller", List.of(), Sort.PID, Role.ENVIRONMENT));
    private static final List<Tense> MOMENTS = List.of(Tense.NOW, Tense.AFTER);

    private final RoundSystem system;
    private final OutputReading output;

    /** The functions that hold an output, before and after a round, with the source for that moment. */
    private final Map<Function, Function> sources = new HashMap<>();

    /** The fields that an output reads. */
    private final List<StateVariable> fields;

    ToldView(RoundSystem system, OutputReading output) {
        this.system = system;
        this.output = output;
        // if no round makes an output appear, then init does
        boolean appears = output.deciding().stream().anyMatch(function -> isWritten(system, function));
        for (Function function : output.functions()) {
            // what only init sets belongs to the process, even if its output depends on it
            if (!appears || isWritten(system, function)) {
                MOMENTS.forEach(moment -> sources.put(moment.of(function), moment.of(OutputReading.SOURCE)));
            }
        }
        this.fields = output.fields(system);
    }

    /** Whether some round may change the state function. */
    static boolean isWritten(RoundSystem system, Function function) {
        return system.rounds().stream()
                .flatMap(round -> round.updates().stream())
                .filter(update -> update.function().equals(function))
                .anyMatch(
                        update -> !update.value().equals(Terms.apply(function, List.<Term>copyOf(update.arguments()))));
    }

    /** Variables for the arguments of a state function that follow the process. */
    static List<Var> keys(Function function) {
        return function.parameters().stream()
                .skip(1)
                .map(sort -> Var.fresh("k", sort))
                .toList();
    }

    /** The value of a state function at a process. */
    static Term at(Function function, Term process, List<? extends Term> keys) {
        List<Term> arguments = new ArrayList<>(List.of(process));
        arguments.addAll(keys);
        return Terms.apply(function, arguments);
    }

    /** The claim where a told process has the teller's values in the fields that hold an output. */
    Term ofFields(Term claim, int round) {
        return ofRedirected(redirected(claim, sources), round);
    }

    /**
     * The claim where a told process has the {@link FieldMixture} that the monitor gives it; empty if that is known to
     * say no more than {@link #ofFields}.
     *
     * @param isValid whether a formula is proved for all states
     */
    Optional<Term> ofMixedFields(Term claim, int round, Predicate<Term> isValid) {
        Set<Function> read = Rewriting.functions(claim);
        if (!readsMixture(read)) {
            return Optional.empty();
        }
        Map<Function, Function> mixedSources = new HashMap<>(sources);
        Map<Function, UnaryOperator<Term>> whenTaken = new LinkedHashMap<>();
        for (Tense moment : MOMENTS) {
            FieldMixture mixture = new FieldMixture(system, output, TELLER, moment, round);
            for (StateVariable field : fields) {
                UnaryOperator<Term> takesField = q -> Terms.and(takes(q, moment, round), mixture.takes(q, field));
                List<Function> parts = parts(field, moment, read);
                Term isAlike = Terms.and(parts.stream()
                        .map(part -> isAsInFields(part, takesField, moment, round))
                        .toList());
                if (!parts.isEmpty() && !isValid.test(isAlike)) {
                    Function source = moment.of(OutputReading.SOURCE.as("source-of-" + field.name(), Role.STATE));
                    parts.forEach(part -> mixedSources.put(part, source));
                    whenTaken.put(source, takesField);
                }
            }
        }
        if (whenTaken.isEmpty()) {
            return Optional.empty();
        }
        Term mixed = ofRedirected(redirected(claim, mixedSources), round);
        for (Map.Entry<Function, UnaryOperator<Term>> source : whenTaken.entrySet()) {
            mixed = resolved(mixed, source.getKey(), source.getValue());
        }
        return Optional.of(mixed);
    }

    /**
     * Whether a claim that reads these functions can tell a mixture from {@link #ofFields}. It cannot if it reads one
     * field at one moment, since a process that keeps that field looks like one that is not told.
     */
    private boolean readsMixture(Set<Function> read) {
        List<List<Function>> seen = MOMENTS.stream()
                .flatMap(moment -> fields.stream().map(field -> parts(field, moment, read)))
                .filter(parts -> !parts.isEmpty())
                .toList();
        boolean isOneField = fields.size() == 1 || seen.size() == 1;
        return !seen.isEmpty() && !(isOneField && seen.stream().allMatch(sources.keySet()::containsAll));
    }

    /** The functions of a field at a moment that are read. */
    private static List<Function> parts(StateVariable field, Tense moment, Set<Function> read) {
        return field.functions().stream().map(moment::of).filter(read::contains).toList();
    }

    /** Whether every process has the same values of a state function in the mixture as in {@link #ofFields}. */
    private Term isAsInFields(Function function, UnaryOperator<Term> takesField, Tense moment, int round) {
        Var p = Var.fresh("p", Sort.PID);
        List<Var> keys = keys(function);
        Term takesOtherwise = sources.containsKey(function) ? takes(p, moment, round) : Literal.FALSE;
        Term isEqual = Terms.forAll(keys, Terms.eq(at(function, TELLER, keys), at(function, p, keys)));
        return Terms.forAll(p, Terms.or(Terms.eq(takesField.apply(p), takesOtherwise), isEqual));
    }

    /** The claim that reads each of these functions at its source. */
    private static Term redirected(Term claim, Map<Function, Function> sources) {
        return Rewriting.replace(claim, (function, arguments) -> {
            Function source = sources.get(function);
            return source == null
                    ? Terms.apply(function, arguments)
                    : at(function, Terms.apply(source, arguments.get(0)), arguments.subList(1, arguments.size()));
        });
    }

    /** The claim with the source of each result spelled out. */
    Term ofRedirected(Term claim, int round) {
        Term resolved = claim;
        for (Tense moment : MOMENTS) {
            resolved = resolved(resolved, moment.of(OutputReading.SOURCE), p -> takes(p, moment, round));
        }
        return resolved;
    }

    /** @param takes says when the source of a process is the teller; otherwise it is the process itself */
    private static Term resolved(Term claim, Function source, UnaryOperator<Term> takes) {
        Term split = Rewriting.rewrite(claim, part -> part instanceof Bind bind ? split(bind, source, takes) : part);
        return Rewriting.replace(
                split,
                (function, arguments) -> function.equals(source)
                        ? Terms.ite(takes.apply(arguments.get(0)), TELLER, arguments.get(0))
                        : Terms.apply(function, arguments));
    }

    /**
     * Distinguishes the two sources at the quantifier, and not inside the counts below it. Each case is then an instance
     * of the claim itself, which the prover recognises.
     */
    private static Term split(Bind bind, Function source, UnaryOperator<Term> whenTaken) {
        Term body = bind.body();
        for (Var p : bind.variables()) {
            if (!p.sort().equals(Sort.PID)) {
                continue;
            }
            Term own = withSource(body, source, p, p);
            if (!own.equals(body)) {
                Term takes = whenTaken.apply(p);
                Term told = withSource(body, source, p, TELLER);
                body = bind.is(Binder.FOR_ALL)
                        ? Terms.and(Terms.implies(takes, told), Terms.or(takes, own))
                        : Terms.or(Terms.and(takes, told), Terms.and(Terms.not(takes), own));
            }
        }
        return body.equals(bind.body()) ? bind : Terms.rebind(bind.binder(), bind.variables(), body);
    }

    private static Term withSource(Term body, Function source, Var p, Term chosen) {
        return Rewriting.rewrite(
                body,
                part -> part instanceof Apply it
                                && it.is(source)
                                && it.argument(0).equals(p)
                        ? chosen
                        : part);
    }

    /** Whether the process shows the teller's output. */
    private Term takes(Term p, Tense moment, int round) {
        return Terms.and(Terms.apply(IS_TOLD, p), has(TELLER, moment, round), Terms.not(has(p, moment, round)));
    }

    private Term has(Term p, Tense moment, int round) {
        Term present = moment == Tense.NOW
                ? output.present().get(round)
                : system.after(round, output.present().get(system.places().place(round + 1)));
        return Rewriting.substitute(present, output.process(), p);
    }
}
