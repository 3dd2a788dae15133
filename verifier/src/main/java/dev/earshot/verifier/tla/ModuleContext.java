package dev.earshot.verifier.tla;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.HelperCall;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.StateVariable;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What the definitions of one module share: the names, the variables, and how the functions of the system are written. */
final class ModuleContext {
    final RoundSystem system;
    final RunVariables variables;
    final Names names = new Names();
    final Spellings spellings = new Spellings();
    final Helpers helpers;
    final String name;

    /** By the name of its field, the constant for each parameter. */
    final Map<String, String> parameters = new LinkedHashMap<>();

    /** The name of each round, by its place. */
    final List<String> rounds = new ArrayList<>();

    /** Whether messages may be altered. */
    final boolean hasLies;

    /** What is left out, each with its reason. */
    final List<String> omissions = new ArrayList<>();

    ModuleContext(RoundSystem system, List<HelperCall> calls) {
        this.system = system;
        this.variables = RunVariables.of(system);
        this.hasLies = system.rounds().stream().anyMatch(it -> it.arrival().isPresent());
        this.name = names.define(system.name());
        for (Function parameter : system.parameters()) {
            String constant = names.define(Vocabulary.fieldOf(parameter));
            parameters.put(Vocabulary.fieldOf(parameter), constant);
            spellings.value(parameter, (in, at) -> constant);
        }
        system.rounds().forEach(round -> rounds.add(names.define(round.name())));
        spellGroup();
        spellState(spellings, Tense.NOW, process("state"));
        spellState(spellings, Tense.AFTER, process("state'"));
        spellState(spellings, Tense.INITIAL, process("initial"));
        this.helpers = new Helpers(this, calls);
    }

    private void spellGroup() {
        spellings.value(Function.N, (in, at) -> "N");
        spellings.value(Function.NUMBER, (in, at) -> in.show(at.get(0), Expressions.Level.ATOM));
        spellings.value(Function.POSITION, (in, at) -> in.show(at.get(0), Expressions.Level.ATOM));
        spellings.value(Function.IN_TURN, (in, at) -> Blocks.cat("InTurn(", in.show(at.get(0)), ")"));
        spellings.value(Vocabulary.PHASE, (in, at) -> "phase");
        spellings.value(
                Vocabulary.COORDINATOR,
                (in, at) -> variables.coordinator() == RunVariables.Coordinator.BY_NUMBER
                        ? Blocks.cat("Coordinator(", in.show(at.get(0)), ")")
                        : "coord");
        spellings.set(Vocabulary.ALIVE, (in, at) -> "alive");
        spellings.set(Vocabulary.ALIVE_AFTER, (in, at) -> "alive'");
        system.rounds().stream()
                .flatMap(round -> round.coins().stream())
                .filter(RunVariables::isCommon)
                .forEach(coin -> spellings.value(coin.function(), (in, at) -> "commonCoin"));
    }

    /** What the function of processes has for the first argument. */
    static Spellings.Place process(String function) {
        return (in, at) -> Blocks.cat(function, "[", in.show(at.get(0)), "]");
    }

    /** Spells the fields, given the place of a process's record. */
    void spellState(Spellings into, Tense tense, Spellings.Place process) {
        system.variables()
                .forEach(field -> Unexportable.in("the field " + field.name(), () -> {
                    into.layout(field.layout(), tense, 1, Spellings.field(process, Names.identifier(field.name())));
                    return field;
                }));
    }

    /** The value of each field after these updates. */
    Map<String, Datum> fields(Var process, List<Layout.Update> updates) {
        Map<String, Datum> fields = new LinkedHashMap<>();
        for (StateVariable field : system.variables()) {
            Datum before = field.layout().read(process, Tense.NOW).map(Formulas::tidied);
            fields.put(
                    Names.identifier(field.name()),
                    before.map(term -> Formulas.tidied(Formulas.updated(term, updates))));
        }
        return fields;
    }

    /** Writes a definition. A draft comes first, which finds the terms that are worth a local name. */
    String definition(java.util.function.Function<Expressions, String> text) {
        Expressions draft = new Expressions(spellings, names, Optional.empty());
        var unused = text.apply(draft);
        return text.apply(new Expressions(spellings, names, Optional.of(draft)));
    }

    /** The term with the author's methods in it. */
    Term named(Expressions in, Term term) {
        return helpers.restoring(in, UnaryOperator.identity()).apply(term);
    }

    /** The text of a closed formula. */
    String formula(Term formula) {
        return definition(in -> in.locals.around(in.show(named(in, formula))));
    }

    /** That one of these rounds comes next. */
    String isNext(List<Integer> places) {
        List<String> quoted =
                places.stream().map(it -> Names.quoted(rounds.get(it))).toList();
        return quoted.size() == 1 ? "round = " + quoted.get(0) : Blocks.list("round \\in {", quoted, "}");
    }

    /** The text of the round that comes next. */
    String byRound(IntFunction<String> text) {
        if (!variables.hasRound()) {
            return text.apply(0);
        }
        return IntStream.range(0, rounds.size())
                .mapToObj(i -> Blocks.cat(i == 0 ? "CASE " : "  [] ", isNext(List.of(i)), " -> ", text.apply(i)))
                .collect(Collectors.joining("\n"));
    }

    /** The text, unless it cannot be exported; that is then noted. */
    <T> Optional<T> unlessOmitted(String what, Supplier<T> text) {
        try {
            return Optional.of(text.get());
        } catch (Unexportable e) {
            omissions.add(what + ": " + e.reason());
            return Optional.empty();
        }
    }
}
