package dev.earshot.verifier.tla;

import static dev.earshot.verifier.tla.Blocks.cat;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Writes conditions on heard-of sets, and the steps that they allow. There are 2^(n * n) collections of heard-of sets, so
 * each conjunct is stated of as little as it needs: of one process's set, of the kernel, or of the whole collection.
 */
final class Hearing {
    private static final Function KERNEL = Function.of("kernel", List.of(Sort.PID), Sort.BOOL, Role.NAME);

    /** What a conjunct speaks of. */
    private enum Reach {
        OWN("", List.of("p", "HO")),
        KERNEL("Kernel", List.of("kernel")),
        ALL("Together", List.of("HOs"));

        private final String suffix;

        @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable
        private final List<String> parameters;

        Reach(String suffix, List<String> parameters) {
            this.suffix = suffix;
            this.parameters = parameters;
        }
    }

    /** The senders of one receiver, of which the kernel is the intersection. */
    private enum Senders {
        HEARD("Heard"),
        SAFE("Safe"),
        HONEST("Honest");

        private final String operator;

        Senders(String operator) {
            this.operator = operator;
        }

        Term has(Term receiver, Term sender) {
            return switch (this) {
                case HEARD -> Vocabulary.heard(receiver, sender);
                case SAFE -> Vocabulary.safelyHeard(receiver, sender);
                case HONEST ->
                    Terms.implies(Vocabulary.heard(receiver, sender), Vocabulary.safelyHeard(receiver, sender));
            };
        }
    }

    /**
     * What may be heard in some rounds.
     *
     * @param allowed the operator that gives the possible HO of a process
     * @param ofKernel the operators that must hold of the kernel
     * @param ofAll those that must hold of the collection
     */
    record Rule(String allowed, List<String> ofKernel, List<String> ofAll) {
        boolean isOfEachAlone() {
            return ofKernel.isEmpty() && ofAll.isEmpty();
        }
    }

    private final ModuleContext module;
    private final Senders senders;
    private final Var self = Var.fresh("p", Sort.PID);
    private final Map<String, String> defined = new HashMap<>();

    Hearing(ModuleContext module) {
        this.module = module;
        boolean countsLiars = module.system.assumptions().stream()
                .flatMap(it -> it.at().stream())
                .anyMatch(at -> Rewriting.contains(
                        at.formula(), it -> !asKernel(it, Senders.HONEST).equals(it)));
        // who stays alive depends on the safe kernel
        this.senders = !module.hasLies
                ? Senders.HEARD
                : countsLiars && !module.variables.hasAlive() ? Senders.HONEST : Senders.SAFE;
    }

    /** Defines the assumptions, which hold in every round. */
    Rule assumed(List<String> lines) {
        return rule(
                module.names.define("Allowed"),
                module.hasLies ? "AlteredHO" : "SUBSET Proc",
                new Rule("", List.of(), List.of()),
                module.system.assumptions(),
                OptionalInt.empty(),
                lines);
    }

    /** Defines the conditions of a good round at this place of the phase. */
    Rule good(String name, Rule assumed, List<GuidedClaim> conditions, int place, List<String> lines) {
        return rule(name, assumed.allowed() + "(p)", assumed, conditions, OptionalInt.of(place), lines);
    }

    private Rule rule(
            String name,
            String among,
            Rule known,
            List<GuidedClaim> conditions,
            OptionalInt place,
            List<String> lines) {
        Map<Reach, List<String>> operators = new EnumMap<>(Reach.class);
        operators.put(Reach.OWN, new ArrayList<>());
        operators.put(Reach.KERNEL, new ArrayList<>(known.ofKernel()));
        operators.put(Reach.ALL, new ArrayList<>(known.ofAll()));
        for (GuidedClaim condition : conditions) {
            operators.forEach((reach, all) -> Unexportable.in(
                            "\"" + condition.name() + "\"", () -> define(condition, reach, place, lines))
                    .ifPresent(all::add));
        }
        List<String> own = operators.getOrDefault(Reach.OWN, List.of()).stream()
                .map(it -> it + "(p, HO)")
                .toList();
        lines.add(Blocks.define(
                name + "(p)",
                own.isEmpty() ? among : cat("{", Blocks.hang("HO \\in " + among + " :", Blocks.all(own)), "}")));
        return new Rule(
                name, operators.getOrDefault(Reach.KERNEL, List.of()), operators.getOrDefault(Reach.ALL, List.of()));
    }

