package dev.earshot.verifier.tla;

import static dev.earshot.verifier.tla.Blocks.cat;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.Coin;
import dev.earshot.verifier.logic.transition.Datum;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.InitialState;
import dev.earshot.verifier.logic.transition.RoundLayout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.Tense;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Writes what an algorithm does: its variables, its initial states, its rounds, and the step that joins them. */
final class AlgorithmText {
    private final ModuleContext module;
    private final RunVariables has;
    private final Hearing hearing;
    private final boolean mayThrow;
    private final List<RoundText> rounds = new ArrayList<>();
    private final List<String> lines = new ArrayList<>();
    private final Hearing.Rule assumed;

    /** The conjuncts of {@code Definedness}; absent if it cannot be exported. */
    private final Optional<List<String>> definedness;

    private final List<String> guards = new ArrayList<>();
    private boolean hasDefinedUpdates;

    AlgorithmText(ModuleContext module, Hearing hearing, ExportPlan plan) {
        this.module = module;
        this.has = module.variables;
        this.hearing = hearing;
        this.mayThrow = plan.mayThrow();
        lines.add("");
        lines.add(Unexportable.in("init", this::init));
        for (RoundRelation round : module.system.rounds()) {
            rounds.add(Unexportable.in(
                    "round " + round.name() + " at " + round.where(), () -> new RoundText(module, round)));
            lines.addAll(rounds.get(round.index()).lines());
        }
        lines.add(Blocks.title("What may be heard"));
        this.assumed = hearing.assumed(lines);
        this.definedness = module.unlessOmitted(plan.definedness(), this::defineDefinedness);
        defineNext();
    }

    /** The definitions, which come after the declarations and the helper methods. */
    List<String> lines() {
        return lines;
    }

    Hearing.Rule assumed() {
        return assumed;
    }

    /** The formula that no code throws; empty if none can, or if it cannot be exported. */
    Optional<String> definedness() {
        return definedness.filter(it -> !it.isEmpty()).map(Blocks::all);
    }

    /** The constraints on the constants, and the variables. */
    List<String> declarations() {
        List<String> declarations = new ArrayList<>();
        constraints(true).forEach(it -> declarations.add(cat("ASSUME ", it)));
        Map<String, String> variables = new LinkedHashMap<>();
        variables.put("state", "state[p] has the fields of process p");
        add(variables, has.hasRound(), "round", "the round that comes next");
        add(variables, has.hasPhase(), "phase", "counted from 0");
        add(
                variables,
                has.coordinator() != RunVariables.Coordinator.NONE,
                "coord",
                "who coordinates: any process, the same for all");
        add(variables, has.hasCommonCoin(), "commonCoin", "that of the round that comes next");
        add(
                variables,
                has.hasAlive(),
                "alive",
                "those whom all have heard" + (module.hasLies ? ", unaltered," : "") + " in every round so far");
        add(variables, has.hasInitial(), "initial", "the first state, of which claims speak");
        declarations.add("VARIABLES");
        Iterator<Map.Entry<String, String>> each = variables.entrySet().iterator();
        while (each.hasNext()) {
            Map.Entry<String, String> variable = each.next();
            declarations.add(
                    "  %-12s\\* %s".formatted(variable.getKey() + (each.hasNext() ? "," : ""), variable.getValue()));
        }
        declarations.add("vars == <<" + String.join(", ", variables.keySet()) + ">>");
        if (has.coordinator() == RunVariables.Coordinator.BY_NUMBER) {
            declarations.add(
                    "Coordinator(number) == IF number \\in DOMAIN coord THEN coord[number] ELSE InTurn(number)");
        }
        return declarations;
    }

    private static void add(Map<String, String> variables, boolean isNeeded, String name, String meaning) {
        if (isNeeded) {
            variables.put(name, meaning);
        }
    }

    /** The constraints that speak only of constants, or the others, which restrict the initial states. */
    private List<String> constraints(boolean ofConstants) {
        List<String> texts = new ArrayList<>();
        for (GuidedClaim constraint : module.system.constraints()) {
            Term formula = Formulas.tidied(constraint.at().get(0).formula());
            if (ofConstants
                    != Formulas.speaksOf(formula, it -> it.role() != Role.PARAMETER && it.role() != Role.RING)) {
                texts.add(Unexportable.in(
                        "\"" + constraint.name() + "\"",
                        () -> module.definition(in -> {
                            module.spellState(in.spellings, Tense.INITIAL, ModuleContext.process("state"));
                            return in.locals.around(in.show(formula));
                        })));
            }
        }
        return texts;
    }

    private String init() {
        List<String> parts = new ArrayList<>();
        addIf(parts, has.hasRound(), module.isNext(List.of(0)));
        addIf(parts, has.hasPhase(), "phase = 0");
        addIf(
                parts,
                has.coordinator() != RunVariables.Coordinator.NONE,
                has.coordinator() == RunVariables.Coordinator.BY_NUMBER
                        ? "coord \\in [0 .. Coordinators - 1 -> Proc]"
                        : "coord \\in Proc");
        addIf(parts, has.hasCommonCoin(), "commonCoin \\in BOOLEAN");
        addIf(parts, has.hasAlive(), "alive = Proc");
        InitialState initial = module.system.initial();
        Map<String, Datum> fields = module.fields(initial.process(), initial.updates());
        String start = module.names.define("Start");
        boolean[] hasChoices = {false};
        String first = module.definition(in -> {
            spellStart(in);
            List<String> values = new ArrayList<>();
            fields.forEach((name, value) ->
                    values.add(cat(name + " |-> ", in.values.of(value.map(it -> module.named(in, it))))));
            hasChoices[0] = in.locals.hasChoices();
            return in.locals.aroundValue(values.isEmpty() ? "<<>>" : Blocks.list("[", values, "]"));
        });
        String inputs =
                initial.input().map(it -> ValueTexts.all(it, any -> "Values")).orElse("{Null}");
        String choices = (hasChoices[0] ? "UNION {" : "{") + start + "(p, input) : input \\in Inputs}";
        parts.add("state \\in Product([p \\in Proc |-> " + choices + "])");
        addIf(parts, has.hasInitial(), "initial = state");
        parts.addAll(constraints(false));
        return String.join(
                "\n",
                Blocks.define("Inputs", inputs),
                Blocks.define(start + "(p, input)", first),
                Blocks.define("Init", Blocks.all(parts)));
    }

