package dev.earshot.verifier.prove.reduction;

import static dev.earshot.verifier.logic.formula.Terms.apply;
import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Bind;
import dev.earshot.verifier.logic.formula.Binder;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.prove.reduction.derivation.DerivationTrail;
import dev.earshot.verifier.prove.reduction.encoding.ClauseEncoding;
import dev.earshot.verifier.prove.reduction.senders.SenderCountBounds;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The axioms of sets against their meaning: random concrete sets, sizes by counting, witnesses by search. */
class SetAxiomsTest {
    private static Function predicate(String name) {
        return Function.of(name, List.of(Sort.PID), Sort.BOOL, Role.STATE);
    }

    /** The axiom said of predicates: sizes are counts, and the witness is some process. */
    private static Term meaning(Clause axiom) {
        Map<Term, Function> predicates = new HashMap<>();
        List<Var> processes = new ArrayList<>();
        for (Var variable : axiom.variables()) {
            if (variable.sort() == Sort.PID) {
                processes.add(variable);
            } else {
                predicates.put(variable, predicate("in " + variable.name()));
            }
        }
        Var witness = Var.fresh("w", Sort.PID);
        Term body = Rewriting.rewrite(axiom.matrix(), part -> {
            if (!(part instanceof Apply application) || !(application.symbol() instanceof Function function)) {
                return part;
            }
            if (function == Sets.CARD) {
                Var q = Var.fresh("q", Sort.PID);
                return Terms.count(q, apply(predicates.get(application.argument(0)), q));
            }
            if (function == Sets.IN) {
                return apply(predicates.get(application.argument(1)), application.argument(0));
            }
            return part;
        });
        return Terms.forAll(processes, Terms.exists(witness, withWitness(body, any -> witness)));
    }

    private static Term withWitness(Term term, UnaryOperator<Term> witness) {
        if (term instanceof Bind bind) {
            return Terms.rebind(bind.binder(), bind.variables(), withWitness(bind.body(), witness));
        }
        if (!(term instanceof Apply apply)) {
            return term;
        }
        if (apply.symbol() instanceof Function function && function.role() == Role.SKOLEM) {
            return witness.apply(term);
        }
        List<Term> arguments = new ArrayList<>();
        apply.arguments().forEach(argument -> arguments.add(withWitness(argument, witness)));
        return Terms.rebuild(apply.symbol(), arguments);
    }

    private static Structure random(long seed) {
        Random random = new Random(seed);
        int n = 1 + random.nextInt(5);
        Structure.Builder builder = Structure.of(n);
        for (String name : List.of("in s", "in t", "in u")) {
            double density = random.nextInt(5) / 4.0;
            for (int i = 0; i < n; i++) {
                builder.set(
                        predicate(name), List.of(new Value.Process(i)), new Value.Truth(random.nextDouble() < density));
            }
        }
        return builder.build();
    }

    @Tag("medium")
    @Test
    void every_axiom_of_all_sets_holds_of_random_sets() {
        List<Clause> axioms = SetAxioms.ofAllSets(ClauseEncoding.RICH);

        assertThat(axioms.stream().map(Clause::origin).distinct()).hasSize(15);
        for (long seed = 0; seed < 100; seed++) {
            Structure structure = random(seed);
            for (Clause axiom : axioms) {
                assertThat(Evaluator.holds(meaning(axiom), structure))
                        .as(axiom + " in, seed " + seed + "\n" + structure)
                        .isTrue();
            }
        }
    }

    @Test
    void the_tiers_that_go_by_senders_have_no_other_axioms_of_all_sets() {
        Stream<String> known = SetAxioms.ofAllSets(ClauseEncoding.LEAN).stream()
                .map(it -> it.formula().toString());

        assertThat(Stream.of(ClauseEncoding.SENDERS, ClauseEncoding.NARROW)
                        .flatMap(tier -> SetAxioms.ofAllSets(tier).stream()))
                .extracting(it -> it.formula().toString())
                .isSubsetOf(known.toList());
    }

    private static final Function SAID = Function.of("said", List.of(Sort.PID, Sort.PID), Sort.INT, Role.ENVIRONMENT);
    private static final Function X_AFTER = Function.of("x'", List.of(Sort.PID), Sort.INT, Role.STATE_PRIMED);

