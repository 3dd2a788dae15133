package dev.earshot.verifier.logic.formula;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.earshot.verifier.logic.formula.Shadowed.Formula;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Variables of one identity bound in each other, beside each other, and free beside where they are bound. */
class ScopeTest {
    private static final int SEEDS = 2_000;
    private static final Var P = Shadowed.VARIABLES.get(0);
    private static final Var Q = Shadowed.VARIABLES.get(1);

    private static Formula formula(SplittableRandom random) {
        return new Shadowed(random, true).term(Sort.BOOL, 2 + random.nextInt(4));
    }

    private static Term decided(Term process) {
        return Terms.apply(Shadowed.DECIDED, process);
    }

    /** Adds the variables that are free and bound in the term, told without what terms know of themselves. */
    private static void check(Term term, Set<Var> free, Set<Var> bound, int[] parts) {
        parts[0]++;
        if (term instanceof Var variable) {
            free.add(variable);
        } else if (term instanceof Apply apply) {
            for (Term argument : apply.arguments()) {
                Set<Var> freeThere = new HashSet<>();
                Set<Var> boundThere = new HashSet<>();
                check(argument, freeThere, boundThere, parts);
                free.addAll(freeThere);
                bound.addAll(boundThere);
            }
        } else if (term instanceof Bind bind) {
            check(bind.body(), free, bound, parts);
            assertThat(bound).as("bound within " + term).doesNotContainAnyElementsOf(bind.variables());
            bind.variables().forEach(free::remove);
            bound.addAll(bind.variables());
        }
        assertThat(Collections.disjoint(free, bound))
                .as(term + " has a variable free and bound")
                .isTrue();
    }

