package dev.earshot.verifier.infer.clauses;

import static dev.earshot.verifier.infer.clauses.ClauseGrammar.P;
import static dev.earshot.verifier.infer.clauses.ClauseGrammar.Q;

import dev.earshot.verifier.infer.clauses.ConjectureList.Test;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.verdict.attempts.ConjectureFamily;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The clauses that the round relations suggest. Most are false; runs and the solver sort them out. They speak of
 * {@link Slot}s, so what they say of a field they also say of each element of a collection.
 *
 * <p>For example, a round that sends {@code x} and decides under the guard {@code 3 * count > 2 * n} suggests that more
 * than 2n/3 processes hold what p has decided. {@link VoteConjectures} has those about values with ballots.
 */
public final class ConjectureGenerator {
    private final ClauseGrammar grammar;
    private final StateAccessPaths parts;
    private final RoundHints hints;

    public ConjectureGenerator(RoundSystem system, StateAccessPaths parts, ClauseGrammar grammar) {
        this.grammar = grammar;
        this.parts = parts;
        this.hints = new RoundHints(system, parts, grammar);
    }

    /** Candidates for invariants. */
    public List<CandidateClause> invariants() {
        ConjectureList list = new ConjectureList(grammar);
        VoteConjectures votes = new VoteConjectures(hints, parts, list);
        for (Slot value : hints.values) {
            for (Test condition : hints.conditionsOf(value)) {
                origins(list, value, condition);
                for (Slot other : alike(value)) {
                    agreements(list, value, condition, other);
                    if ((hints.isSent(other) || !hints.ballotsOf(other).isEmpty()) && !isOverruledByBallots(other)) {
                        list.begin(ConjectureFamily.VALUE_QUORUMS);
                        quorums(list, List.of(condition, Test.present(value)), Test.held(value, other));
                    }
                    if (hints.isSent(other)) {
                        hints.ranksOf(other).forEach(rank -> votes.locks(value, condition, other, rank));
                    }
                }
            }
            votes.ballots(value);
            originsInSubgroups(list, value);

            turns(list, value);
        }
        hints.conditions.forEach(condition -> consequences(list, condition));
        hints.copies.forEach(copy -> sources(list, copy));
        hints.flags.forEach(votes::flagLocks);
        hints.choices.forEach(votes::elections);
        list.begin(ConjectureFamily.KEYED_LOCKS);
        grammar.keyedLocks.forEach(lock -> quorums(list, List.of(Test.present(lock.outcome())), Test.of(lock.test())));
        return list.clauses();
    }

    /** Whether a later ballot replaces the value. That a quorum holds a decision is then harder to prove than the lock. */
    private boolean isOverruledByBallots(Slot value) {
        return value.keys().isEmpty()
                && !value.isKey()
                && !grammar.landmarks.hasLiars
                && !hints.isPlurality(value)
                && hints.ballotsOf(value).stream().anyMatch(hints.ranksOf(value)::contains);
    }

    private List<Slot> alike(Slot value) {
        return hints.values.stream()
                .filter(it -> it.term().sort().equals(value.term().sort()))
                .toList();
    }

    /** An assignment only moves values, so each is an input. Liars may bring in others, unless all inputs are equal. */
    private void origins(ConjectureList list, Slot value, Test condition) {
        list.begin(ConjectureFamily.ORIGINS);
        int some = grammar.thresholds.indexOf(PredicateMiner.SOME);
        for (Slot input : hints.origins()) {
            if (input.term().sort().equals(value.term().sort())) {
                if (!grammar.landmarks.hasLiars) {
                    list.implies(
                            List.of(condition, Test.present(value)),
                            list.quorum(some, Test.ALWAYS, Test.held(value, input)));
                } else {
                    list.implies(
                            List.of(
                                    condition,
                                    Test.of(Terms.eq(value.term(), input.term()))
                                            .not()),
                            list.quorum(
                                    some, Test.ALWAYS, Test.same(input, input).not()));
                }
            }
        }
    }