    /** What is said of counts of altered messages, from hypotheses that are false in the structures of this test. */
    private static List<Term> bySenders(boolean withExceptions) {
        Var p = Var.fresh("p", Sort.PID);
        Var q = Var.fresh("q", Sort.PID);
        Term unaltered = Terms.forAll(List.of(p, q), Terms.eq(apply(SAID, p, q), apply(X, q)));
        Term fewLie = Terms.le(Terms.count(q, Terms.and(apply(FLAG, q), apply(HO, q, q))), Terms.integer(1));
        Term manyAreHeard = Terms.le(Terms.integer(2), Terms.count(q, apply(HO, q, q)));
        Sets sets = new Sets(
                ClauseEncoding.NARROW,
                new SenderCountBounds(List.of(unaltered, fewLie, manyAreHeard), UnaryOperator.identity()),
                new DerivationTrail());
        counts().forEach(sets::withoutCounts);
        sets.withoutCounts(Terms.count(q, Terms.and(apply(HO, p, q), Terms.eq(apply(SAID, p, q), apply(X, p)))));
        sets.withoutCounts(Terms.count(q, Terms.eq(apply(X_AFTER, q), apply(X, p))));
        Map<Function, Clause> members = members(sets.definitions());
        List<Function> exceptions = new ArrayList<>();
        List<Term> meanings = new ArrayList<>();
        for (Clause clause : sets.definitions()) {
            List<Function> functions = List.copyOf(Rewriting.functions(clause.matrix()));
            functions.stream().filter(it -> it.role() == Role.SKOLEM).forEach(exceptions::add);
            if (functions.stream().noneMatch(it -> it.role() == Role.SEED)) {
                Var w = Var.fresh("w", Sort.PID);
                Term meant = withCounts(withWitness(clause.matrix(), any -> w), members);
                meanings.add(Terms.forAll(
                        clause.variables(), withExceptions ? Terms.exists(w, meant) : Terms.forAll(w, meant)));
                assertThat(exceptionsDependOnAll(clause)).as(clause.toString()).isTrue();
            }
        }
        assertThat(exceptions).hasSizeGreaterThan(20).doesNotHaveDuplicates();
        return meanings;
    }

    private static boolean exceptionsDependOnAll(Clause clause) {
        return !Rewriting.contains(
                clause.matrix(),
                part -> part instanceof Apply apply
                        && apply.symbol() instanceof Function function
                        && function.role() == Role.SKOLEM
                        && !part.free().equals(clause.matrix().free()));
    }

    @Test
    void what_is_said_of_mailboxes_and_their_senders_holds_whoever_lies_and_not_without_the_exceptions() {
        Term right = Terms.and(bySenders(true));
        Term wrong = Terms.and(bySenders(false));

        assertThat(LongStream.range(0, 40).mapToObj(SetAxiomsTest::state))
                .allMatch(state -> Evaluator.holds(right, state))
                .anyMatch(state -> !Evaluator.holds(wrong, state));
    }

    @Test
    void a_false_axiom_is_caught() {
        Var s = Var.fresh("s", Sets.SET);
        Var t = Var.fresh("t", Sets.SET);
        Term subset = Terms.le(apply(Sets.CARD, s), apply(Sets.CARD, t));
        Clause always =
                new Clause("wrong", List.of(s, t), subset, List.of(List.of(apply(Sets.CARD, s), apply(Sets.CARD, t))));

        boolean caught = false;
        for (long seed = 0; seed < 100; seed++) {
            caught |= !Evaluator.holds(meaning(always), random(seed));
        }
        assertThat(caught).isTrue();
    }

    private static final Function HO = Function.of("ho", List.of(Sort.PID, Sort.PID), Sort.BOOL, Role.HEARD);
    private static final Function X = Function.of("x", List.of(Sort.PID), Sort.INT, Role.STATE);
    private static final Function FLAG = predicate("flag");

    /** Counts of all the shapes that the structural axioms know. */
    private static List<Term> counts() {
        Var p = Var.fresh("p", Sort.PID);
        Var q = Var.fresh("q", Sort.PID);
        Term heard = apply(HO, p, q);
        Term same = Terms.eq(apply(X, q), apply(X, p));
        Term flag = apply(FLAG, q);
        return List.of(
                Terms.count(q, heard),
                Terms.count(q, Terms.and(heard, same, flag)),
                Terms.count(q, Terms.or(heard, flag)),
                Terms.count(q, Terms.and(heard, Terms.not(flag))),
                Terms.count(q, Terms.and(heard, Terms.eq(q, p))),
                Terms.count(q, Terms.and(heard, apply(FLAG, p))),
                Terms.count(q, Terms.le(Terms.add(apply(X, p), Terms.integer(1)), apply(X, q))));
    }

