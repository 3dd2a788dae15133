package dev.earshot.verifier.reduction.instances;

import dev.earshot.verifier.formula.Apply;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Operator;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Role;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.formula.Sequent.Labelled;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Symbol;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.Var;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The premises of one refutation, with what is known of their symbols before the search begins. */
final class Problem {
    /** A function says that one of its arguments hears of somebody, or tests or counts only whom that argument hears. */
    record Reception(Function heard, int receiver) {}

    /** One of several arguments of a function, such as the receiver of a heard-of relation or the key of a map. */
    record Place(Function function, int index) {}

    /**
     * What a formula says of one of its variables.
     *
     * @param uses the applications that have it, and no later variable
     * @param places where it stands inside the binders of the formula
     * @param isKey whether it stands nowhere else
     */
    record Subjects(List<Apply> uses, Set<Place> places, boolean isKey) {}

    final BinderNames names;
    final Schemes schemes;
    final Definitions definitions;

    /** With their binders; the negated goal is the last. */
    final List<Labelled> premises;

    /** The premises, and what is always true. */
    final List<Instance> given = new ArrayList<>();

    /** The formulas of those that a model must justify, which leaves out the definitions. The goal is the first. */
    final List<Term> roots = new ArrayList<>();

    /** The names in the goal and in definitions. */
    private final Set<Function> central = new HashSet<>();

    private final Map<Function, Boolean> counting = new HashMap<>();
    private final Set<Function> constrained = new HashSet<>();
    private final Map<Term, Integer> intricacies = new HashMap<>();
    private final Map<Symbol, Reception> receptions = new HashMap<>();
    private final Map<Function, Function> rounds = new HashMap<>();
    private final Map<List<Object>, Subjects> subjects = new HashMap<>();
    private final Map<Place, Set<Place>> places = new HashMap<>();
    private final Map<Place, Place> sameKind = new HashMap<>();
    private final Set<Function> ofGoal = new HashSet<>();
    private @Nullable ValueKinds kinds;

    Problem(Sequent plain) {
        names = new BinderNames(plain.functions());
        schemes = new Schemes(names);
        premises = ExistentialForm.premises(plain);
        premises.forEach(premise -> given.add(new Instance(schemes.premise(premise), List.of())));
        List<Term> formulas = premises.stream().map(Labelled::formula).toList();
        definitions = new Definitions(formulas.subList(0, formulas.size() - 1), names);
        plain.functions().stream().filter(it -> it.role() == Role.HEARD).forEach(this::noteHeard);
        names.all().forEach(this::noteReception);
        names.all().forEach(this::noteKinds);
        for (int i = 0; i < formulas.size(); i++) {
            Term named = given.get(i).formula();
            if (i == formulas.size() - 1) {
                roots.add(0, named);
                collect(named, ofGoal, any -> false);

                collect(named, central, any -> true);
            } else if (definitions.isDefining(formulas.get(i))) {
                collect(named, central, any -> true);
            } else {
                roots.add(named);
                collect(named, constrained, it -> reception(it.name()) == null);
            }
        }
        for (Function function : List.copyOf(constrained)) {
            if (function.role() == Role.HEARD) {
                definitions.of(function).forEach(it -> collect(it.denied(), constrained, any -> false));
            }
        }

        given.add(new Instance(schemes.somebody(), List.of()));
        for (Term end : prefixes(formulas)) {
            Instance size = new Instance(schemes.prefix(end), List.of());
            given.add(size);
            roots.add(size.formula());
        }
    }

    ValueKinds kinds() {
        if (kinds == null) {
            kinds = new ValueKinds(given.stream().map(Instance::formula).toList(), names);
        }
        return kinds;
    }

    /** Whose messages the function is about; null if it is about none. */
    @Nullable
    Reception reception(Symbol function) {
        return receptions.get(function);
    }

    /** For who is heard safely, who is heard in that round; any other function itself. */
    Function round(Function function) {
        return rounds.getOrDefault(function, function);
    }

