package dev.earshot.verifier.inference.clauses;

import static dev.earshot.verifier.inference.clauses.ClauseGrammar.P;
import static dev.earshot.verifier.inference.clauses.ClauseGrammar.Q;

import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Literal;
import dev.earshot.verifier.formula.Operator;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Role;
import dev.earshot.verifier.formula.Sort;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.Terms;
import dev.earshot.verifier.formula.Var;
import dev.earshot.verifier.transition.Layout;
import dev.earshot.verifier.transition.RoundRelation;
import dev.earshot.verifier.transition.RoundSystem;
import dev.earshot.verifier.transition.Tense;
import dev.earshot.verifier.transition.Vocabulary;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The clauses that the round relations suggest. Most are false; runs and the solver sort them out.
 *
 * <p>For example, a round that sends {@code (x, ts)} and takes the message with the largest {@code ts} suggests that
 * equal timestamps go with equal values. With a guard {@code 2 * size > n}, it also suggests the lock: if p holds another
 * x than q decided, more than n/2 processes have a larger timestamp than p.
 */
public final class ConjectureGenerator {
    private static final int MOST = 20_000;

    /** A test, or its negation. A missing part makes a premise false, and a conclusion true. */
    private record Test(Term term, boolean isNegated) {
        static final Test ALWAYS = new Test(Literal.TRUE, false);

        static Test of(Term term) {
            return new Test(term, false);
        }

        Test ofQ() {
            return new Test(Rewriting.substitute(term, P, Q), isNegated);
        }

        Test not() {
            return new Test(term, !isNegated);
        }
    }

    private final ClauseGrammar grammar;
    private final StateAccessPaths parts;
    private final List<CandidateClause> clauses = new ArrayList<>();

    /** The fields that carry inputs around, the initial values of some, and the numbers by which messages are chosen. */
    private final List<Function> values = new ArrayList<>();

    private final List<Function> inputs = new ArrayList<>();
    private final List<Function> keys = new ArrayList<>();

    /** What the code tests of the state of p, and of its place in the group. */
    private final List<Test> conditions = new ArrayList<>();

    private final List<Test> leaders = new ArrayList<>();

    /** What the code tests of the phase alone, as in a first ballot that needs no promises. */
    private final List<Test> times = new ArrayList<>();

    /** The processes q among which may be counted: all, the honest ones, or a subgroup. */
    private final List<Test> ranges = new ArrayList<>(List.of(Test.ALWAYS));

    private final Set<Function> sent = new HashSet<>();

    /** The fields that one round sends together, or assigns together, or that one assignment reads. */
    private final List<Set<Function>> together = new ArrayList<>();

    public ConjectureGenerator(RoundSystem system, StateAccessPaths parts, ClauseGrammar grammar) {
        this.grammar = grammar;
        this.parts = parts;
        system.rounds().forEach(this::read);
        parts.all().stream().filter(it -> it.arguments().size() == 1).forEach(this::classify);
        for (Term test : grammar.landmarks.tests) {
            Set<Function> read = Rewriting.functions(test);
            boolean isOfState = read.stream().anyMatch(it -> it.role() == Role.STATE);
            if (isOfState && test.free().equals(Set.of(P)) && Collections.disjoint(read, values)) {
                conditions.add(Test.of(test));
            } else if (!isOfState && test.free().equals(Set.of(Q)) && read.contains(Function.POSITION)) {
                ranges.addAll(List.of(Test.of(test), Test.of(test).not()));
            } else if (test.free().isEmpty() && read.contains(Vocabulary.PHASE)) {
                times.addAll(List.of(Test.of(test), Test.of(test).not()));
            }
        }
        if (system.speaksOf(Vocabulary.ALIVE)) {
            ranges.add(Test.of(Terms.apply(Vocabulary.ALIVE, Q)));
        }
        grammar.landmarks.quantities.stream()
                .filter(it -> it.sort() == Sort.PID && it.free().isEmpty())
                .forEach(it -> leaders.add(Test.of(Terms.eq(P, it))));
    }

    private void read(RoundRelation round) {
        Set<Function> sending = new HashSet<>(Rewriting.functions(round.sends()));
        round.message().map(term -> {
            sending.addAll(Rewriting.functions(term));
            return term;
        });
        sent.addAll(sending);
        Set<Function> assigned = new HashSet<>();
        for (Layout.Update update : round.updates()) {
            if (!update.value().equals(Terms.apply(update.function(), List.<Term>copyOf(update.arguments())))) {
                assigned.add(update.function());
                Set<Function> read = new HashSet<>(Rewriting.functions(update.value()));
                read.remove(update.function());
                together.add(read);
            }
        }
        together.addAll(List.of(sending, assigned));
    }