    @Test
    void what_is_said_of_the_sets_of_counts_holds() {
        Sets sets = new Sets(ClauseEncoding.LEAN, SenderCountBounds.unaltered(), new DerivationTrail());
        for (Term count : counts()) {
            sets.withoutCounts(count);
        }
        List<Clause> definitions = sets.definitions();
        Map<Function, Clause> members = members(definitions);

        for (long seed = 0; seed < 60; seed++) {
            Structure structure = state(seed);
            for (Clause clause : definitions) {
                Term meaning = Terms.forAll(clause.variables(), withCounts(clause.matrix(), members));
                assertThat(Evaluator.holds(meaning, structure))
                        .as(clause + ", seed " + seed + "\n" + structure)
                        .isTrue();
            }
        }
        assertThat(definitions.size()).isGreaterThan(2 * members.size());
    }

    @Test
    void what_is_said_of_sums_of_counts_holds_and_not_if_the_sets_are_taken_to_be_apart() {
        Var p = Var.fresh("p", Sort.PID);
        Var q = Var.fresh("q", Sort.PID);
        Term sum = Terms.add(
                Terms.count(q, Terms.le(apply(X, q), apply(X, p))),
                Terms.mul(2, Terms.count(q, Terms.eq(apply(X, q), Terms.integer(1)))),
                Terms.count(q, Terms.lt(Terms.integer(0), apply(X, q))),
                Terms.count(q, apply(HO, p, q)));
        List<Term> facts = Sets.ofSums(Terms.le(sum, Terms.n()), sum.free());
        Term all = Terms.forAll(List.copyOf(sum.free()), Terms.and(facts));
        Term apart = Rewriting.rewrite(
                all, part -> part instanceof Bind count && isIntersection(count) ? Terms.integer(0) : part);

        assertThat(facts).hasSize(2);
        assertThat(LongStream.range(0, 60).mapToObj(SetAxiomsTest::state))
                .allMatch(state -> Evaluator.holds(all, state))
                .anyMatch(state -> !Evaluator.holds(apart, state));
    }

    private static boolean isIntersection(Bind count) {
        return count.is(Binder.COUNT) && count.body() instanceof Apply body && body.is(Operator.AND);
    }

    /** What is said of members where a size is compared with a small number, with other numbers in it if asked for. */
    private static List<Term> few(int off) {
        Sets sets = new Sets(ClauseEncoding.LEAN, SenderCountBounds.unaltered(), new DerivationTrail());
        Var p = Var.fresh("p", Sort.PID);
        Var q = Var.fresh("q", Sort.PID);
        Term alike = Terms.count(q, Terms.eq(apply(X, q), apply(X, p)));
        sets.withoutCounts(Terms.le(alike, Terms.integer(1)));
        sets.withoutCounts(Terms.ge(alike, Terms.integer(3)));
        Map<Function, Clause> members = members(sets.definitions());
        List<Term> meanings = new ArrayList<>();
        for (Clause clause : sets.definitions()) {
            boolean more = clause.origin().startsWith("more than");
            if (more || clause.origin().startsWith("at most")) {
                Map<Term, Term> witnesses = new HashMap<>();
                Term other = Rewriting.rewrite(
                        clause.matrix(),
                        part -> part instanceof Literal number && number.sort() == Sort.INT
                                ? Literal.of(number.value() + (more ? -off : off))
                                : part);
                Term matrix =
                        withWitness(other, part -> witnesses.computeIfAbsent(part, w -> Var.fresh("w", Sort.PID)));
                List<Var> found =
                        witnesses.values().stream().map(Var.class::cast).toList();
                Term meant = withCounts(matrix, members);
                meanings.add(Terms.forAll(clause.variables(), found.isEmpty() ? meant : Terms.exists(found, meant)));
            }
        }
        return meanings;
    }

