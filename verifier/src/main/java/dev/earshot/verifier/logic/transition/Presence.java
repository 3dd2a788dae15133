package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.Vocabulary.FoundNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Finds out when references are not null, and simplifies a system by that.
 *
 * <p>A flag that {@code init} sets and no round clears is always set; it is left out. For other flags, invariants of
 * the form <em>where {@code decided}, {@code decision} is set</em> are found by propositional reasoning. They simplify
 * all formulas about the start of a round, and are added to the system. They must be proved like any invariant, so the
 * way they were found is not trusted.
 */
public final class Presence {
    private static final int TRIES = 400;

    /** Where the condition function holds, or has the constant, the flag is set; without a condition, always. */
    private record Fact(Function condition, Term constant, Function flag) {
        Term premise(Term process, Tense moment) {
            if (condition == null) {
                return Literal.TRUE;
            }
            Term value = Terms.apply(moment.of(condition), process);
            return constant == null ? value : Terms.eq(value, constant);
        }

        Term at(Term process, Tense moment) {
            return Terms.implies(premise(process, moment), Terms.apply(moment.of(flag), process));
        }

        String name() {
            String field = flag.name().substring(0, flag.name().lastIndexOf(".set"));
            return condition == null
                    ? field + " is set"
                    : field + " is set where " + condition.name() + (constant == null ? "" : " is " + constant);
        }
    }

    private final RoundSystem system;
    /** What establishes the facts, and the rounds that must keep them. */
    private final List<Layout.Update> start;

    private final List<RoundRelation> rounds;

    private Presence(RoundSystem system) {
        this(system, 0);
    }

    private Presence(RoundSystem system, int from) {
        this.system = system;
        this.start = from == 0
                ? system.initial().updates()
                : system.rounds().get(from - 1).updates();
        this.rounds = system.rounds().subList(from, system.rounds().size());
    }

    /** An invariant of the same form that the opening round before this place establishes, if there is one. */
    public static Optional<GuidedClaim> since(RoundSystem system, int from, String name) {
        Presence later = new Presence(system, from);
        List<Fact> all = later.candidates();
        later.flags().forEach(flag -> all.add(new Fact(null, null, flag)));
        List<Fact> found = later.inductive(all);
        Var p = Var.fresh("p", Sort.PID);
        Term formula = Terms.forAll(
                p,
                Terms.and(found.stream()
                        .filter(fact -> fact.condition() == null || !found.contains(new Fact(null, null, fact.flag())))
                        .map(fact -> fact.at(p, Tense.NOW))
                        .toList()));
        return found.isEmpty()
                ? Optional.empty()
                : Optional.of(new GuidedClaim(
                        GuidedClaim.Kind.INVARIANT,
                        name,
                        system.rounds().get(from).where(),
                        later.rounds.stream()
                                .map(round -> new GuidedClaim.At(round.index(), formula, List.of()))
                                .toList()));
    }

    /**
     * The system simplified by what is known of null references, its terms tidied.
     *
     * @param kept flags that stay, even if the logic says that they are always set
     */
    public static RoundSystem use(RoundSystem system, Set<Function> kept) {
        RoundSystem tidy = system.map(Tidy.terms(), system.variables());
        RoundSystem without = new Presence(tidy).withoutFlagsAlwaysSet(kept);
        return new Presence(without).withFacts();
    }

    /** Restates a term about a system as it was read for the system that {@link #use} has made of it. */
    public static UnaryOperator<Term> restating(RoundSystem read, RoundSystem used) {
        Set<Function> dropped = new Presence(read).flags();
        dropped.removeAll(new Presence(used).flags());
        return setting(dropped).andThen(Tidy.terms())::apply;
    }

    private static void flags(Layout layout, Map<Function, List<Function>> found) {
        if (layout instanceof Layout.Maybe maybe) {
            if (!maybe.optional()) {
                found.put(maybe.present(), maybe.content().functions());
            }
            flags(maybe.content(), found);
        } else if (layout instanceof Layout.Product product) {
            product.components().forEach(component -> flags(component, found));
        } else if (layout instanceof Layout.Choice choice) {
            choice.cases().forEach(each -> flags(each.layout(), found));
        }
    }

    private Set<Function> flags() {
        return new LinkedHashSet<>(guarded().keySet());
    }

    /** For each flag, the functions that mean something only where it is set. */
    private Map<Function, List<Function>> guarded() {
        Map<Function, List<Function>> flags = new LinkedHashMap<>();
        system.variables().forEach(variable -> flags(variable.layout(), flags));
        return flags;
    }

    private static Term value(List<Layout.Update> updates, Function function) {
        return updates.stream()
                .filter(update -> update.function() == function)
                .findFirst()
                .orElseThrow()
                .value();
    }