    /** Defines the conjuncts of this reach, unless they are defined, and gives the name; empty if there are none. */
    private Optional<String> define(GuidedClaim condition, Reach reach, OptionalInt place, List<String> lines) {
        Map<Integer, Term> readings = new LinkedHashMap<>();
        condition.at().stream()
                .filter(at -> place.isEmpty() || place.getAsInt() == at.round())
                .forEach(at ->
                        readings.put(at.round(), Terms.and(parts(at.formula()).getOrDefault(reach, List.of()))));
        readings.values().removeIf(Literal.TRUE::equals);
        if (readings.isEmpty()) {
            return Optional.empty();
        }
        String body = module.definition(in -> {
            spell(in, reach);
            return in.locals.around(
                    place.isPresent()
                            ? in.show(module.named(
                                    in, readings.values().iterator().next()))
                            : ClaimTexts.always(module, in, readings));
        });
        return Optional.of(defined.computeIfAbsent(reach + body, any -> {
            boolean isSplit =
                    condition.at().stream().anyMatch(at -> parts(at.formula()).size() > 1);
            String name = module.names.defineClaim(condition.name() + (isSplit ? " " + reach.suffix : ""));
            // good rounds have their line in the title, and derived ones have none
            lines.add(Blocks.comment(condition.name() + (place.isEmpty() ? ", " + condition.where() : "")));
            lines.add(Blocks.define(Blocks.call(name, reach.parameters), body));
            return name;
        }));
    }

    private void spell(Expressions in, Reach reach) {
        if (reach == Reach.OWN) {
            in.locals.parameter(self, "p");
            spellSets(in, (any, at) -> "HO");
        } else if (reach == Reach.ALL) {
            spellCollection(in);
        }
        in.spellings.set(KERNEL, (any, at) -> reach == Reach.ALL ? kernel() : "kernel");
        reach.parameters.stream().filter(it -> !it.equals("p")).forEach(in.locals::reserve);
    }

    /** Lets the definition speak of the collection HOs. */
    void spellCollection(Expressions in) {
        spellSets(in, ModuleContext.process("HOs"));
    }

    private void spellSets(Expressions in, Spellings.Place ofProcess) {
        in.spellings.set(Vocabulary.HEARD, module.hasLies ? Spellings.field(ofProcess, "heard") : ofProcess);
        in.spellings.set(Vocabulary.SAFELY_HEARD, module.hasLies ? Spellings.field(ofProcess, "safe") : ofProcess);
    }

    private Map<Reach, List<Term>> parts(Term formula) {
        Map<Reach, List<Term>> parts = new EnumMap<>(Reach.class);
        Term present = Rewriting.replace(
                formula,
                (function, at) -> function.equals(Vocabulary.ALIVE_AFTER)
                        ? Terms.and(Terms.apply(Vocabulary.ALIVE, at), Terms.apply(KERNEL, at))
                        : Terms.apply(function, at));
        for (Term conjunct : conjuncts(present)) {
            Optional<Term> own = ofOneProcess(conjunct);
            Term ofKernel = Rewriting.rewrite(conjunct, it -> asKernel(it, senders));
            Reach reach = own.isPresent() ? Reach.OWN : hears(ofKernel) ? Reach.ALL : Reach.KERNEL;
            parts.computeIfAbsent(reach, any -> new ArrayList<>()).add(own.orElse(ofKernel));
        }
        return parts;
    }

    /** Those under a universal quantifier too. */
    private static List<Term> conjuncts(Term formula) {
        return Formulas.conjuncts(formula).stream()
                .flatMap(it -> it instanceof Bind all && all.is(Binder.FOR_ALL)
                        ? conjuncts(all.body()).stream().map(part -> Terms.forAll(all.variables(), part))
                        : Stream.of(it))
                .toList();
    }

    static boolean hears(Term term) {
        return Formulas.speaksOf(term, it -> it.role() == Role.HEARD);
    }

