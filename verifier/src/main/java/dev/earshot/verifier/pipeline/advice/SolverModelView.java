package dev.earshot.verifier.pipeline.advice;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.StateVariable;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.verdict.Example;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * A structure of the solver, shown in the author's terms. It makes no Java objects, so it can show states that the code
 * cannot be in. What the structure leaves open has its default, as in executed counterexamples.
 */
record SolverModelView(RoundSystem system, Structure structure) {
    int n() {
        return structure.n();
    }

    Value value(Term term, Map<Var, Value> variables) {
        Structure.Builder complete = structure.toBuilder();
        for (Function function : Rewriting.functions(term)) {
            if (function.result() instanceof Sort.Values sort
                    && !structure.sorts().contains(sort)) {
                complete.values(sort, 1);
            }
            complete.otherwise(function, Value.defaultOf(function.result()));
        }
        return Evaluator.evaluate(term, complete.build(), variables);
    }

    boolean holds(Term formula, Map<Var, Value> variables) {
        return value(formula, variables).equals(new Value.Truth(true));
    }

    /** A Java value as the tables of runs print it. */
    String text(Datum datum, Map<Var, Value> variables) {
        if (datum instanceof Datum.Atom atom) {
            return value(atom.term(), variables).toString();
        }
        if (datum instanceof Datum.Maybe maybe) {
            return holds(maybe.present(), variables) ? text(maybe.content(), variables) : "-";
        }
        if (datum instanceof Datum.Product product) {
            StringJoiner text = new StringJoiner(", ", product.type().getSimpleName() + "[", "]");
            RecordComponent[] names = product.type().getRecordComponents();
            for (int i = 0; i < product.components().size(); i++) {
                String name = names == null || i >= names.length ? "" : names[i].getName() + "=";
                text.add(name + text(product.components().get(i), variables));
            }
            return text.toString();
        }
        if (datum instanceof Datum.Choice choice) {
            return choice.cases().stream()
                    .filter(each -> holds(each.guard(), variables))
                    .findFirst()
                    .map(each -> text(each.content(), variables))
                    .orElse("-");
        }
        if (datum instanceof Datum.Keyed) {
            return "{…}";
        }
        if (datum instanceof Datum.Table table) {
            StringJoiner text = new StringJoiner(",", "[", "]");
            for (int q = 0; q < n(); q++) {
                text.add(text(table.content(), with(variables, table.key(), q)));
            }
            return text.toString();
        }
        return datum instanceof Datum.Members members ? set(members.element(), members.body(), variables) : "-";
    }

    private String set(Var element, Term body, Map<Var, Value> variables) {
        StringJoiner text = new StringJoiner(",", "{", "}");
        for (int q = 0; q < n(); q++) {
            if (holds(body, with(variables, element, q))) {
                text.add(Integer.toString(q));
            }
        }
        return text.toString();
    }

    static Map<Var, Value> with(Map<Var, Value> variables, Var variable, int process) {
        Map<Var, Value> more = new HashMap<>(variables);
        more.put(variable, new Value.Process(process));
        return more;
    }

    /** The message of q as p gets it. */
    static Datum arriving(RoundRelation round, Term p, Term q) {
        return round.arrival()
                .map(arrival -> arrival.layout().read(List.of(p, q), Tense.NOW))
                .orElseGet(() -> round.message(q, p));
    }