    /** What the body says of the variable with this index; no uses if nothing tells when that matters. */
    Subjects subjects(NamedBinder named, int index) {
        return subjects.computeIfAbsent(List.of(named.name(), index), any -> {
            Var variable = named.variables().get(index);
            List<Var> later =
                    named.variables().subList(index + 1, named.variables().size());
            List<Apply> uses = new ArrayList<>();
            Set<Place> inner = new LinkedHashSet<>();
            boolean isKey = true;
            for (Apply use : applications(named.body())) {
                if (use.free().contains(variable) && Collections.disjoint(use.free(), later)) {
                    uses.add(use);
                }
                int position = use.arguments().indexOf(variable);
                if (position >= 0 && names.of(use.symbol()) != null) {
                    if (places(use.symbol(), position).isEmpty()) {
                        return new Subjects(List.of(), Set.of(), false);
                    }
                    inner.addAll(places(use.symbol(), position));
                } else if (position >= 0) {
                    isKey = false;
                }
            }
            return new Subjects(uses, inner, isKey && !inner.isEmpty());
        });
    }

    /** The places at which this argument of the function stands, also inside the binder that the function names. */
    Set<Place> places(Symbol symbol, int index) {
        Function function = (Function) symbol;
        Place own = new Place(round(function), index);
        Set<Place> known = places.get(own);
        if (known == null) {
            NamedBinder named = names.of(function);
            known = new LinkedHashSet<>();
            if (named == null && function.parameters().size() > 1 && function.role() != Role.SKOLEM) {
                known.add(kind(own));
            }
            if (named != null) {
                for (Apply use : applications(named.body())) {
                    int position = use.arguments().indexOf(named.parameters().get(index));
                    if (position >= 0) {
                        known.addAll(places(use.symbol(), position));
                    }
                }
            }
            places.put(own, known);
        }
        return known;
    }

    private static List<Apply> applications(Term term) {
        List<Apply> uses = new ArrayList<>();
        Rewriting.visit(term, part -> {
            if (part instanceof Apply use && use.symbol() instanceof Function) {
                uses.add(use);
            }
        });
        return uses;
    }

    /** Whether at least two of the sides are quorums, and not complements or fixed groups such as the honest processes. */
    boolean isClosing(List<Schemes.Side> sides) {
        return sides.stream()
                        .filter(side -> side.isInside() && !isFixed(side.count()))
                        .count()
                > 1;
    }

    private boolean isFixed(NamedBinder count) {
        Set<Function> functions = new HashSet<>();
        collect(count.body(), functions, any -> true);
        return reception(count.name()) == null
                && functions.stream().noneMatch(it -> it.role() == Role.STATE || it.role() == Role.STATE_PRIMED);
    }

    /** The place that stands for all those that definitions fill with the same variable, as the keys of a map before and after. */
    private Place kind(Place place) {
        Place next = sameKind.get(place);
        return next == null ? place : kind(next);
    }

    private void noteKinds(NamedBinder named) {
        Map<Term, Place> first = new HashMap<>();
        for (Apply use : applications(named.body())) {
            Function function = (Function) use.symbol();
            for (int i = 1; i < use.arity() && function.role() != Role.HEARD && function.role() != Role.NAME; i++) {
                Place own = kind(new Place(function, i));
                Place other =
                        use.argument(i) instanceof Var ? kind(first.computeIfAbsent(use.argument(i), any -> own)) : own;
                if (!other.equals(own)) {
                    sameKind.put(own, other);
                }
            }
        }
    }

    /** The argument of a name that is a key in its binder; -1 if there is none. */
    int key(NamedBinder named) {
        for (int i = 0; i < named.parameters().size(); i++) {
            if (places(named.name(), i).stream()
                            .anyMatch(it -> it.index() > 0 && it.function().role() != Role.HEARD)
                    && (reception(named.name()) == null
                            || places(named.name(), i).stream()
                                    .noneMatch(it -> it.function().role() == Role.HEARD))) {
                return i;
            }
        }
        return -1;
    }

    boolean isOfGoal(Function name) {
        return ofGoal.contains(name);
    }