    /** The condition on what p hears, if the conjunct says that it holds of every p. */
    private Optional<Term> ofOneProcess(Term conjunct) {
        Set<Term> receivers = new HashSet<>();
        Rewriting.visit(conjunct, part -> {
            if (part instanceof Apply apply
                    && apply.symbol() instanceof Function function
                    && function.role() == Role.HEARD) {
                receivers.add(apply.argument(0));
            }
        });
        if (receivers.size() > 1 || Formulas.speaksOf(conjunct, KERNEL::equals)) {
            return Optional.empty();
        }
        if (receivers.isEmpty()) {
            return Optional.of(conjunct);
        }
        Term receiver = receivers.iterator().next();
        if (receiver.free().isEmpty()) {
            return Optional.of(Terms.implies(Terms.eq(self, receiver), conjunct));
        }
        if (conjunct instanceof Bind all
                && all.is(Binder.FOR_ALL)
                && receiver instanceof Var variable
                && all.variables().contains(variable)) {
            List<Var> others =
                    all.variables().stream().filter(it -> !it.equals(variable)).toList();
            return Optional.of(Terms.forAll(others, Rewriting.substitute(all.body(), variable, self)));
        }
        return Optional.empty();
    }

    /** That every receiver has a process among its senders becomes the membership of that process in the kernel. */
    private static Term asKernel(Term term, Senders senders) {
        if (!(term instanceof Bind bind)
                || bind.is(Binder.COUNT)
                || bind.variables().size() > 1
                || bind.variable().sort() != Sort.PID) {
            return term;
        }
        boolean isAll = bind.is(Binder.FOR_ALL);
        Var sender = Var.fresh("q", Sort.PID);
        Term body = Terms.or(Formulas.disjuncts(isAll ? bind.body() : Terms.not(bind.body())));
        return TermPattern.match(senders.has(bind.variable(), sender), Set.of(sender), body)
                .map(found -> found.get(sender))
                .filter(it -> !it.free().contains(bind.variable()))
                .map(it -> isAll ? Terms.apply(KERNEL, it) : Terms.not(Terms.apply(KERNEL, it)))
                .orElse(term);
    }

    private String kernel() {
        return "Kernel(HOs, " + senders.operator + ")";
    }

    /** The formulas that the rule asks of the collection HOs, besides what it allows each process. */
    private List<String> joint(Rule rule) {
        return Stream.concat(
                        rule.ofKernel().stream().map(it -> it + "(" + kernel() + ")"),
                        rule.ofAll().stream().map(it -> it + "(HOs)"))
                .toList();
    }

    /** The set of the steps with the outcomes of this operator: records of a state and a kernel. */
    String steps(String outcomes, Rule rule) {
        boolean isJoint = !rule.ofAll().isEmpty();
        List<String> operators = isJoint ? rule.ofAll() : rule.ofKernel();
        List<String> calls = isJoint
                ? joint(rule)
                : operators.stream().map(it -> it + "(kernel)").toList();
        String condition = calls.size() == 1
                ? operators.get(0)
                : cat(isJoint ? "LAMBDA HOs : " : "LAMBDA kernel : ", Blocks.all(calls));
        return Blocks.call(
                isJoint ? "Together" : "ByKernel", List.of(outcomes, rule.allowed(), senders.operator, condition));
    }

    /** The action that gives the state and the alive processes after a round. */
    String action(Rule rule) {
        if (rule.isOfEachAlone() && !module.variables.hasAlive()) {
            return "state' \\in Alone(Outcomes, " + rule.allowed() + ")";
        }
        return Blocks.hang(
                cat("\\E step \\in ", steps("Outcomes", rule), " :"),
                "state' = step.state" + (module.variables.hasAlive() ? " /\\ alive' = alive \\cap step.kernel" : ""));
    }

    /** The set of the collections under which the step at hand is possible. */
    String causes(Rule rule) {
        List<String> conditions = new ArrayList<>(joint(rule));
        if (module.variables.hasAlive()) {
            conditions.add("alive' = alive \\cap " + kernel());
        }
        String own = rule.allowed() + "(p)";
        if (rule.isOfEachAlone()) {
            own = "{HO \\in " + own + " : state'[p] \\in Outcomes(p, HO)}";
        } else {
            conditions.add("\\A p \\in Proc : state'[p] \\in Outcomes(p, HOs[p])");
        }
        String all = "Product([p \\in Proc |-> " + own + "])";
        return conditions.isEmpty()
                ? all
                : cat("{", Blocks.hang("HOs \\in " + all + " :", Blocks.all(conditions)), "}");
    }
}
