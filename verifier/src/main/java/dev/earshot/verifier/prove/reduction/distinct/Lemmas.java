package dev.earshot.verifier.prove.reduction.distinct;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Chooses which of the formulas of {@link Values} a proof gets. Each has witnesses, which set off instances of
 * everything else; so they come in small portions, and one portion must be enough.
 */
public final class Lemmas {
    /**
     * One way to bound the numbers of a goal.
     *
     * @param name for people
     * @param lemmas true in every finite group
     */
    public record Way(String name, Term lemmas) {}

    /** Up to which number values are told apart one by one. */
    private static final int FEW = 3;

    /** Of more sets than these, each is paired only with the empty one: no budget counts the making of a way. */
    private static final int MOST_PAIRED = 12;

    private static final Set<Role> OF_STATES = Set.of(Role.STATE, Role.INITIAL, Role.ENVIRONMENT);

    private final List<Term> processes;
    /** The numbers that are spoken of, with their free variables. */
    private final Set<Values> all = new LinkedHashSet<>();
    /** The numbers of the goal, for its constants. */
    private final Set<Values> wanted = new LinkedHashSet<>();

    private final Map<Term, Bind> counts = new LinkedHashMap<>();
    private final Map<Term, Term> asked = new LinkedHashMap<>();
    private final Set<Function> fields = new LinkedHashSet<>();

    Lemmas(
            Sequent part,
            List<Term> about,
            Map<Function, Values> numbers,
            Set<Function> ofGoal,
            UnaryOperator<Term> canonical) {
        processes = about.stream().filter(each -> each.sort() == Sort.PID).toList();
        List<Term> formulas = new ArrayList<>(List.of(part.goal().formula()));
        part.hypotheses().forEach(each -> formulas.add(each.formula()));
        for (Term formula : formulas) {
            Rewriting.visit(formula, term -> {
                if (term instanceof Bind count && count.is(Binder.COUNT)) {
                    counts.putIfAbsent(canonical.apply(count), count);
                } else if (isSomeProcess(term) && isOfOneProcess(term) && isOfMailbox(term)) {
                    asked.putIfAbsent(canonical.apply(term), term);
                } else if (term instanceof Apply apply && apply.symbol() instanceof Function function) {
                    if (numbers.containsKey(function)) {
                        found(numbers.get(function), apply, ofGoal.contains(function));
                    } else if (isField(function)) {
                        fields.add(function);
                    }
                }
            });
        }
    }

    private void found(Values values, Apply size, boolean isOfGoal) {
        all.add(values);
        Rewriting.functions(values.holders().value()).stream()
                .filter(Lemmas::isField)
                .forEach(fields::add);
        if (isOfGoal && size.free().isEmpty() && wanted.stream().noneMatch(each -> each.size() == size)) {
            Map<Var, Term> arguments = new HashMap<>();
            for (int i = 0; i < size.arity(); i++) {
                arguments.put((Var) ((Apply) values.size()).argument(i), size.argument(i));
            }
            wanted.add(values.with(arguments));
        }
    }

    private static boolean isField(Function function) {
        return function.parameters().equals(List.of(Sort.PID)) && OF_STATES.contains(function.role());
    }

    /** The most promising first. */
    public List<Way> ways() {
        List<Way> ways = new ArrayList<>(List.of(new Way("comparing sets of values", Literal.TRUE)));
        for (Values values : wanted) {
            for (int k = 0; k <= 1; k++) {
                for (Function field : fields(values)) {
                    ways.addAll(bySenders(values, field, k));
                }
            }
            if (values.sort() == Sort.INT || values.sort() instanceof Sort.Values) {
                ways.add(byExtreme(values, true));
                ways.add(byExtreme(values, false));
            }
        }
        ways.add(new Way("giving each holder its own value", oneEach()));
        ways.add(new Way("naming up to " + (FEW + 1) + " values", naming()));
        return ways;
    }

    /** What every way gets: bounds, and that fewer values make a smaller number. */
    public Term usual() {
        List<Term> lemmas = new ArrayList<>();
        for (Values values : all) {
            lemmas.add(closed(values.bounded()));
        }
        for (Values values : wanted) {
            for (Values others : comparable(values)) {
                if (others.size().free().isEmpty()) {
                    lemmas.add(values.among(others, 0));
                } else if (isOfOneProcess(others.size())) {
                    UnaryOperator<Term> among = q -> values.among(others.with(at(others.size(), q)), 0);
                    processes.forEach(process -> lemmas.add(among.apply(process)));
                    senders().forEach(sender -> lemmas.add(Values.withWitness(sender, among)));
                }
            }
        }
        return Terms.and(lemmas);
    }

    /** What the processes of the goal ask of their mailboxes: whether some message is of a kind. */
    private List<Bind> senders() {
        return processes.stream()
                .flatMap(p -> asked.values().stream().map(some -> Rewriting.substitute(some, at(some, p))))
                .filter(Lemmas::isSomeProcess)
                .map(Bind.class::cast)
                .toList();
    }

