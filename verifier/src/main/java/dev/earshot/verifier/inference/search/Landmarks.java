package dev.earshot.verifier.inference.search;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.formula.Apply;
import dev.earshot.verifier.formula.Bind;
import dev.earshot.verifier.formula.Binder;
import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Operator;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Role;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.walk.Choices;
import dev.earshot.verifier.formula.walk.TermMemo;
import dev.earshot.verifier.transition.RoundRelation;
import dev.earshot.verifier.transition.StatedClaim;
import dev.earshot.verifier.transition.TransitionSystem;
import dev.earshot.verifier.transition.Vocabulary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * The quantities that the code compares with, and that invariants may therefore use: thresholds, phase numbers,
 * coordinators.
 */
final class Landmarks {
    /** A Java expression repeats shared parts, so one with more nodes is not suggested. */
    private static final int LARGEST_EXPRESSION = 200;

    /** Stands for the count in a threshold. */
    private static final Term COUNT = Terms.apply(Function.of("|…|", List.of(), Sort.INT, Role.NAME));

    /** Numbers that fields are compared with. */
    final Set<Quantity> bounds = new LinkedHashSet<>();

    final Set<Quantity> coordinators = new LinkedHashSet<>();
    /** Conditions on the phase and the parameters. */
    final Set<Formula> epochs = new LinkedHashSet<>();

    private final Set<Apply> thresholds = new LinkedHashSet<>();
    /** The Java of the constants; parameters are read of the process p. */
    private final Map<Term, String> names = new HashMap<>(Map.of(Terms.n(), "g.n()", Vocabulary.phase(), "g.phase()"));

    Landmarks(Protocol<?> protocol, TransitionSystem system) {
        Term phase = Vocabulary.phase();
        Stream.of(phase, Terms.add(phase, Terms.integer(1)), Terms.integer(0)).forEach(this::bound);
        Iterator<Function> symbols = system.parameters().iterator();
        for (String parameter : protocol.parameters().keySet()) {
            Term symbol = Terms.apply(symbols.next());
            names.put(symbol, "p." + parameter);
            bound(symbol);
        }
        for (RoundRelation round : system.rounds()) {
            Rewriting.visit(round.formula(), this::notice);
            round.updates().forEach(update -> assigned(update.value()));
        }
        system.initial().updates().forEach(update -> assigned(update.value()));
        Stream.of(system.assumptions(), system.claims(), given(system))
                .flatMap(List::stream)
                .flatMap(claim -> claim.at().stream())
                .forEach(at -> Rewriting.visit(at.formula(), this::notice));
    }

    private static List<StatedClaim> given(TransitionSystem system) {
        return system.constraints().stream()
                .filter(each -> Rewriting.functions(each.at().get(0).formula()).stream()
                        .anyMatch(it -> it.role() == Role.INITIAL))
                .toList();
    }

    /** That so many are enough, for each threshold of the code. */
    List<Formula> quorums(Subject member, Formula condition) {
        Quantity count = member.count(condition);
        Map<Term, String> known = new HashMap<>(names);
        known.put(COUNT, count.java());
        List<Formula> quorums = new ArrayList<>();
        for (Apply threshold : thresholds) {
            String enough = java(threshold.argument(1), known).orElseThrow()
                    + (threshold.is(Operator.LT) ? " > " : " >= ")
                    + java(threshold.argument(0), known).orElseThrow();
            Term term = Terms.rebuild(
                    threshold.symbol(), List.of(threshold.argument(0), with(threshold.argument(1), count.term())));
            quorums.add(new Formula.Atom(term, enough, "!(" + enough + ")", condition.size() + 2));
        }
        return quorums;
    }

    private static Term with(Term side, Term count) {
        return with(side, count, new TermMemo<>());
    }

    private static Term with(Term side, Term count, TermMemo<Term> done) {
        if (side.equals(COUNT)) {
            return count;
        }
        return side instanceof Apply apply
                ? done.of(
                        side,
                        any -> Terms.rebuild(
                                apply.symbol(),
                                apply.arguments().stream()
                                        .map(part -> with(part, count, done))
                                        .toList()))
                : side;
    }

    private void bound(Term term) {
        constant(term).ifPresent(bounds::add);
    }

    private void assigned(Term value) {
        if (value.sort() == Sort.INT) {
            Choices.outcomes(value).forEach(this::bound);
        }
    }

    private void notice(Term part) {
        if (!(part instanceof Apply apply)) {
            return;
        }
        if (apply.is(Vocabulary.COORDINATOR)) {
            constant(apply.argument(0))
                    .ifPresent(number -> coordinators.add(new Quantity(
                            apply,
                            "p.rotating(" + number.java() + ")",
                            Quantity.Style.OPERATORS,
                            Formula.Junction.TRUE)));
        } else if ((apply.is(Operator.LT) || apply.is(Operator.LE) || apply.is(Operator.EQ))
                && apply.argument(0).sort() == Sort.INT) {
            Optional<Quantity> left = constant(apply.argument(0));
            Optional<Quantity> right = constant(apply.argument(1));
            if (left.isPresent() && right.isPresent()) {
                epochs.add(left.get().atMost(right.get()));
                epochs.add(left.get().below(right.get()));
            } else if (apply.arguments().stream().anyMatch(Landmarks::isField)) {
                left.or(() -> right).ifPresent(bounds::add);
            } else {
                Term shape =
                        Rewriting.rewrite(apply, it -> it instanceof Bind bind && bind.is(Binder.COUNT) ? COUNT : it);
                threshold(shape);
                threshold(Terms.not(shape));
            }
        }
    }

    private static boolean isField(Term term) {
        return term instanceof Apply apply
                && apply.symbol() instanceof Function function
                && (function.role() == Role.STATE || function.role() == Role.INITIAL);
    }

    /** Keeps a comparison that says that the count is large. */
    private void threshold(Term shape) {
        if (shape instanceof Apply apply
                && (apply.is(Operator.LT) || apply.is(Operator.LE))
                && constant(apply.argument(1)).isEmpty()
                && constant(apply.argument(0)).isPresent()
                && constant(with(apply.argument(1), Terms.n())).isPresent()) {
            thresholds.add(apply);
        }
    }

    private Optional<Quantity> constant(Term term) {
        return java(term, names).map(java -> Quantity.number(term, java));
    }

    /** The Java of a linear term over what has names; empty if it is none. */
    private static Optional<String> java(Term term, Map<Term, String> names) {
        if (term instanceof Literal literal) {
            return Optional.of(literal.value() + (literal.value() == (int) literal.value() ? "" : "L"));
        }
        if (!(term instanceof Apply apply
                && (apply.is(Operator.ADD) || apply.is(Operator.MUL) || apply.is(Operator.DIV)))) {
            return Optional.ofNullable(names.get(term));
        }
        if (apply.size() > LARGEST_EXPRESSION) {
            return Optional.empty();
        }
        StringJoiner text = new StringJoiner(apply.is(Operator.ADD) ? " + " : apply.is(Operator.MUL) ? " * " : " / ");
        for (Term argument : apply.arguments()) {
            Optional<String> java = java(argument, names);
            if (java.isEmpty()) {
                return java;
            }
            boolean isBare = apply.is(Operator.ADD) || argument instanceof Literal || names.containsKey(argument);
            text.add(isBare ? java.get() : "(" + java.get() + ")");
        }
        return Optional.of(text.toString().replace("+ -", "- "));
    }
}