    private RoundSystem withoutFlagsAlwaysSet(Set<Function> kept) {
        Set<Function> always = flags();
        always.removeAll(kept);
        always.removeIf(flag -> value(system.initial().updates(), flag) != Literal.TRUE);
        while (always.removeIf(flag -> system.rounds().stream()
                .anyMatch(round -> set(value(round.updates(), flag), always) != Literal.TRUE))) {
            // what was removed may have been needed to keep another flag set
        }
        List<StateVariable> variables = system.variables().stream()
                .map(variable -> new StateVariable(variable.name(), without(variable.layout(), always)))
                .toList();
        return system.map(setting(always).andThen(Tidy.terms())::apply, variables);
    }

    /** The term with these flags true, at any moment. */
    private static Term set(Term term, Set<Function> flags) {
        return setting(flags).apply(term);
    }

    private static UnaryOperator<Term> setting(Set<Function> flags) {
        Set<Function> all = new HashSet<>();
        for (Function flag : flags) {
            for (Tense moment : Tense.values()) {
                all.add(moment.of(flag));
            }
        }
        return Rewriting.rewriter(
                part -> part instanceof Apply apply && all.contains(apply.symbol()) ? Literal.TRUE : part);
    }

    private static Layout without(Layout layout, Set<Function> flags) {
        if (layout instanceof Layout.Maybe maybe) {
            Layout content = without(maybe.content(), flags);
            return flags.contains(maybe.present())
                    ? content
                    : new Layout.Maybe(maybe.present(), content, maybe.optional());
        }
        if (layout instanceof Layout.Product product) {
            return new Layout.Product(
                    product.type(),
                    product.components().stream()
                            .map(component -> without(component, flags))
                            .toList());
        }
        if (layout instanceof Layout.Choice choice) {
            return new Layout.Choice(
                    choice.kind(),
                    choice.cases().stream()
                            .map(each -> new Layout.Case(each.type(), without(each.layout(), flags)))
                            .toList());
        }
        return layout;
    }

    private RoundSystem withFacts() {
        List<Fact> facts = facts();
        Known known = new Known(facts, guarded());
        RoundSystem simplified = simplified(known);
        List<Fact> used = facts.stream().filter(known.used::contains).toList();
        List<Fact> kept = inductive(used).equals(used) ? used : facts;
        List<GuidedClaim> invariants = new ArrayList<>();
        for (Fact fact : kept) {
            Var p = Var.fresh("p", Sort.PID);
            Term formula = Terms.forAll(p, fact.at(p, Tense.NOW));
            List<GuidedClaim.At> everywhere = new ArrayList<>();
            for (RoundRelation round : system.rounds()) {
                everywhere.add(new GuidedClaim.At(round.index(), formula, List.of()));
            }
            CodePlace where = new CodePlace(
                    system.rounds().get(0).where().file(),
                    0,
                    system.rounds().get(0).where().packageName());
            invariants.add(new GuidedClaim(GuidedClaim.Kind.INVARIANT, fact.name(), where, everywhere));
        }
        return new RoundSystem(
                simplified.name(),
                simplified.variables(),
                simplified.parameters(),
                simplified.constraints(),
                simplified.initial(),
                simplified.rounds(),
                Stream.concat(
                                system.presence().stream(),
                                FoundNames.apart(invariants, FoundNames.taken(system)).stream())
                        .toList(),
                simplified.assumptions(),
                simplified.enforced(),
                simplified.claims(),
                simplified.terminations(),
                simplified.sequencing(),
                simplified.counters());
    }

    /**
     * A field may be always set only because another is set where its condition holds, and the reverse, as when they are
     * copied to each other inside records. Facts without a condition are used only then.
     */
    private List<Fact> facts() {
        List<Fact> conditional = inductive(candidates());
        List<Fact> all = new ArrayList<>();
        flags().stream()
                .filter(flag ->
                        flag.parameters().size() == 1 && value(system.initial().updates(), flag) == Literal.TRUE)
                .forEach(flag -> all.add(new Fact(null, null, flag)));
        if (all.isEmpty()) {
            return conditional;
        }
        all.addAll(candidates());
        List<Fact> found = inductive(all);
        List<Fact> mutual = found.stream()
                .filter(fact -> fact.condition() == null || !found.contains(new Fact(null, null, fact.flag())))
                .toList();
        return mutual.stream().anyMatch(fact -> fact.condition() != null && !conditional.contains(fact))
                ? mutual
                : conditional;
    }

    private List<Fact> candidates() {
        Set<Function> flags = flags();
        List<Fact> candidates = new ArrayList<>();
        for (Function condition : system.functions()) {
            if (condition.parameters().size() > 1 || flags.contains(condition)) {
                continue;
            }
            for (Function flag : flags) {
                if (condition.result() == Sort.BOOL) {
                    candidates.add(new Fact(condition, null, flag));
                } else if (condition.result() instanceof Sort.Enumeration kinds) {
                    kinds.constants()
                            .forEach(name -> candidates.add(new Fact(condition, Terms.constant(kinds, name), flag)));
                }
            }
        }
        return candidates;
    }

