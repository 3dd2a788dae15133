package dev.earshot.verifier.prove.reduction;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.Shadowed;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.prove.reduction.encoding.ClauseEncoding;
import dev.earshot.verifier.prove.smt.Effort;
import dev.earshot.verifier.prove.smt.Outcome;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.SearchResult;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * What is false in one structure is not proved, where the hypotheses describe that structure so that no other one can stand
 * in for it: one of the leaves is false too, whatever witnesses are chosen, and its clauses do not contradict each other.
 */
class CounterexamplesKeptTest {
    private static final int SEEDS = 40;
    private static final Effort LITTLE = new Effort(300_000, 600_000);
    private static final Prover PROVER = new Prover(new Settings(
            List.of(new Settings.Attempt(Tier.LEAN, LITTLE, 0), new Settings.Attempt(Tier.WHOLE, LITTLE, 0)),
            new Effort(5_000_000, 5_000_000),
            1,
            2,
            2));

    /** A random structure, what is known of it, and something that is false in it. */
    private static final class Trial {
        final SplittableRandom random;
        final int n;
        final Structure structure;
        final List<Labelled> known = new ArrayList<>();
        final Term wrong;

        Trial(long seed) {
            random = new SplittableRandom(seed);
            n = 1 + random.nextInt(2);
            // as many values as are searched among so many processes
            structure = Shadowed.structure(n, n + 1, random);
            describe(Sort.PID);
            describe(Shadowed.V);
            for (Function function : structure.functions()) {
                structure.table(function).forEach((arguments, value) -> {
                    Term at = Terms.apply(
                            function, arguments.stream().map(Trial::name).toList());
                    know(Terms.eq(at, name(value)));
                });
            }
            for (int i = 0; i < 2; i++) {
                Term formula = closed();
                know(Evaluator.holds(formula, structure) ? formula : Terms.not(formula));
            }
            Term formula = closed();
            wrong = Evaluator.holds(formula, structure) ? Terms.not(formula) : formula;
        }

        private void know(Term formula) {
            known.add(new Labelled("known", formula));
        }

        private Term closed() {
            Term term = new Shadowed(random, true).term(Sort.BOOL, 3).term();
            for (Var variable : Shadowed.VARIABLES) {
                term = random.nextBoolean() ? Terms.forAll(variable, term) : Terms.exists(variable, term);
            }
            return term;
        }

        /** There are these, in this order, and no others. */
        private void describe(Sort sort) {
            List<Term> all = structure.domain(sort).stream().map(Trial::name).toList();
            for (int i = 1; i < all.size(); i++) {
                know(
                        sort == Sort.PID
                                ? Terms.not(Terms.eq(all.get(i - 1), all.get(i)))
                                : Terms.lt(all.get(i - 1), all.get(i)));
            }
            Var any = Var.fresh("any", sort);
            know(Terms.forAll(
                    any, Terms.or(all.stream().map(it -> Terms.eq(any, it)).toList())));
        }

        private static Term name(Value value) {
            if (value instanceof Value.Truth truth) {
                return Literal.of(truth.value());
            }
            if (value instanceof Value.Int number) {
                return Terms.integer(number.value());
            }
            if (value instanceof Value.Constant constant) {
                return Terms.constant(constant.sort(), constant.toString());
            }
            Sort sort = value instanceof Value.Process ? Sort.PID : Shadowed.V;
            return Terms.apply(Function.of("the " + sort + " " + value, List.of(), sort, Role.ENVIRONMENT));
        }

        Sequent claiming(Term goal) {
            return new Sequent("random", known, new Labelled("goal", goal));
        }

        List<Task> tasks() {
            return Splitting.tasks(new Flattening(claiming(wrong)).plain());
        }

        /** Whether some leaf is false, in every alternative; leaves are looked at as changed. */
        boolean fails(List<Task> tasks, UnaryOperator<Term> change) {
            return tasks.stream()
                    .anyMatch(task -> task instanceof Leaf leaf
                            ? isFalse(leaf, change)
                            : ((Choice) task)
                                    .alternatives().stream()
                                            .allMatch(it -> fails(it.tasks().get(), change)));
        }

        private boolean isFalse(Leaf leaf, UnaryOperator<Term> change) {
            List<Labelled> hypotheses = leaf.hypotheses().stream()
                    .map(it -> new Labelled(it.label(), change.apply(it.formula())))
                    .toList();
            Term goal = change.apply(leaf.sequent().goal().formula());
            return PROVER.refute(new Sequent("leaf", hypotheses, new Labelled("goal", goal)), n)
                    instanceof SearchResult.Found;
        }

