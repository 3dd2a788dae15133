package dev.earshot.verifier.infer.clauses;

import static dev.earshot.verifier.infer.clauses.CandidateClause.R;
import static dev.earshot.verifier.infer.clauses.ClauseGrammar.P;
import static dev.earshot.verifier.infer.clauses.ClauseGrammar.Q;

import dev.earshot.verifier.infer.groups.Thresholds;
import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.formula.Var;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A disjunct of a clause that counts the processes r with some literals, in which r takes the place of q. Thresholds and
 * literals are numbers in the grammar. Making a literal true of more processes never makes a count false.
 */
sealed interface Count {
    /** The processes q of which it holds, as bits. */
    int holders(LiteralValuation view);

    /** Its formula, where these disjuncts are false. It may add a disjunct that guards it. */
    Term term(ClauseGrammar grammar, List<Term> disjuncts);

    /** How unwelcome it is in an invariant. */
    double cost(ClauseGrammar grammar);

    /** The literals that it reads. */
    IntStream literals();

    /** Whether none of its literals is missing, which the number -1 says. */
    default boolean isInGrammar() {
        return literals().allMatch(it -> it >= 0);
    }

    /** Whether its form shows that the other holds wherever it does. */
    default boolean implies(Count other) {
        return equals(other);
    }

    private static Term ofR(ClauseGrammar grammar, int literal) {
        return literal < 0
                ? Literal.FALSE
                : Rewriting.substitute(grammar.literals.get(literal).term(), Q, R);
    }

    private static Term reached(ClauseGrammar grammar, int number, Term member) {
        Term threshold = grammar.thresholds.get(number);
        if (threshold.equals(PredicateMiner.SOME)) {
            return Terms.exists(R, member);
        }
        return threshold.equals(PredicateMiner.ALL)
                ? Terms.forAll(R, member)
                : Thresholds.reachedBy(threshold, R, member);
    }

    /**
     * The processes with {@code either || (first && second)} reach a threshold.
     *
     * @param either {@link #NONE} if there is none
     */
    record Quorum(int threshold, int either, int first, int second) implements Count {
        static final int NONE = -2;

        @Override
        public int holders(LiteralValuation view) {
            byte[] masks = view.masks;
            return view.reaches(threshold, (either < 0 ? 0 : masks[either]) | (masks[first] & masks[second])) ? -1 : 0;
        }

        /** The count with this literal as its alternative. */
        Quorum or(int literal) {
            return new Quorum(threshold, literal, first, second);
        }

        boolean isSimple() {
            return either < 0 && first == second;
        }

        @Override
        public boolean implies(Count count) {
            if (count instanceof Ahead ahead) {
                return isSimple() && threshold == ahead.threshold && first == ahead.later;
            }
            return count instanceof Quorum other
                    && threshold == other.threshold
                    && (isSimple()
                            ? first == other.either || (first == other.first && first == other.second)
                            : either == other.either && first == other.first && second == other.second);
        }

        @Override
        public Term term(ClauseGrammar grammar, List<Term> disjuncts) {
            Term body = Terms.or(ofR(grammar, either), Terms.and(ofR(grammar, first), ofR(grammar, second)));
            for (int literal : List.of(either, first, second)) {
                for (Term absent : ofR(grammar, literal).operands(Operator.OR)) {
                    if (!absent.free().isEmpty()
                            && !absent.free().contains(R)
                            && CandidateClause.unless(
                                            List.of(Terms.not(absent)), CandidateClause.unless(disjuncts, body))
                                    .equals(Literal.TRUE)) {
                        disjuncts.add(absent);
                    }
                }
            }
            return reached(grammar, threshold, CandidateClause.unless(disjuncts, body));
        }

        @Override
        public double cost(ClauseGrammar grammar) {
            return grammar.literals.get(second).cost() + (isSimple() ? 0.5 : 2);
        }

        @Override
        public IntStream literals() {
            return IntStream.of(either, first, second).filter(it -> it != NONE);
        }
    }

    /**
     * The processes with none of three literals do not reach a threshold. A name reads it as a premise: "if a majority
     * shares the vote of p". The literals need not differ.
     */
    record NoQuorum(int threshold, int first, int second, int third) implements Count {
        @Override
        public int holders(LiteralValuation view) {
            byte[] masks = view.masks;
            return view.reaches(threshold, view.everyone() & ~(masks[first] | masks[second] | masks[third])) ? 0 : -1;
        }

        @Override
        public Term term(ClauseGrammar grammar, List<Term> disjuncts) {
            Term member = Terms.and(literals()
                    .boxed()
                    .flatMap(it -> ofR(grammar, it).operands(Operator.OR).stream())
                    .map(Terms::not)
                    .toList());
            return Terms.not(reached(grammar, threshold, CandidateClause.unless(disjuncts, member)));
        }

        @Override
        public double cost(ClauseGrammar grammar) {
            return grammar.literals.get(third).cost() + (literals().count() == 1 ? 1.2 : 2.2);
        }