    /** The largest part of the facts that holds at the start and that each round keeps, as far as it is found. */
    private List<Fact> inductive(List<Fact> candidates) {
        List<Fact> facts = new ArrayList<>(candidates);
        facts.removeIf(fact -> !Tautology.isFound(goal(fact, start), TRIES));
        for (boolean changed = true; changed; ) {
            List<Fact> assumed = List.copyOf(facts);
            changed = facts.removeIf(fact ->
                    rounds.stream().anyMatch(round -> !Tautology.isFound(step(fact, round, assumed), TRIES)));
        }
        return facts;
    }

    private static Term goal(Fact fact, List<Layout.Update> updates) {
        Term condition = fact.condition() == null ? Literal.TRUE : value(updates, fact.condition());
        Term premise = fact.constant() == null ? condition : Terms.eq(condition, fact.constant());
        return Terms.implies(premise, value(updates, fact.flag()));
    }

    private static Term step(Fact fact, RoundRelation round, List<Fact> assumed) {
        Term goal = goal(fact, round.updates());
        Set<Term> hypotheses = new LinkedHashSet<>();
        Rewriting.visit(goal, part -> {
            if (part instanceof Bind some
                    && some.is(Binder.EXISTS)
                    && some.variables().size() == 1) {
                hypotheses.addAll(ifNone(some, goal));
            }
            if (part instanceof Apply apply && apply.arguments().size() == 1) {
                for (Fact known : assumed) {
                    if (apply.symbol() == known.condition() || apply.is(known.flag())) {
                        hypotheses.add(known.at(apply.argument(0), Tense.NOW));
                    }
                }
            }
        });
        return Terms.implies(Terms.and(List.copyOf(hypotheses)), goal);
    }

    /** A loop finds no message only if their number is 0: what that means for the comparisons in the formula. */
    private static List<Term> ifNone(Bind some, Term formula) {
        UnaryOperator<Term> emptied = Rewriting.rewriter(part -> part instanceof Bind count
                        && count.is(Binder.COUNT)
                        && some.variable().sort() == Sort.PID
                        && count.free().equals(some.free())
                        && Rewriting.instantiate(count, some.variables()) == some.body()
                ? Terms.integer(0)
                : part);
        List<Term> facts = new ArrayList<>();
        Rewriting.visit(formula, part -> {
            if (part instanceof Apply test
                    && test.sort() == Sort.BOOL
                    && test.arity() == 2
                    && test.argument(0).sort() == Sort.INT
                    && emptied.apply(test) != test) {
                facts.add(Terms.or(some, Terms.eq(test, emptied.apply(test))));
                facts.add(Terms.le(Terms.integer(0), Terms.n()));
            }
        });
        return facts;
    }

    private RoundSystem simplified(Known known) {
        UnaryOperator<Term> tidy = Tidy.terms();
        RoundSystem changed = system.map(term -> tidy.apply(known.simplify(term)), system.variables());
        // the initial state is where the facts start to hold, so it is left as it was
        return new RoundSystem(
                changed.name(),
                changed.variables(),
                changed.parameters(),
                system.constraints(),
                system.initial(),
                changed.rounds(),
                List.of(),
                changed.assumptions(),
                changed.enforced(),
                changed.claims(),
                changed.terminations(),
                changed.sequencing(),
                changed.counters());
    }

    /** Simplifies by the facts, and notes which were of use. */
    private static final class Known {
        private final Map<Function, List<Fact>> byFlag = new HashMap<>();
        private final Map<Function, Tense> moments = new HashMap<>();
        final Set<Fact> used = new LinkedHashSet<>();
        private final Map<Function, List<Function>> guarded;

        Known(List<Fact> facts, Map<Function, List<Function>> guarded) {
            this.guarded = guarded;
            for (Fact fact : facts) {
                for (Tense moment : Tense.values()) {
                    Function flag = moment.of(fact.flag());
                    moments.put(flag, moment);
                    byFlag.computeIfAbsent(flag, f -> new ArrayList<>()).add(fact);
                }
            }
        }

        Term simplify(Term term) {
            boolean concerned = Rewriting.functions(term).stream().anyMatch(byFlag::containsKey);
            return concerned ? Contextual.simplify(term, this::isSet) : term;
        }

        /**
         * Whether the condition lies behind the flag, also by way of the facts in use. Without the flag, a formula would
         * then depend on what is behind a null, which no Java state says.
         */
        private boolean guards(Function flag, Function condition) {
            List<Function> behind = guarded.get(flag);
            return behind.contains(condition)
                    || used.stream().anyMatch(it -> behind.contains(it.condition()) && guards(it.flag(), condition));
        }

        /** Whether the atom is a flag that is set where these terms are known to hold. */
        private boolean isSet(Term atom, Set<Term> holding) {
            if (!(atom instanceof Apply apply)
                    || !(apply.symbol() instanceof Function flag)
                    || !byFlag.containsKey(flag)) {
                return false;
            }
            for (Fact fact : byFlag.get(flag)) {
                if (fact.condition() == null
                        || (holding.contains(fact.premise(apply.argument(0), moments.get(flag)))
                                && !guards(fact.flag(), fact.condition()))) {
                    used.add(fact);
                    return true;
                }
            }
            return false;
        }
    }
}