    /** How many of the rewritten terms have, in some random structure, another value than they should. */
    private static int wrong(BiFunction<Formula, SplittableRandom, Formula> rewriting) {
        int wrong = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            Formula rewritten = rewriting.apply(formula(random), random);
            for (int trial = 0; trial < 3; trial++) {
                Structure structure = Shadowed.structure(random);
                Map<Var, Value> values = Shadowed.values(structure, random);
                if (!Evaluator.evaluate(rewritten.term(), structure, values)
                        .equals(rewritten.meaning().in(structure, values))) {
                    wrong++;
                }
            }
        }
        return wrong;
    }

    @Test
    void no_variable_is_free_and_bound_in_a_term_nor_bound_within_where_it_is_bound() {
        int[] parts = new int[1];
        for (long seed = 0; seed < SEEDS; seed++) {
            check(formula(new SplittableRandom(seed)).term(), new HashSet<>(), new HashSet<>(), parts);
        }
        assertThat(parts[0]).isGreaterThan(20_000);
    }

    @Tag("medium")
    @Test
    void a_term_means_what_the_rules_of_scope_say() {
        assertThat(wrong((formula, random) -> formula)).isZero();
    }

    @Tag("medium")
    @Test
    void a_substitution_changes_free_variables_only_and_is_not_captured() {
        assertThat(wrong((formula, random) -> {
                    Formula p = new Shadowed(random, true).term(Sort.PID, 3);
                    Formula q = new Shadowed(random, true).term(Sort.PID, 3);
                    Term substituted = Rewriting.substitute(formula.term(), Map.of(P, p.term(), Q, q.term()));
                    return new Formula(substituted, (structure, values) -> {
                        Map<Var, Value> changed = new HashMap<>(values);
                        changed.put(P, p.meaning().in(structure, values));
                        changed.put(Q, q.meaning().in(structure, values));
                        return formula.meaning().in(structure, changed);
                    });
                }))
                .isZero();
    }

    @Tag("medium")
    @Test
    void functions_are_replaced_below_binders_of_what_they_are_applied_to() {
        assertThat(wrong((formula, random) -> {
                    Term replaced = Rewriting.replace(
                            formula.term(),
                            (function, arguments) -> function == Shadowed.DECIDED
                                    ? somebodyHears(arguments.get(0))
                                    : Terms.apply(function, arguments));
                    return new Formula(
                            replaced, (structure, values) -> formula.meaning().in(heard(structure), values));
                }))
                .isZero();
    }

    /** With a binder of its own, of a variable that terms use too. */
    private static Term somebodyHears(Term process) {
        Var listener = process.free().contains(P) ? process.free().contains(Q) ? Var.fresh("p", Sort.PID) : Q : P;
        return Terms.exists(listener, Terms.apply(Shadowed.HO, listener, process));
    }

    /** The structure in which those have decided that somebody hears of. */
    private static Structure heard(Structure structure) {
        Structure.Builder changed = structure.toBuilder();
        for (Value q : structure.domain(Sort.PID)) {
            boolean heard = structure.domain(Sort.PID).stream()
                    .anyMatch(p ->
                            structure.valueOf(Shadowed.HO, List.of(p, q)).equals(Optional.of(new Value.Truth(true))));
            changed.set(Shadowed.DECIDED, List.of(q), new Value.Truth(heard));
        }
        return changed.build();
    }

    @Tag("medium")
    @Test
    void a_rule_is_applied_below_binders() {
        assertThat(wrong((formula, random) -> new Formula(
                        Rewriting.rewrite(
                                formula.term(),
                                part -> part instanceof Apply apply && apply.is(Operator.AND)
                                        ? Terms.not(Terms.or(apply.arguments().stream()
                                                .map(Terms::not)
                                                .toList()))
                                        : part),
                        formula.meaning())))
                .isZero();
    }

    @Test
    void a_rule_that_gives_a_variable_of_its_own_is_refused() {
        Term term = Terms.exists(P, decided(Terms.apply(Shadowed.LEADER, P)));

        assertThatThrownBy(() -> Rewriting.rewrite(
                        term, part -> part instanceof Apply apply && apply.is(Shadowed.LEADER) ? Q : part))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("a rule gave p for leader(p), with the variable p that is not free there, so that a binder"
                        + " around could capture it");
        assertThatThrownBy(() -> Rewriting.replace(
                        term,
                        (function, arguments) -> function == Shadowed.LEADER ? Q : Terms.apply(function, arguments)))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void a_binder_that_keeps_its_variables_whatever_comes_below_is_caught() {
        int[] captured = new int[1];
        int wrong = wrong((formula, random) -> {
            Formula p = new Shadowed(random, true).term(Sort.PID, 1);
            Term naive = naively(formula.term(), p.term(), captured);
            return new Formula(naive, (structure, values) -> {
                Map<Var, Value> changed = new HashMap<>(values);
                changed.put(P, p.meaning().in(structure, values));
                return formula.meaning().in(structure, changed);
            });
        });
        assertThat(captured[0]).isGreaterThan(50);
        assertThat(wrong).isGreaterThan(5);
    }

    /** The mutant: the replacement is put below binders of its own variables. */
    private static Term naively(Term term, Term replacement, int[] captured) {
        if (term == P) {
            return replacement;
        }
        if (term instanceof Apply apply) {
            List<Term> arguments = new ArrayList<>();
            apply.arguments().forEach(argument -> arguments.add(naively(argument, replacement, captured)));
            return Terms.rebuild(apply.symbol(), arguments);
        }
        if (!(term instanceof Bind bind) || !bind.free().contains(P)) {
            return term;
        }
        if (!Collections.disjoint(bind.variables(), replacement.free())) {
            captured[0]++;
        }
        return Terms.rebind(bind.binder(), bind.variables(), naively(bind.body(), replacement, captured));
    }

    @Test
    void a_term_built_twice_is_one_object_though_a_variable_had_to_give_way() {
        Term some = Terms.exists(P, decided(P));

        Term once = Terms.exists(P, Terms.and(some, Terms.apply(Shadowed.FLAG, P)));

        assertThat(Terms.exists(P, Terms.and(some, Terms.apply(Shadowed.FLAG, P))))
                .isSameAs(once);
        assertThat(once.toString()).isEqualTo("exists p. (exists p1. decided(p1)) && flag(p)");
    }
}