        @Override
        public IntStream literals() {
            return IntStream.of(first, second, third).distinct();
        }
    }

    /**
     * The processes that are ahead of p reach a threshold: those with a later vote, and those with one as recent for what
     * q holds.
     *
     * @param agrees a literal in which q takes the place of p
     */
    record Ahead(int threshold, int later, int equal, int agrees) implements Count {
        @Override
        public int holders(LiteralValuation view) {
            int holders = -1;
            for (int q = 0; q < view.peers.size(); q++) {
                if (!view.reaches(
                        threshold, view.masks[later] | (view.masks[equal] & view.peers.get(q).masks[agrees]))) {
                    holders &= ~(1 << q);
                }
            }
            return holders;
        }

        @Override
        public Term term(ClauseGrammar grammar, List<Term> disjuncts) {
            Term wins = Terms.and(ofR(grammar, equal), Rewriting.substitute(ofR(grammar, agrees), P, Q));
            return reached(grammar, threshold, CandidateClause.unless(disjuncts, Terms.or(ofR(grammar, later), wins)));
        }

        @Override
        public double cost(ClauseGrammar grammar) {
            return 3.2;
        }

        @Override
        public IntStream literals() {
            return IntStream.of(later, equal, agrees);
        }
    }

    /**
     * A quorum locks what q holds: each of its members is later than every process that disagrees. This is the lock that
     * the template of LastVoting states. It says the same as "a quorum is later than p" for each p that disagrees, but
     * gives one quorum for all of them, so that a proof need not find the latest such p.
     *
     * @param agrees a literal in which each process takes the place of p
     */
    record Lock(int threshold, int range, int later, int agrees) implements Count {
        private static final Var S = Var.fresh("s", Sort.PID);

        @Override
        public int holders(LiteralValuation view) {
            int holders = -1;
            for (int q = 0; q < view.peers.size(); q++) {
                int members = range == Quorum.NONE ? view.everyone() : view.masks[range];
                for (LiteralValuation peer : view.peers) {
                    members &= (peer.masks[agrees] >> q & 1) == 0 ? peer.masks[later] : -1;
                }
                holders &= view.reaches(threshold, members) ? -1 : ~(1 << q);
            }
            return holders;
        }

        @Override
        public Term term(ClauseGrammar grammar, List<Term> disjuncts) {
            Term yields =
                    Terms.or(ofR(grammar, later), grammar.literals.get(agrees).term());
            Term all = Terms.forAll(S, CandidateClause.unless(disjuncts, Rewriting.substitute(yields, P, S)));
            return reached(grammar, threshold, range == Quorum.NONE ? all : Terms.and(ofR(grammar, range), all));
        }

        @Override
        public double cost(ClauseGrammar grammar) {
            return grammar.literals.get(later).cost() + 0.5;
        }

        @Override
        public IntStream literals() {
            return IntStream.of(range, later, agrees).filter(it -> it != Quorum.NONE);
        }
    }

    /**
     * For some key, a quorum locks a vote: its members have voted, and every vote as recent as theirs agrees.
     *
     * @param older that the vote of q is older than that of p, or that there is none
     * @param agrees a literal about q alone, like {@code voted}
     */
    record LockAtSomeKey(int threshold, int voted, int older, int agrees) implements Count {
        private static final Var S = Var.fresh("s", Sort.PID);

        @Override
        public int holders(LiteralValuation view) {
            for (LiteralValuation atKey : view.atKeys) {
                int members = 0;
                for (int r = 0; r < view.n; r++) {
                    members |= (atKey.peers.get(r).masks[older] | atKey.masks[agrees]) == view.everyone() ? 1 << r : 0;
                }
                if (view.reaches(threshold, members & atKey.masks[voted])) {
                    return -1;
                }
            }
            return view.atKeys.isEmpty() ? -1 : 0;
        }

        @Override
        public Term term(ClauseGrammar grammar, List<Term> disjuncts) {
            KeySpace space = grammar.spaces.get(grammar.literals.get(voted).space());
            Term recent = Rewriting.substitute(
                    Terms.or(
                            grammar.literals.get(older).term(),
                            grammar.literals.get(agrees).term()),
                    Map.of(P, R, Q, S));
            Term has = space.commonAnchor().orElseThrow();
            List<Term> known = Stream.concat(
                            has.operands(Operator.AND).stream(), ofR(grammar, voted).operands(Operator.AND).stream())
                    .map(Terms::not)
                    .toList();
            Term member = Terms.and(
                    CandidateClause.unless(
                            known.subList(0, has.operands(Operator.AND).size()), ofR(grammar, voted)),
                    Terms.forAll(S, CandidateClause.unless(known, recent)));
            return Terms.exists(space.variables, Terms.and(has, reached(grammar, threshold, member)));
        }

        @Override
        public double cost(ClauseGrammar grammar) {
            return 4;
        }

        @Override
        public IntStream literals() {
            return IntStream.of(voted, older, agrees);
        }
    }
}
