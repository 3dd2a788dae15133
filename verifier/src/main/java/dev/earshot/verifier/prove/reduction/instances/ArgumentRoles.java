package dev.earshot.verifier.prove.reduction.instances;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Symbol;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.prove.reduction.schemes.BinderNames;
import dev.earshot.verifier.prove.reduction.schemes.NamedBinder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Tells which arguments of functions and names are receivers of messages, and which are keys of collections. */
final class ArgumentRoles {
    /** A function says that one of its arguments hears of somebody, or tests or counts only whom that argument hears. */
    record Reception(Function heard, int receiver) {}

    /** One of several arguments of a function, such as the receiver of a heard-of relation or the key of a map. */
    record Place(Function function, int index) {}

    /**
     * What a formula says of one of its variables.
     *
     * @param uses the applications that have it, and no later variable
     * @param places where it stands as a receiver, or inside the binders of the formula
     * @param isKey whether it stands nowhere else
     */
    record Subjects(List<Apply> uses, Set<Place> places, boolean isKey) {
        boolean isReceiver() {
            return places.stream().anyMatch(it -> it.function().role() == Role.HEARD);
        }
    }

    private final BinderNames names;
    private final Map<Symbol, Reception> receptions = new HashMap<>();
    private final Map<Function, Function> rounds = new HashMap<>();
    private final Map<List<Object>, Subjects> subjects = new HashMap<>();
    private final Map<Place, Set<Place>> places = new HashMap<>();
    private final Map<Place, Place> sameKind = new HashMap<>();

    ArgumentRoles(Set<Function> functions, BinderNames names, Definitions definitions) {
        this.names = names;
        functions.stream().filter(it -> it.role() == Role.HEARD).forEach(it -> noteHeard(it, definitions));
        names.all().forEach(this::noteReception);
        names.all().forEach(this::noteKinds);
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

    /** What the body says of the variable with this index; empty if nothing tells when that matters. */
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
                } else if (position == 0 && reception(use.symbol()) != null) {
                    inner.addAll(places(use.symbol(), 0));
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

    /** The argument of a name that is a key in its binder; -1 if there is none. */
    int key(NamedBinder named) {
        for (int i = 0; i < named.parameters().size(); i++) {
            Set<Place> own = places(named.name(), i);
            if (own.stream().anyMatch(it -> it.index() > 0)
                    && own.stream().noneMatch(it -> it.function().role() == Role.HEARD)) {
                return i;
            }
        }
        return -1;
    }

    /** The place that stands for all those that definitions fill with the same variable, as the keys of a map before and after. */
    private Place kind(Place place) {
        Place next = sameKind.get(place);
        return next == null ? place : kind(next);
    }

    private void noteHeard(Function heard, Definitions definitions) {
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

    private static List<Apply> applications(Term term) {
        List<Apply> uses = new ArrayList<>();
        Rewriting.visit(term, part -> {
            if (part instanceof Apply use && use.symbol() instanceof Function) {
                uses.add(use);
            }
        });
        return uses;
    }
}
