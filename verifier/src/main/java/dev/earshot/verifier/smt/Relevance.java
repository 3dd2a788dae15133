package dev.earshot.verifier.smt;

import dev.earshot.verifier.formula.Function;
import dev.earshot.verifier.formula.Rewriting;
import dev.earshot.verifier.formula.Sequent;
import dev.earshot.verifier.formula.Sequent.Labelled;
import dev.earshot.verifier.formula.structure.Evaluator;
import dev.earshot.verifier.formula.structure.Structure;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Tells which of the hypotheses a proof needs.
 *
 * <p>A true but irrelevant hypothesis can make the proof fail, since it triggers instantiations like any other. So
 * hypotheses about single states are dropped at first. While some small group has a counterexample, a hypothesis that
 * it violates is added back. Whatever is proved from fewer hypotheses follows from all.
 */
final class Relevance {
    private final FiniteSolver finite;
    private final long units;
    private final Sequent sequent;
    /** What is left out. */
    private final Set<Labelled> out = new HashSet<>();
    /** What came back. */
    private final List<Labelled> doubtful = new ArrayList<>();

    private final int least;
    /** The smallest group that was not searched. */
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
            if (!Rewriting.functions(hypothesis.formula()).stream().allMatch(Relevance::isConstant)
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
     * The sequent without hypotheses that no group up to this size needs; with all of them if that is not found out.
     *
     * @param largest up to which size no group has a counterexample to the whole sequent
     */
    Sequent upTo(int largest) {
        if (largest < least) {
            return sequent;
        }
        boolean isFirst = next == least;
        while (next <= largest && !out.isEmpty()) {
            SearchResult search = finite.refuteLikelyValid(lean(), next, units);
            effort += search.effort();
            if (search instanceof SearchResult.None) {
                next++;
            } else {
                Optional<Labelled> missed =
                        search instanceof SearchResult.Found found ? missed(found.structure()) : Optional.empty();
                missed.ifPresentOrElse(out::remove, out::clear);
                missed.ifPresentOrElse(doubtful::add, doubtful::clear);
            }
        }
        // all hypotheses together have no counterexample in the groups that are left
        next = Math.max(next, largest + 1);
        if (isFirst) {
            dropSuperseded();
        }
        return lean();
    }

    /** A restored hypothesis may become redundant once others are restored; that is cheap to check in small groups. */
    private void dropSuperseded() {
        for (Labelled each : doubtful) {
            out.add(each);
            for (int n = least; n < next && out.contains(each); n++) {
                SearchResult search = finite.refuteLikelyValid(lean(), n, units);
                effort += search.effort();
                if (!(search instanceof SearchResult.None)) {
                    out.remove(each);
                }
            }
        }
    }

    /** What is said of constants costs nothing. */
    private static boolean isConstant(Function function) {
        return function.parameters().isEmpty();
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
