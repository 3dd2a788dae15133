package dev.earshot.verifier.prove.smt;

import dev.earshot.verifier.logic.formula.Apply;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Operator;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Role;
import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells which of the hypotheses a proof needs.
 *
 * <p>A true but irrelevant hypothesis can make the proof fail, since it triggers instantiations like any other. So
 * hypotheses about single states are dropped at first. While some small group has a counterexample, a hypothesis that
 * it violates is added back. Whatever is proved from fewer hypotheses follows from all.
 */
final class Relevance {
    /** The size of the group that is asked in place of larger ones. */
    private static final int NEAR = 4;

    private static final Set<Role> OF_ROUNDS = Set.of(Role.HEARD, Role.OPERATOR, Role.STATE_PRIMED);

    private final FiniteSolver finite;
    private final long units;
    private final Sequent sequent;
    /** What is left out. */
    private final Set<Labelled> out = new HashSet<>();
    /** What came back. */
    private final List<Labelled> doubtful = new ArrayList<>();

    private final int least;
    /** The smallest group that was not searched; the largest integer if no more are to be searched. */
    private int next;

    private long effort;

    /**
     * @param units for one search
     * @param least the size of the smallest group
     */
    Relevance(FiniteSolver finite, long units, Sequent sequent, int least) {
        this.finite = finite;
        this.units = units;
        this.sequent = sequent;
        this.next = least;
        this.least = least;
        for (Labelled hypothesis : sequent.hypotheses()) {
            if (!isOfConstants(hypothesis)
                    && !hypothesis.label().equals(sequent.goal().label())) {
                out.add(hypothesis);
            }
        }
    }

    /** The units used so far, see {@link Effort}. */
    long effort() {
        return effort;
    }

    /**
     * The sequent without hypotheses that no group up to this size needs. Where that is not found out, without the other
     * claims about states that were not needed so far.
     *
     * @param largest up to which size no group has a counterexample to the whole sequent
     */
    Sequent upTo(int largest) {
        boolean isFirst = next == least;
        if (isFirst && least > NEAR && isFoundNearer()) {
            next = Integer.MAX_VALUE;
        }
        boolean isKnown = largest >= least || next > least;
        while (isKnown && next <= largest && !out.isEmpty()) {
            SearchResult search = searched(lean(), next);
            if (search instanceof SearchResult.None) {
                next++;
            } else {
                Optional<Labelled> missed =
                        search instanceof SearchResult.Found found ? missed(found.structure()) : Optional.empty();
                missed.ifPresent(out::remove);
                missed.ifPresent(doubtful::add);
                isKnown = missed.isPresent();
            }
        }
        if (!isKnown) {
            out.removeIf(hypothesis -> isFirst && !isOfStates(hypothesis));
            next = Integer.MAX_VALUE;
        } else if (next < Integer.MAX_VALUE) {
            // all hypotheses together have no counterexample in the groups that are left
            next = Math.max(next, largest + 1);
            if (isFirst) {
                dropSuperseded();
            }
        }
        return lean();
    }

    /**
     * Asks a group that the constraints exclude, since those that they allow are expensive or too large. That works if
     * the sequent holds there without one constraint: so a needlessly strong one, as n &gt; 9f or f &gt; 0, costs no proof.
     */
    private boolean isFoundNearer() {
        List<Labelled> constraints = sequent.hypotheses().stream()
                .filter(Relevance::isOfConstants)
                .flatMap(Relevance::conjuncts)
                .toList();
        List<Labelled> others =
                sequent.hypotheses().stream().filter(it -> !isOfConstants(it)).toList();
        for (Labelled dropped : constraints) {
            List<Labelled> weaker = new ArrayList<>(constraints);
            weaker.remove(dropped);
            SearchResult allowed = finite.satisfy("constraints", weaker, NEAR, units);
            effort += allowed.effort();
            weaker.addAll(others);
            Sequent relaxed = new Sequent(sequent.name(), weaker, sequent.goal());
            if (allowed instanceof SearchResult.Found && searched(relaxed, NEAR) instanceof SearchResult.None) {
                Relevance nearer = new Relevance(finite, units, relaxed, NEAR);
                out.removeAll(nearer.upTo(NEAR).hypotheses());
                effort += nearer.effort;
                return true;
            }
        }
        return false;
    }

    private static Stream<Labelled> conjuncts(Labelled hypothesis) {
        return hypothesis.formula() instanceof Apply all && all.is(Operator.AND)
                ? all.arguments().stream().map(part -> new Labelled(hypothesis.label(), part))
                : Stream.of(hypothesis);
    }

    private SearchResult searched(Sequent asked, int n) {
        SearchResult search = finite.refuteLikelyValid(asked, n, units);
        effort += search.effort();
        return search;
    }

    /** A restored hypothesis may become redundant once others are restored; that is cheap to check in small groups. */
    private void dropSuperseded() {
        for (Labelled each : doubtful) {
            out.add(each);
            for (int n = least; n < next && out.contains(each); n++) {
                if (!(searched(lean(), n) instanceof SearchResult.None)) {
                    out.remove(each);
                }
            }
        }
    }

    /** What is said of constants costs nothing. */
    private static boolean isOfConstants(Labelled hypothesis) {
        return Rewriting.functions(hypothesis.formula()).stream()
                .allMatch(function -> function.parameters().isEmpty());
    }

    /** Whether it speaks of the state before the round, and not of the round or the network. */
    private static boolean isOfStates(Labelled hypothesis) {
        List<Role> roles = Rewriting.functions(hypothesis.formula()).stream()
                .map(Function::role)
                .toList();
        return roles.contains(Role.STATE) && Collections.disjoint(roles, OF_ROUNDS);
    }

    private Sequent lean() {
        List<Labelled> rest = new ArrayList<>(sequent.hypotheses());
        rest.removeIf(out::contains);
        return new Sequent(sequent.name(), rest, sequent.goal());
    }

    /**
     * The last hypothesis that excludes the structure: what a round does comes before what is true of its start. If
     * there is none, the last of which the structure says nothing.
     */
    private Optional<Labelled> missed(Structure structure) {
        Optional<Labelled> open = Optional.empty();
        for (int i = sequent.hypotheses().size() - 1; i >= 0; i--) {
            Labelled hypothesis = sequent.hypotheses().get(i);
            if (out.contains(hypothesis)) {
                try {
                    if (!Evaluator.holds(hypothesis.formula(), structure)) {
                        return Optional.of(hypothesis);
                    }
                } catch (IllegalArgumentException e) {
                    open = open.or(() -> Optional.of(hypothesis));
                }
            }
        }
        return open;
    }
}