        /** Whether the clauses of some leaf do not contradict each other, in every alternative. */
        boolean isSatisfiable(List<Task> tasks, UnaryOperator<Term> change) {
            return tasks.stream()
                    .anyMatch(task -> task instanceof Leaf leaf
                            ? Stream.of(
                                            ClauseEncoding.WHOLE,
                                            ClauseEncoding.RICH,
                                            ClauseEncoding.NARROW,
                                            ClauseEncoding.QUORUMS)
                                    .map(encoding -> meaning(Clauses.of(leaf, encoding), change))
                                    .allMatch(
                                            all -> PROVER.satisfiable("clauses", all, n) instanceof SearchResult.Found)
                            : ((Choice) task)
                                    .alternatives().stream()
                                            .allMatch(it ->
                                                    isSatisfiable(it.tasks().get(), change)));
        }
    }

    /** What the clauses say, with counts for sizes of sets; what is true of all sets is left out, as are marks. */
    private static List<Labelled> meaning(List<Clause> clauses, UnaryOperator<Term> change) {
        Map<Function, Clause> members = SetAxiomsTest.members(clauses);
        List<Labelled> formulas = new ArrayList<>();
        for (Clause clause : clauses) {
            if (clause.variables().stream()
                    .noneMatch(variable -> variable.sort().equals(Sets.SET))) {
                Term formula = Terms.forAll(clause.variables(), SetAxiomsTest.withCounts(clause.matrix(), members));
                Term unmarked = Rewriting.replace(
                        formula,
                        (function, arguments) ->
                                function.role() == Role.SEED ? Literal.TRUE : Terms.apply(function, arguments));
                formulas.add(new Labelled(clause.origin(), change.apply(unmarked)));
            }
        }
        return formulas;
    }

    @Tag("medium")
    @Test
    void one_of_the_leaves_is_false_too() {
        for (long seed = 0; seed < SEEDS; seed++) {
            Trial trial = new Trial(seed);
            assertThat(trial.fails(trial.tasks(), UnaryOperator.identity()))
                    .as("seed " + seed + ": " + trial.claiming(trial.wrong))
                    .isTrue();
        }
    }

    @Tag("medium")
    @Test
    void one_process_for_all_that_exist_is_caught() {
        assertThat(missed((trial, tasks) -> trial.fails(tasks, CounterexamplesKeptTest::confused)))
                .isPositive();
    }

    private interface Look {
        boolean sees(Trial trial, List<Task> tasks);
    }

    private static int missed(Look look) {
        int missed = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            Trial trial = new Trial(seed);
            missed += look.sees(trial, trial.tasks()) ? 0 : 1;
        }
        return missed;
    }

    /** With one constant in the place of all those of its sort that were made, whatever they depend on. */
    private static Term confused(Term formula) {
        return Rewriting.replace(
                formula,
                (function, arguments) -> function.role() == Role.SKOLEM && function.result() != Sort.INT
                        ? Terms.apply(Function.of("one", List.of(), function.result(), Role.SKOLEM))
                        : Terms.apply(function, arguments));
    }

    @Tag("medium")
    @Test
    void the_clauses_of_a_false_leaf_do_not_contradict_each_other() {
        assertThat(missed((trial, tasks) -> trial.isSatisfiable(tasks, UnaryOperator.identity())))
                .isZero();
    }

    @Tag("medium")
    @Test
    void witnesses_that_depend_on_nothing_are_caught() {
        assertThat(missed((trial, tasks) -> trial.isSatisfiable(tasks, CounterexamplesKeptTest::confused)))
                .isPositive();
    }

    @Tag("medium")
    @Test
    void what_is_false_is_not_proved_and_much_of_what_is_true_is() {
        int proved = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            Trial trial = new Trial(seed);
            assertThat(PROVER.proveForAll(trial.claiming(trial.wrong)))
                    .as("seed " + seed + ": " + trial.claiming(trial.wrong))
                    .isNotInstanceOf(Outcome.Proved.class);
            proved += PROVER.proveForAll(trial.claiming(Terms.not(trial.wrong))) instanceof Outcome.Proved ? 1 : 0;
        }
        assertThat(proved).isGreaterThan(SEEDS / 2);
    }
}