    private void spellStart(Expressions in) {
        InitialState initial = module.system.initial();
        in.locals.parameter(initial.process(), "p");
        String input = in.locals.reserve("input");
        initial.input().ifPresent(it -> in.spellings.layout(it, Tense.NOW, 1, (any, at) -> input));
        for (Coin coin : initial.coins()) {
            Supplier<String> toss = in.locals.choice(() -> in.locals.reserve("coin"), () -> "BOOLEAN");
            in.spellings.value(coin.function(), (any, at) -> toss.get());
        }
    }

    private static void addIf(List<String> parts, boolean isNeeded, String part) {
        if (isNeeded) {
            parts.add(part);
        }
    }

    private List<String> defineDefinedness() {
        List<String> own = new ArrayList<>();
        List<String> parts = new ArrayList<>();
        Term ofInit = Terms.and(RoundText.conditions(module.system.initial().defined(), any -> true));
        addIf(
                parts,
                !ofInit.equals(Literal.TRUE),
                Blocks.hang("\\A p \\in Proc, input \\in Inputs :", module.definition(in -> {
                    spellStart(in);
                    return in.locals.around(in.show(module.named(in, ofInit)));
                })));
        beforeHearing(true).ifPresent(parts::add);
        Optional<String> ofSend = beforeHearing(false).map(formula -> {
            String name = module.names.define("SendDefined");
            own.add(Blocks.define(name, formula));
            return name;
        });
        ofSend.ifPresent(parts::add);
        List<Optional<String>> ofUpdates =
                rounds.stream().map(round -> round.defineUpdateDefined(own)).toList();
        if (ofUpdates.stream().anyMatch(Optional::isPresent)) {
            hasDefinedUpdates = true;
            own.add(Blocks.define(
                    "Defined(p, HO)", module.byRound(i -> ofUpdates.get(i).orElse("TRUE"))));
            parts.add(
                    assumed.isOfEachAlone()
                            ? "\\A p \\in Proc : \\A HO \\in " + assumed.allowed() + "(p) : Defined(p, HO)"
                            : Blocks.hang(
                                    cat(
                                            "\\A step \\in ",
                                            hearing.steps("LAMBDA p, HO : {Defined(p, HO)}", assumed),
                                            " :"),
                                    "\\A p \\in Proc : step.state[p]"));
        }
        ofSend.filter(any -> mayThrow).ifPresent(guards::add);
        if (!own.isEmpty()) {
            lines.add(Blocks.title("When the code does not throw"));
            lines.addAll(own);
        }
        return parts;
    }

    private Optional<String> beforeHearing(boolean ofOutput) {
        Map<Integer, Term> readings = new LinkedHashMap<>();
        IntStream.range(0, rounds.size())
                .forEach(i -> readings.put(i, rounds.get(i).definedBeforeHearing(ofOutput)));
        readings.values().removeIf(Literal.TRUE::equals);
        return readings.isEmpty()
                ? Optional.empty()
                : Optional.of(module.definition(in -> in.locals.around(ClaimTexts.always(module, in, readings))));
    }

    private void defineNext() {
        lines.add(Blocks.title("One round"));
        String outcomes = module.byRound(i -> rounds.get(i).outcomes());
        if (mayThrow && hasDefinedUpdates) {
            guards.add("Defined(p, HO)");
        }
        lines.add(Blocks.define(
                "Outcomes(p, HO)",
                guards.isEmpty()
                        ? outcomes
                        : Blocks.branch("~(" + String.join(" /\\ ", guards) + ")", "{}", outcomes)));
        RoundLayout places = module.system.places();
        List<String> advance = new ArrayList<>();
        addIf(
                advance,
                has.hasRound(),
                cat("round' = ", module.byRound(i -> Names.quoted(module.rounds.get(places.place(i + 1))))));
        addIf(advance, has.hasPhase(), "phase' = " + atEndOfPhase("phase + 1", "phase"));
        addIf(
                advance,
                has.coordinator() != RunVariables.Coordinator.NONE,
                has.coordinator() == RunVariables.Coordinator.OF_PHASE
                        ? "coord' \\in " + atEndOfPhase("Proc", "{coord}")
                        : "UNCHANGED coord");
        addIf(advance, has.hasCommonCoin(), "commonCoin' \\in BOOLEAN");
        addIf(advance, has.hasInitial(), "UNCHANGED initial");
        lines.add(Blocks.define("Advance", Blocks.all(advance)));
        lines.add(Blocks.define("Next", Blocks.all(List.of(hearing.action(assumed), "Advance"))));
        lines.add("Spec == Init /\\ [][Next]_vars");
        addIf(lines, has.hasPhase(), "Bound == phase < Phases    \\* where TLC stops");
    }

    private String atEndOfPhase(String then, String otherwise) {
        return has.hasRound()
                ? "IF " + module.isNext(List.of(rounds.size() - 1)) + " THEN " + then + " ELSE " + otherwise
                : then;
    }
}