    @Test
    void at_most_one_is_no_two_and_at_most_two_no_three() {
        List<Term> right = few(0);
        List<Term> wrong = few(1);

        assertThat(right).hasSize(4);
        for (int i = 0; i < right.size(); i++) {
            boolean caught = false;
            for (long seed = 0; seed < 60; seed++) {
                assertThat(Evaluator.holds(right.get(i), state(seed)))
                        .as(right.get(i) + ", seed " + seed)
                        .isTrue();
                caught |= !Evaluator.holds(wrong.get(i), state(seed));
            }
            assertThat(caught).as(wrong.get(i).toString()).isTrue();
        }
    }

    @Test
    void counts_that_differ_in_parameters_share_a_set() {
        Sets sets = new Sets(ClauseEncoding.LEAN, SenderCountBounds.unaltered(), new DerivationTrail());
        Var q = Var.fresh("q", Sort.PID);
        Var r = Var.fresh("r", Sort.PID);
        Var p = Var.fresh("p", Sort.PID);

        Term one = sets.withoutCounts(Terms.count(q, apply(HO, p, q)));
        Term other = sets.withoutCounts(Terms.count(r, apply(HO, q, r)));

        assertThat(one.toString()).isEqualTo("card(set1(p))");
        assertThat(other.toString()).isEqualTo("card(set1(q))");
    }

    /** By set, the clause that says who is in it. */
    static Map<Function, Clause> members(List<Clause> clauses) {
        Map<Function, Clause> members = new HashMap<>();
        for (Clause clause : clauses) {
            if (clause.origin().startsWith("members")) {
                members.put(set(membership(clause)), clause);
            }
        }
        return members;
    }

    /** The definition of a set of all processes, or of none, is no equation. */
    private static Apply membership(Clause definition) {
        Apply matrix = (Apply) definition.matrix();
        return matrix.is(Sets.IN) ? matrix : (Apply) matrix.argument(0);
    }

    private static Function set(Term membership) {
        return (Function) ((Apply) ((Apply) membership).argument(1)).symbol();
    }

    /** The term with each set replaced by what its members satisfy. */
    static Term withCounts(Term term, Map<Function, Clause> members) {
        return Rewriting.rewrite(term, part -> {
            if (part instanceof Apply application && application.is(Sets.CARD)) {
                Var q = Var.fresh("q", Sort.PID);
                return Terms.count(q, member(q, (Apply) application.argument(0), members));
            }
            return part instanceof Apply application && application.is(Sets.IN)
                    ? member(application.argument(0), (Apply) application.argument(1), members)
                    : part;
        });
    }

    private static Term member(Term process, Apply set, Map<Function, Clause> members) {
        Clause clause = members.get((Function) set.symbol());
        Apply membership = membership(clause);
        if (clause.matrix().equals(membership) || clause.matrix().equals(Terms.not(membership))) {
            return Literal.of(clause.matrix().equals(membership));
        }
        Map<Var, Term> values = new HashMap<>();
        values.put((Var) membership.argument(0), process);
        Apply general = (Apply) membership.argument(1);
        for (int i = 0; i < general.arguments().size(); i++) {
            values.put((Var) general.argument(i), set.argument(i));
        }
        assertThat(((Apply) clause.matrix()).is(Operator.EQ)).isTrue();
        return Rewriting.substitute(((Apply) clause.matrix()).argument(1), values);
    }

    private static Structure state(long seed) {
        Random random = new Random(seed);
        int n = 1 + random.nextInt(4);
        Structure.Builder builder = Structure.of(n).integers(-1, 3);
        for (int i = 0; i < n; i++) {
            List<Value> p = List.of(new Value.Process(i));
            builder.set(X, p, new Value.Int(random.nextInt(3)));
            builder.set(FLAG, p, new Value.Truth(random.nextBoolean()));
            for (int j = 0; j < n; j++) {
                builder.set(
                        HO, List.of(new Value.Process(i), new Value.Process(j)), new Value.Truth(random.nextBoolean()));
            }
        }
        for (int i = 0; i < n; i++) {
            builder.set(X_AFTER, List.of(new Value.Process(i)), new Value.Int(random.nextInt(3)));
            for (int j = 0; j < n; j++) {
                builder.set(
                        SAID, List.of(new Value.Process(i), new Value.Process(j)), new Value.Int(random.nextInt(3)));
            }
        }
        return builder.build();
    }
}