    /**
     * The state with the names of its fields. Fields of which the structure says nothing are left out, unless all are such.
     *
     * @param what what the state shows, as the start of a sentence
     * @param round the place in the phase of the round that starts there
     */
    Example example(Example.Source source, String what, int round) {
        boolean isInitial = system.variables().stream().noneMatch(field -> isKnown(field.layout(), Tense.NOW))
                && !isKnown(Vocabulary.HEARD)
                && (system.initial()
                                .input()
                                .filter(it -> isKnown(it, Tense.NOW))
                                .isPresent()
                        || system.variables().stream().anyMatch(field -> isKnown(field.layout(), Tense.INITIAL)));
        List<Map<String, String>> processes = new ArrayList<>();
        for (int p = 0; p < n(); p++) {
            processes.add(isInitial ? initial(p) : process(p, system.rounds().get(round)));
        }
        StringBuilder caption = new StringBuilder(what).append(" (n=").append(n());
        for (Function parameter : system.parameters()) {
            caption.append(" " + Vocabulary.fieldOf(parameter) + "=" + value(Terms.apply(parameter), Map.of()));
        }
        if (isInitial) {
            caption.append(", initially");
        } else {
            caption.append(", before " + system.rounds().get(round).name());
            caption.append(" of phase " + value(Vocabulary.phase(), Map.of()));
            if (isKnown(Vocabulary.COORDINATOR)) {
                caption.append(
                        ", coordinator " + value(Terms.apply(Vocabulary.COORDINATOR, Vocabulary.phase()), Map.of()));
            }
        }
        boolean hasAfter =
                processes.stream().flatMap(it -> it.keySet().stream()).anyMatch(it -> it.endsWith("'"));
        return new Example(source, caption + (hasAfter ? "; ' is after the round)" : ")"), processes);
    }

    private Map<String, String> initial(int process) {
        Var p = Var.fresh("p", Sort.PID);
        Map<Var, Value> at = with(Map.of(), p, process);
        Map<String, String> values = new LinkedHashMap<>();
        system.initial()
                .input()
                .filter(input -> isKnown(input, Tense.NOW))
                .ifPresent(input -> values.put("input", text(input.read(p, Tense.NOW), at)));
        for (StateVariable field : system.variables()) {
            if (isKnown(field.layout(), Tense.INITIAL)) {
                values.put(field.name(), text(field.layout().read(p, Tense.INITIAL), at));
            }
        }
        return values;
    }

    private Map<String, String> process(int process, RoundRelation round) {
        Var p = round.process();
        Var q = round.sender();
        Map<Var, Value> at = with(Map.of(), p, process);
        Map<String, String> values = new LinkedHashMap<>();
        boolean isAnyState = system.variables().stream().noneMatch(field -> isKnown(field.layout(), Tense.NOW));
        for (StateVariable field : system.variables()) {
            if (isAnyState || isKnown(field.layout(), Tense.NOW)) {
                values.put(field.name(), text(field.layout().read(p, Tense.NOW), at));
            }
        }
        system.initial()
                .input()
                .filter(input -> isKnown(input, Tense.NOW))
                .ifPresent(input -> values.put("input", text(input.read(p, Tense.NOW), at)));
        if (isKnown(Vocabulary.ALIVE)) {
            values.put("alive", value(Terms.apply(Vocabulary.ALIVE, p), at).toString());
        }
        if (isKnown(Vocabulary.HEARD)) {
            values.put("heard", set(q, Vocabulary.heard(p, q), at));
            round.arrival().filter(it -> isKnown(it.layout(), Tense.NOW)).ifPresent(arrival -> {
                StringJoiner altered = new StringJoiner(", ", "{", "}");
                for (int sender = 0; sender < n(); sender++) {
                    Map<Var, Value> link = with(at, q, sender);
                    if (holds(Vocabulary.heard(p, q), link) && !holds(arrival.safe(), link)) {
                        altered.add("p" + sender + ": " + text(arriving(round, p, q), link));
                    }
                }
                values.put("altered", altered.toString());
            });
        }
        for (StateVariable field : system.variables()) {
            String after = text(field.layout().read(p, Tense.AFTER), at);
            if (isKnown(field.layout(), Tense.AFTER) && !after.equals(values.get(field.name()))) {
                values.put(field.name() + "'", after);
            }
        }
        return values;
    }

    private boolean isKnown(Layout layout, Tense moment) {
        return layout.functions().stream().map(moment::of).anyMatch(this::isKnown);
    }

    private boolean isKnown(Function function) {
        return structure.functions().contains(function);
    }
}