    private void classify(StateAccessPaths.Part part) {
        Function field = part.function();
        if (isValue(field)) {
            (part.tense() == Tense.NOW ? values : inputs).add(field);
        } else if (part.tense() != Tense.NOW) {
            return;
        } else if (field.result() == Sort.BOOL) {
            conditions.add(Test.of(of(field, P)));
        } else if (field.result() instanceof Sort.Enumeration sort) {
            sort.constants().forEach(it -> conditions.add(Test.of(Terms.eq(of(field, P), Terms.constant(sort, it)))));
        } else if (field.result() == Sort.INT && sent.contains(field)) {
            keys.add(field);
            // no code tests a key that is only compared with others, but a proof asks whether it is of this phase
            for (int offset = 0; offset < 2; offset++) {
                conditions.add(Test.of(Terms.eq(of(field, P), Terms.add(Vocabulary.phase(), Terms.integer(offset)))));
            }
        }
    }

    /** Candidates for invariants. */
    public List<CandidateClause> invariants() {
        clauses.clear();
        for (Function value : values) {
            for (Test condition : conditionsOf(value)) {
                origins(value, condition);
                values.stream().filter(it -> it.result().equals(value.result())).forEach(other -> {
                    agreements(value, condition, other);
                    if (sent.contains(other)) {
                        quorums(List.of(condition, present(value, P)), same(value, P, other, Q));
                        keysOf(other).forEach(key -> locks(value, condition, other, key));
                    }
                });
            }
            keysOf(value).forEach(key -> implies(List.of(same(key, P, key, Q)), same(value, P, value, Q)));
        }
        for (Test condition : conditions) {
            leaders.forEach(leader -> implies(List.of(condition), leader));
            times.forEach(time -> implies(List.of(condition), time));
            for (Test other : conditions) {
                implies(List.of(condition), other);
                leaders.forEach(leader -> implies(List.of(condition, leader.ofQ()), other.ofQ()));
                if (!Collections.disjoint(Rewriting.functions(other.term()), sent)) {
                    quorums(List.of(condition), other.ofQ());
                }
            }
        }
        return List.copyOf(clauses);
    }

    /** Candidates for the end of a good round: all pass a test, or the coordinator does, or all hold one value. */
    public List<CandidateClause> achievements() {
        clauses.clear();
        for (Test condition : conditions) {
            implies(List.of(), condition);
            leaders.forEach(leader -> implies(List.of(leader), condition));
        }
        values.forEach(value -> implies(List.of(), same(value, P, value, Q)));
        return List.copyOf(clauses);
    }

    /** An assignment only moves values, so each is an input. Liars may bring in others, unless all inputs are equal. */
    private void origins(Function value, Test condition) {
        int some = grammar.thresholds.indexOf(PredicateMiner.SOME);
        for (Function input : inputs) {
            if (input.result().equals(value.result())) {
                counts(List.of(condition, present(value, P)), some, Test.ALWAYS, same(value, P, input, Q));
                if (grammar.landmarks.hasLiars) {
                    counts(
                            List.of(condition, same(value, P, input, P).not()),
                            some,
                            Test.ALWAYS,
                            same(input, P, input, Q).not());
                }
            }
        }
    }

    /** Values that one sender or intersecting quorums have given are equal. */
    private void agreements(Function value, Test condition, Function other) {
        implies(List.of(condition), same(value, P, other, P));
        conditionsOf(other).forEach(its -> implies(List.of(condition, its.ofQ()), same(value, P, other, Q)));
    }

    /** No choice by the largest key can take another value than the one that q holds. */
    private void locks(Function value, Test condition, Function chosen, Function key) {
        Test later = Test.of(Terms.lt(of(key, P), of(key, Q)));
        quorums(List.of(condition.ofQ(), same(chosen, P, value, Q).not()), later);
        // a sender without a value has a key too, which must not win either
        for (Term exists : parts.guard(of(chosen, P)).operands(Operator.AND)) {
            conditions.stream().filter(it -> it.term().equals(exists)).forEach(holds -> {
                List<Test> lacks = List.of(condition.ofQ(), present(value, Q), holds.not());
                quorums(lacks, later);
                ties(lacks, later, same(key, P, key, Q), holds.ofQ());
                conditionsOf(chosen).forEach(its -> implies(List.of(condition.ofQ(), present(value, Q), its), holds));
                implies(List.of(holds.not(), holds.ofQ()), later);
            });
        }
    }