    /** A value is a sentinel, or the input of some process of a subgroup, such as the sender of a broadcast. */
    private void originsInSubgroups(ConjectureList list, Slot value) {
        list.begin(ConjectureFamily.ORIGINS_IN_SUBGROUPS);
        int some = grammar.thresholds.indexOf(PredicateMiner.SOME);
        List<Test> premises = new ArrayList<>(hints.conditionsOf(value));
        if (value.term().sort() == Sort.INT) {
            grammar.landmarks
                    .carried
                    .sentinels()
                    .forEach(it ->
                            premises.add(Test.of(Terms.eq(value.term(), it)).not()));
        }
        for (Slot source : hints.origins()) {
            for (Test range :
                    source.term().sort().equals(value.term().sort()) ? hints.claimedRanges : List.<Test>of()) {
                premises.forEach(premise -> list.implies(
                        List.of(premise, Test.present(value)), list.quorum(some, range, Test.held(value, source))));
            }
        }
    }

    /** Values that one sender or intersecting quorums have given are equal. What is in one collection is in another. */
    private void agreements(ConjectureList list, Slot value, Test condition, Slot other) {
        list.begin(ConjectureFamily.AGREEMENTS);
        Test held = Test.held(value, other);
        Test own = new Test(Rewriting.substitute(held.term(), Q, P), false);
        list.implies(List.of(condition), own);
        hints.conditionsOf(other).forEach(its -> list.implies(List.of(condition, its.ofQ()), Test.same(value, other)));
        if (!other.keys().isEmpty()) {
            list.add(List.of(condition, Test.present(value)), List.of(list.surely(own)), List.of());
        }
        if (value.isKey() && other.isKey()) {
            list.implies(List.of(condition), Test.of(StateSlots.otherKey(other)).not());
        }
    }

    private void consequences(ConjectureList list, Test condition) {
        list.begin(ConjectureFamily.CONSEQUENCES);
        hints.leaders.forEach(leader -> list.implies(List.of(condition), leader));
        hints.times.forEach(time -> list.implies(List.of(condition), time));
        for (Test other : hints.conditions) {
            list.implies(List.of(condition), other);
            hints.leaders.forEach(leader -> list.implies(List.of(condition, leader.ofQ()), other.ofQ()));
            if (hints.isSent(other)) {
                quorums(list, List.of(condition), other.ofQ());
            }
        }
    }

    /** What p has stored under the key q is, or was, true of q, unless q lies. */
    private void sources(ConjectureList list, Slot copy) {
        list.begin(ConjectureFamily.SOURCES);
        if (copy.term().sort() == Sort.BOOL) {
            Stream.concat(hints.conditions.stream(), hints.flags.stream().map(it -> Test.of(it.term())))
                    .forEach(it -> list.implies(List.of(Test.of(copy.term())), it.ofQ()));
        }
        Stream.concat(hints.values.stream(), hints.inputs.stream())
                .filter(it ->
                        copy.isValue() && it.term().sort().equals(copy.term().sort()))
                .forEach(source -> hints.ranges.forEach(range -> {
                    list.implies(List.of(range), Test.same(copy, source));
                    list.add(
                            List.of(range, Test.present(copy)),
                            List.of(list.surely(Test.same(copy, source))),
                            List.of());
                }));
        if (!copy.isValue() && copy.term().sort() == Sort.INT) {
            hints.numbers.forEach(it -> list.implies(List.of(), Test.atMost(copy, it)));
        }
    }

    /** Where processes lead in the order of their positions, the first that has not failed makes the values agree. */
    private void turns(ConjectureList list, Slot value) {
        list.begin(ConjectureFamily.TURNS);
        for (Test hasLed : hints.pastTurns) {
            Test alive = Test.of(Terms.apply(Vocabulary.ALIVE, Q));
            list.implies(List.of(hasLed, alive), Test.same(value, value));
            list.implies(List.of(hasLed, alive, alive.ofQ()), Test.same(value, value));
        }
    }

    private void quorums(ConjectureList list, List<Test> premises, Test member) {
        hints.quorums(list, member).forEach(quorum -> list.implies(premises, quorum));
    }
}