    private static boolean isSomeProcess(Term term) {
        return term instanceof Bind some
                && some.is(Binder.EXISTS)
                && some.variables().size() == 1
                && some.variable().sort() == Sort.PID;
    }

    private static boolean isOfMailbox(Term term) {
        Set<Function> functions = Rewriting.functions(term);
        return functions.stream().anyMatch(function -> function.role() == Role.HEARD)
                && functions.stream().anyMatch(function -> function.role() == Role.STATE)
                && functions.stream().noneMatch(function -> function.role() == Role.OPERATOR);
    }

    private List<Values> comparable(Values values) {
        return all.stream()
                .filter(others -> others.sort().equals(values.sort()) && others.size() != values.size())
                .toList();
    }

    /** Not where a quantifier says who the holders are, since a count of them would need a name for it. */
    private Term oneEach() {
        return Terms.and(all.stream()
                .filter(values -> !Rewriting.contains(values.holders().holds(), Bind.class::isInstance))
                .map(values -> closed(values.oneEach()))
                .toList());
    }

    private Term naming() {
        List<Term> lemmas = new ArrayList<>();
        for (int k = 0; k <= FEW; k++) {
            for (Values values : all) {
                lemmas.add(closed(Terms.and(values.counted(k), values.named(k))));
            }
        }
        return Terms.and(lemmas);
    }

    /** All values, or all but one, are those of a field at the processes that one set has more than another. */
    private List<Way> bySenders(Values values, Function field, int k) {
        List<Counted> sets = sets();
        List<Way> ways = new ArrayList<>();
        for (int i = 0; i < sets.size(); i++) {
            int partners = i == 0 || sets.size() <= MOST_PAIRED ? sets.size() : 1;
            for (int j = 0; j < partners; j++) {
                if (i != j && sets.get(i) != Counted.NOBODY) {
                    ways.add(bySenders(values, field, sets.get(i), sets.get(j), k));
                }
                if (i < j) {
                    ways.add(bySenders(values, field, sets.get(i).rest(), sets.get(j), k));
                }
            }
        }
        return ways;
    }

    private static Way bySenders(Values values, Function field, Counted all, Counted but, int k) {
        Term bound = Terms.add(Terms.sub(all.size(), but.size()), Terms.integer(k));
        return new Way(
                "bounding values of " + field.name() + " by " + bound,
                values.among(all, but, q -> Terms.apply(field, q), k));
    }

    /** All values but an extreme one are among those that are counted for its holder, or are held by such processes. */
    private Way byExtreme(Values values, boolean greatest) {
        return new Way(
                "setting the " + (greatest ? "greatest" : "least") + " value aside",
                values.withExtreme(greatest, extreme -> {
                    List<Term> lemmas = new ArrayList<>(List.of(values.named(0)));
                    for (Values others : comparable(values)) {
                        if (others.size().free().isEmpty()) {
                            lemmas.add(values.among(others, 1));
                        } else if (isOfOneProcess(others.size())) {
                            lemmas.add(values.among(others.with(at(others.size(), extreme)), 1));
                        }
                    }
                    for (Counted set : setsOf(extreme)) {
                        for (Function field : fields(values)) {
                            UnaryOperator<Term> value = q -> Terms.apply(field, q);
                            lemmas.add(values.among(set, Counted.NOBODY, value, 1));
                            lemmas.add(values.among(set.rest(), Counted.NOBODY, value, 1));
                        }
                    }
                    return Terms.and(lemmas);
                }));
    }

    private List<Function> fields(Values values) {
        return fields.stream()
                .filter(field -> field.result().equals(values.sort()))
                .toList();
    }

    /** The empty set, the counts without free variables, and those of the processes of the goal. */
    private List<Counted> sets() {
        List<Counted> sets = new ArrayList<>(List.of(Counted.NOBODY));
        counts.values().stream().filter(count -> count.free().isEmpty()).forEach(count -> sets.add(Counted.of(count)));
        processes.forEach(process -> sets.addAll(setsOf(process)));
        return sets;
    }

    private List<Counted> setsOf(Term process) {
        return counts.values().stream()
                .filter(Lemmas::isOfOneProcess)
                .map(count -> Rewriting.substitute(count, at(count, process)))
                .filter(count -> count instanceof Bind set && set.is(Binder.COUNT))
                .map(count -> Counted.of((Bind) count))
                .toList();
    }

    private static boolean isOfOneProcess(Term term) {
        return term.free().size() == 1 && term.free().iterator().next().sort() == Sort.PID;
    }

    private static Map<Var, Term> at(Term ofOneProcess, Term process) {
        return Map.of(ofOneProcess.free().iterator().next(), process);
    }

    private static Term closed(Term lemma) {
        return Terms.forAll(List.copyOf(lemma.free()), lemma);
    }
}