    /** A quorum has a later key, or the same key and what breaks the tie. */
    private void ties(List<Test> premises, Test later, Test equal, Test wins) {
        int[] tests = Stream.of(later, equal, wins)
                .mapToInt(it -> grammar.literal(it.term(), it.isNegated(), false))
                .toArray();
        if (IntStream.of(tests).allMatch(it -> it >= 0)) {
            for (Term threshold : grammar.landmarks.ofSenders.keySet()) {
                add(
                        premises,
                        IntStream.empty(),
                        new CandidateClause.Quorum(
                                grammar.thresholds.indexOf(threshold), tests[0], tests[1], tests[2]));
            }
        }
    }

    /** A guard with a threshold says that so many senders, or honest senders, passed the test. */
    private void quorums(List<Test> premises, Test member) {
        Set<Function> tested = Rewriting.functions(member.term());
        Predicate<Function> isTested = it ->
                isValue(it) ? tested.stream().anyMatch(this::isValue) : it.role() == Role.STATE && tested.contains(it);
        grammar.landmarks.ofSenders.entrySet().stream()
                // small groups may not tell two thresholds apart, so that of a guard on the same fields comes first
                .sorted(Comparator.comparing(guard -> guard.getValue().stream().noneMatch(isTested)))
                .forEach(guard -> ranges.forEach(
                        range -> counts(premises, grammar.thresholds.indexOf(guard.getKey()), range, member)));
    }

    private boolean isValue(Function function) {
        return function.result() instanceof Sort.Values || grammar.landmarks.carried.contains(function);
    }

    private void counts(List<Test> premises, int threshold, Test range, Test member) {
        int counted = grammar.literal(member.term(), member.isNegated(), false);
        int among = range.equals(Test.ALWAYS) ? counted : grammar.literal(range.term(), range.isNegated(), false);
        if (counted >= 0 && among >= 0) {
            add(premises, IntStream.empty(), new CandidateClause.Quorum(threshold, -1, among, counted));
        }
    }

    private void implies(List<Test> premises, Test conclusion) {
        add(premises, IntStream.of(grammar.literal(conclusion.term(), conclusion.isNegated(), true)), null);
    }

    private void add(List<Test> premises, IntStream conclusion, CandidateClause.@Nullable Quorum quorum) {
        IntStream negated = premises.stream()
                .filter(it -> !it.equals(Test.ALWAYS))
                .mapToInt(it -> grammar.literal(it.term(), !it.isNegated(), true));
        int[] literals = IntStream.concat(negated, conclusion).distinct().toArray();
        if (clauses.size() < MOST && IntStream.of(literals).allMatch(it -> it >= 0)) {
            clauses.add(new CandidateClause(quorum, literals));
        }
    }

    private List<Test> conditionsOf(Function value) {
        Stream<Test> related = conditions.stream()
                // that another value exists says nothing of this one
                .filter(test -> values.stream().noneMatch(it -> present(it, P).equals(test)))
                .filter(test -> Rewriting.functions(test.term()).stream()
                        .anyMatch(it -> it.role() == Role.STATE && meet(it, value)));
        return Stream.concat(Stream.of(Test.ALWAYS), related).toList();
    }

    private Stream<Function> keysOf(Function value) {
        return keys.stream().filter(key -> meet(key, value));
    }

    private boolean meet(Function one, Function other) {
        return together.stream().anyMatch(it -> it.contains(one) && it.contains(other));
    }

    /** That the part exists. The innermost guard stands for all, since a test includes its own guards. */
    private Test present(Function field, Var process) {
        List<Term> guards = parts.guard(of(field, process)).operands(Operator.AND);
        return guards.isEmpty() ? Test.ALWAYS : Test.of(guards.get(guards.size() - 1));
    }

    private static Test same(Function one, Var owner, Function other, Var otherOwner) {
        return Test.of(Terms.eq(of(one, owner), of(other, otherOwner)));
    }

    private static Term of(Function field, Var process) {
        return Terms.apply(field, process);
    }
}
