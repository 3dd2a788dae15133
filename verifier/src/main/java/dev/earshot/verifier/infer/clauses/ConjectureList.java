package dev.earshot.verifier.infer.clauses;

import static dev.earshot.verifier.infer.clauses.ClauseGrammar.P;
import static dev.earshot.verifier.infer.clauses.ClauseGrammar.Q;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.verdict.attempts.ConjectureFamily;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/** Collects conjectures, which are given as tests. One for which the grammar lacks a literal is left out. */
final class ConjectureList {
    private static final int MOST = 20_000;

    /** A test, or its negation. A missing part makes a premise false, and a conclusion true. */
    record Test(Term term, boolean isNegated) {
        static final Test ALWAYS = new Test(Literal.TRUE, false);

        static Test of(Term term) {
            return new Test(term, false);
        }

        /** That the slot of p exists. The innermost guard stands for all, since a test includes its own guards. */
        static Test present(Slot slot) {
            return of(slot.exists());
        }

        /** That the one slot of p holds the same as the other of q. */
        static Test same(Slot one, Slot other) {
            return of(one.isSameAs(other.ofQ()));
        }

        /** That the one slot of p holds less than the other of q. */
        static Test below(Slot one, Slot other) {
            return of(one.isBelow(other.ofQ()));
        }

        /** That the one slot of p holds at most as much as the other of q. */
        static Test atMost(Slot one, Slot other) {
            return of(other.ofQ().isBelow(one)).not();
        }

        /** That q has the value of the one slot of p in the other slot, or in its set. */
        static Test held(Slot one, Slot other) {
            return other.isKey()
                    ? of(Rewriting.substitute(other.exists(), Map.of(P, Q, (Var) other.term(), one.term())))
                    : same(one, other);
        }

        /** The test with p and q exchanged. */
        Test ofQ() {
            return new Test(Rewriting.substitute(term, Map.of(P, Q, Q, P)), isNegated);
        }

        Test not() {
            return new Test(term, !isNegated);
        }
    }

    private final ClauseGrammar grammar;
    private final List<CandidateClause> clauses = new ArrayList<>();
    private final Set<List<Object>> seen = new HashSet<>();
    private Optional<ConjectureFamily> family = Optional.empty();

    ConjectureList(ClauseGrammar grammar) {
        this.grammar = grammar;
    }

    /** The conjectures that follow are of this family, unless an earlier family has made the same. */
    void begin(ConjectureFamily next) {
        family = Optional.of(next);
    }

    List<CandidateClause> clauses() {
        return List.copyOf(clauses);
    }

    /** The number of the literal that the test passes and its parts exist; -1 if there is none. */
    int surely(Test test) {
        return grammar.literal(test.term(), test.isNegated(), false);
    }

    /** The number of the literal that the test passes unless a part is missing; -1 if there is none. */
    int ifPresent(Test test) {
        return grammar.literal(test.term(), test.isNegated(), true);
    }

    /** That the key of the slot is one that all processes have alike, if there are such keys. */
    Optional<Test> commonKey(Slot slot) {
        return grammar.spaces.stream()
                .filter(space -> space.isSpokenBy(slot.term()))
                .flatMap(space -> space.commonAnchor().stream())
                .map(anchor -> Test.of(StateAccessPaths.innermost(anchor)))
                .findFirst();
    }

    /** That enough processes q of the range pass the test. */
    Count quorum(int threshold, Test range, Test member) {
        return new Count.Quorum(
                threshold, Count.Quorum.NONE, surely(range.equals(Test.ALWAYS) ? member : range), surely(member));
    }

    void implies(List<Test> premises, Test conclusion) {
        add(premises, List.of(ifPresent(conclusion)), List.of());
    }

    void implies(List<Test> premises, Count conclusion) {
        add(premises, List.of(), List.of(conclusion));
    }

    /** Adds that the premises imply one of the literals or counts. */
    void add(List<Test> premises, List<Integer> conclusions, List<Count> counts) {
        IntStream negated =
                premises.stream().filter(it -> !it.equals(Test.ALWAYS)).mapToInt(it -> ifPresent(it.not()));
        int[] literals = IntStream.concat(negated, conclusions.stream().mapToInt(it -> it))
                .distinct()
                .sorted()
                .toArray();
        if (clauses.size() < MOST
                && IntStream.of(literals).allMatch(it -> it >= 0)
                && counts.stream().allMatch(Count::isInGrammar)
                && seen.add(List.of(IntStream.of(literals).boxed().toList(), counts))) {
            CandidateClause clause = new CandidateClause(family.orElseThrow(), literals, counts);
            if (clause.isAnchored(grammar)) {
                clauses.add(clause);
            }
        }
    }
}
