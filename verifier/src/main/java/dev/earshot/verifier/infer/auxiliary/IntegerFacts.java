package dev.earshot.verifier.infer.auxiliary;

import dev.earshot.verifier.infer.auxiliary.UpperBound.Origin;
import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.IntegerRange;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.MailboxOperator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.Layout;
import dev.earshot.verifier.logic.transition.RoundRelation;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.obligation.Premises;
import dev.earshot.verifier.prove.obligation.StateCell;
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

/** What a system says about its integers, as an {@link UpperBoundEstimator} looks it up. For one thread. */
final class IntegerFacts {
    /** Stands for {@code init} where a round is asked for. */
    static final int INIT = -1;

    /** How many terms may be estimated. After that all are unbounded, which ends the analysis. */
    private static final int STEPS = 200_000;

    private record Stated(int round, Term atom) {}

    private final RoundSystem system;
    private final List<GuidedClaim> invariants;
    private final AffineSymbols symbols;
    private final Map<Function, StateCell> cells = new HashMap<>();
    private final Set<Function> changing = new HashSet<>();
    private final Map<Term, List<LinearInequality>> facts = new HashMap<>();
    private final Map<Term, Set<Term>> parts = new HashMap<>();
    private final Map<Stated, List<LinearInequality>> stated = new HashMap<>();
    private final Set<String> consulted = new LinkedHashSet<>();
    private int steps;

    /** @param isTaken which invariants are taken to be true */
    IntegerFacts(RoundSystem system, Predicate<GuidedClaim> isTaken) {
        this.system = system;
        this.invariants = Stream.concat(system.presence().stream(), system.claims().stream())
                .filter(claim -> claim.isInvariant() && isTaken.test(claim))
                .toList();
        this.symbols = new AffineSymbols(system);
        add(StateCell.ofState(system));
        system.initial().input().ifPresent(input -> add(StateCell.of(input)));
        for (RoundRelation round : system.rounds()) {
            add(StateCell.ofArrivals(round));
            round.updates().stream()
                    .filter(it -> !it.value().equals(Terms.apply(it.function(), List.<Term>copyOf(it.arguments()))))
                    .forEach(update -> changing.add(update.function()));
        }
    }

    private void add(List<StateCell> more) {
        more.forEach(cell -> cells.put(cell.function(), cell));
    }

    RoundSystem system() {
        return system;
    }

    AffineSymbols symbols() {
        return symbols;
    }

    /** Takes a step from the budget, if there is one. */
    boolean spend() {
        return ++steps <= STEPS;
    }

    /** Whether the function may have another value in a later round, and is not the phase. */
    boolean isChanging(Function function) {
        return changing.contains(function) || function.role() == Role.OPERATOR;
    }

    List<LinearInequality> facts(Term condition) {
        return facts.computeIfAbsent(condition, it -> LinearInequality.of(it, List.of()));
    }

    /** The facts that speak of the term or of one of its parts. */
    List<LinearInequality> about(Term term, List<LinearInequality> all) {
        Set<Term> within = parts.computeIfAbsent(term, whole -> {
            Set<Term> found = new HashSet<>();
            Rewriting.visit(whole, found::add);
            return found;
        });
        return all.stream()
                .filter(fact -> !Collections.disjoint(
                        within, fact.nonNegative().factors().keySet()))
                .toList();
    }

    /** What invariants and {@code given} say of an integer, and what is known of a message that was picked. */
    List<LinearInequality> stated(int round, Apply atom) {
        return stated.computeIfAbsent(new Stated(round, atom), key -> {
            List<LinearInequality> found = new ArrayList<>();
            if (round == INIT) {
                new Premises(system)
                        .given()
                        .forEach(
                                it -> found.addAll(factsOn(atom, InputPreconditions.overInputs(system, it.formula()))));
            }
            for (GuidedClaim claim : round == INIT ? List.<GuidedClaim>of() : invariants) {
                if (found.addAll(
                        claim.at(round).map(at -> factsOn(atom, at.formula())).orElse(List.of()))) {
                    consulted.add(claim.name());
                }
            }
            for (Term argument : atom.arguments()) {
                if (argument instanceof Apply picked && picked.symbol() instanceof Function function) {
                    operator(round, function).ifPresent(it -> found.addAll(ofPicked(it, picked)));
                }
            }
            return found;
        });
    }

    /** The facts that a formula about all processes has on an integer, where that exists. */
    private List<LinearInequality> factsOn(Apply atom, Term formula) {
        StateCell cell = cells.get(atom.symbol());
        if (cell == null || !Rewriting.functions(formula).contains(cell.function())) {
            return List.of();
        }
        Set<Function> flags = Rewriting.functions(cell.guard());
        Term existing = Rewriting.replace(
                formula,
                (function, arguments) -> flags.contains(function) && function.result() == Sort.BOOL
                        ? Literal.TRUE
                        : Terms.apply(function, arguments));
        // the arguments of a map's entry include its key, which need not be a process
        List<Term> processes =
                atom.arguments().stream().filter(it -> it.sort() == Sort.PID).toList();
        return about(atom, LinearInequality.of(existing, processes));
    }

    private static List<LinearInequality> ofPicked(MailboxOperator operator, Apply picked) {
        Term wanted = operator.kind() == MailboxOperator.Kind.ANY
                ? Terms.and(operator.member(), operator.key())
                : operator.member();
        return LinearInequality.of(
                Rewriting.substitute(at(operator, picked.arguments(), wanted), operator.sender(), picked), List.of());
    }

    /** The names of the invariants that have given facts so far. */
    List<String> consulted() {
        return List.copyOf(consulted);
    }

    Optional<MailboxOperator> operator(int round, Function function) {
        return round == INIT
                ? Optional.empty()
                : system.rounds().get(round).operators().stream()
                        .filter(operator -> operator.function().equals(function))
                        .findFirst();
    }

    /** A part of an operator, for these receivers. */
    static Term at(MailboxOperator operator, List<Term> receivers, Term part) {
        Map<Var, Term> given = new HashMap<>();
        for (int i = 0; i < receivers.size(); i++) {
            given.put(operator.receivers().get(i), receivers.get(i));
        }
        return Rewriting.substitute(part, given);
    }

    /** What was sent, if the function is a part of what arrives. */
    Optional<Term> sent(int round, Function function, List<Term> arguments) {
        return round == INIT
                ? Optional.empty()
                : system.rounds().get(round).arrival().stream()
                        .flatMap(arrival -> arrival.sent().stream())
                        .filter(update -> update.function().equals(function))
                        .map(update -> update.at(arguments))
                        .filter(value -> !Rewriting.functions(value).contains(function))
                        .findFirst();
    }

    /** A bound on an input, on an altered message, or on another number that the code does not determine. */
    UpperBound ofEnvironment(Function function, int sign) {
        StateCell cell = cells.get(function);
        if (cell == null) {
            return UpperBound.ofAny(IntegerRange.ALL, sign, Origin.COMPUTED);
        }
        boolean isInput = system.initial()
                .input()
                .map(Layout::functions)
                .orElse(List.of())
                .contains(function);
        return UpperBound.ofAny(cell.range(), sign, isInput ? Origin.INPUT : Origin.ALTERED);
    }
}