    /** Whether the goal or a definition has the name, and not only other hypotheses. */
    boolean isCentral(Function name) {
        return central.contains(name);
    }

    /** Whether a count is directly in the body. */
    boolean hasCount(NamedBinder named) {
        return counting.computeIfAbsent(
                named.name(),
                any -> Rewriting.functions(named.body()).stream()
                        .map(names::of)
                        .anyMatch(it -> it != null && it.isCount()));
    }

    /** Whether a hypothesis that is no definition speaks of the function outside the counts of mailboxes. */
    boolean isConstrained(Object function) {
        return constrained.contains(function);
    }

    /** Whether a model may give the function any value at arguments that no instance mentions. */
    boolean isFree(Function function) {
        return switch (function.role()) {
            case STATE, STATE_PRIMED, INITIAL, HEARD, ENVIRONMENT -> !definitions.hasEquation(function);
            default -> false;
        };
    }

    /** A measure of how much it takes to justify the value of a term: 0 if it has neither names nor defined functions. */
    int intricacy(Term term) {
        if (!(term instanceof Apply apply)) {
            return 0;
        }
        Integer known = intricacies.get(term);
        if (known == null) {
            int sum = names.of(apply.symbol()) != null
                    ? 3
                    : definitions.of(apply.symbol()).isEmpty() ? 0 : 2;
            for (Term argument : apply.arguments()) {
                sum = Math.min(sum + intricacy(argument), Short.MAX_VALUE);
            }
            known = sum;
            intricacies.put(term, known);
        }
        return known;
    }

    private void noteHeard(Function heard) {
        if (heard.parameters().equals(List.of(Sort.PID, Sort.PID))) {
            receptions.put(heard, new Reception(heard, 0));
        }
        for (Definitions.Definition definition : definitions.of(heard)) {
            Rewriting.functions(definition.some().body()).stream()
                    .filter(it -> it.role() == Role.HEARD && !it.equals(heard))
                    .forEach(it -> rounds.put(heard, it));
        }
    }

    private void noteReception(NamedBinder named) {
        for (Term part : named.body().operands(Operator.AND)) {
            if (part instanceof Apply use
                    && use.symbol() instanceof Function heard
                    && heard.role() == Role.HEARD
                    && use.arity() == 2
                    && named.parameters().contains(use.argument(0))
                    && named.variables().contains(use.argument(1))) {
                receptions.putIfAbsent(
                        named.name(), new Reception(heard, named.parameters().indexOf(use.argument(0))));
            }
        }
    }

    private void collect(Term term, Set<Function> into, Predicate<NamedBinder> entersCount) {
        for (Function function : Rewriting.functions(term)) {
            NamedBinder named = names.of(function);
            if (into.add(function) && named != null && (!named.isCount() || entersCount.test(named))) {
                collect(named.body(), into, entersCount);
            }
        }
    }

    /** Each k for which a formula tests whether a position is below k, as for the liars or for a subgroup. */
    private static Set<Term> prefixes(List<Term> formulas) {
        Set<Term> ends = new LinkedHashSet<>();
        Rewriting.visit(Terms.and(formulas), part -> {
            if (part instanceof Apply test && test.free().size() == 1) {
                Var process = test.free().iterator().next();
                if (process.sort() == Sort.PID) {
                    end(test, Terms.apply(Function.POSITION, process)).ifPresent(ends::add);
                }
            }
        });
        return ends;
    }

    private static Optional<Term> end(Term test, Term position) {
        if (!(test instanceof Apply order && (order.is(Operator.LE) || order.is(Operator.LT)))
                || order.arguments().stream()
                        .noneMatch(side -> side.operands(Operator.ADD).contains(position))) {
            return Optional.empty();
        }
        Term slack = Terms.sub(
                Terms.sub(order.argument(1), order.argument(0)), Terms.integer(order.is(Operator.LT) ? 1 : 0));
        return Stream.of(Terms.add(slack, position, Terms.integer(1)), Terms.sub(position, slack))
                .filter(it -> it.free().isEmpty())
                .findFirst();
    }
}
