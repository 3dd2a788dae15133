package dev.earshot.verifier.infer.auxiliary;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Which functions a value is computed from, through mailboxes and earlier rounds. */
final class DataDependencies {
    /** The parts of the definition of each function that stands for something else within a round. */
    private final Map<Function, List<Term>> meanings = new HashMap<>();

    private final Map<Function, List<Term>> updates = new HashMap<>();

    DataDependencies(RoundSystem system) {
        for (RoundRelation round : system.rounds()) {
            for (MailboxOperator operator : round.operators()) {
                add(meanings, operator.function(), operator.key());
                add(meanings, operator.function(), operator.member());
            }
            round.arrival().ifPresent(it -> it.sent().forEach(sent -> add(meanings, sent.function(), sent.value())));
            round.updates().forEach(update -> add(updates, update.function(), update.value()));
        }
        for (Layout.Update update : system.initial().updates()) {
            add(meanings, Tense.AFTER.of(update.function()), update.before());
        }
    }

    private static void add(Map<Function, List<Term>> definitions, Function function, Term part) {
        definitions.computeIfAbsent(function, any -> new ArrayList<>()).add(part);
    }

    /** The term with each state function replaced by what these updates make of it. */
    static Term updated(Term term, List<Layout.Update> updates, Tense moment) {
        Map<Function, Layout.Update> byFunction = new HashMap<>();
        updates.forEach(update -> byFunction.put(moment.of(update.function()), update));
        return Rewriting.replace(term, (function, arguments) -> {
            Layout.Update update = byFunction.get(function);
            return update == null ? Terms.apply(function, arguments) : update.at(arguments);
        });
    }

    /** The functions that a term reads, also by way of messages. */
    Set<Function> read(Term term) {
        return closure(Rewriting.functions(term), List.of(meanings));
    }

    /** These functions, and all that their values depend on. */
    Set<Function> sources(Collection<Function> functions) {
        return closure(functions, List.of(meanings, updates));
    }

    private static Set<Function> closure(Collection<Function> start, List<Map<Function, List<Term>>> definitions) {
        Set<Function> found = new LinkedHashSet<>(start);
        Deque<Function> open = new ArrayDeque<>(found);
        while (!open.isEmpty()) {
            Function next = open.remove();
            definitions.stream()
                    .flatMap(each -> each.getOrDefault(next, List.of()).stream())
                    .flatMap(part -> Rewriting.functions(part).stream())
                    .filter(found::add)
                    .forEach(open::add);
        }
        return found;
    }
}
