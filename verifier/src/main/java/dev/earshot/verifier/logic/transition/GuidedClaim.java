package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Var;
import dev.earshot.verifier.logic.transition.GuidedClaim.At;
import dev.earshot.verifier.logic.transition.GuidedClaim.Guidance;
import dev.earshot.verifier.logic.transition.GuidedClaim.Kind;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A claim, assumption or condition with the name its author gave it, and the guidance for its proof.
 *
 * <p>It may read differently at different rounds of the phase, because it may ask for the number of the round; a
 * formula speaks of the phase by {@link Vocabulary#PHASE}.
 *
 * @param kind what is said of it
 * @param name what reports call it
 * @param where the line that stated it
 * @param at its reading at each round of the phase where it is stated, in order
 */
@NullMarked
public record GuidedClaim(Kind kind, String name, CodePlace where, List<At> at, Guidance guidance) {
    /** What a claim is about, and its role. */
    public enum Kind {
        /** About the parameters and n: always true. */
        CONSTRAINT,
        /** About the heard-of sets of a round and the state at its start: true of every round, not to be proved. */
        ASSUMPTION,
        /** About the state at the start of a round: inductive together with the other invariants. */
        INVARIANT,
        /**
         * About the initial state ({@code x0}) and one at the start of a round: inductive with the other invariants.
         */
        INVARIANT_SINCE_START,
        /** About the state at the start of a round: follows from the invariants. */
        PROPERTY,
        /** About the initial state ({@code x0}) and one at the start of a round: follows from the invariants. */
        PROPERTY_SINCE_START,
        /** About the states before ({@code x}) and after ({@code x'}) a round: holds of every round. */
        STEP,
        /** About the state at the start of a round: true in some state of some run. */
        REACHABLE,
        /** About the heard-of sets of one good round and the state at its start: true in the good phases. */
        CONDITION,
        /** About the state at the end of a good round, or at the start of the first: reached in the good phases. */
        REACHED
    }

    /**
     * A reading at one round.
     *
     * @param round the place in the phase of the round that starts here (of a step: of the round stepped over)
     * @param formula closed
     * @param defined what must hold so that evaluating the claim does not throw; closed
     * @param lines where parts of the formula stand, of those that stand in one line only
     * @param definitions the named predicates that it calls, inner ones first
     */
    public record At(
            int round,
            Term formula,
            List<Definedness> defined,
            Map<Term, CodePlace> lines,
            List<Definition> definitions) {
        /** Copies the collections. */
        public At {
            defined = List.copyOf(defined);
            lines = Map.copyOf(lines);
            definitions = List.copyOf(definitions);
        }

        /** A reading without source lines. */
        public At(int round, Term formula, List<Definedness> defined) {
            this(round, formula, defined, Map.of(), List.of());
        }

        /** The formula, then what must hold so that it does not throw. */
        public Stream<Term> terms() {
            return Stream.concat(Stream.of(formula), defined.stream().map(Definedness::closed));
        }

        At map(UnaryOperator<Term> change) {
            return new At(round, change.apply(formula), Definedness.mapped(defined, change), lines, definitions);
        }
    }

    /**
     * How an author guides the proof of one claim. None of it is trusted: a lemma has obligations of its own, {@code using}
     * only removes premises, a witness gives an equivalent goal, and heard-of sets are put into the condition to be met.
     *
     * @param isLemma whether the claim, a step claim, is a premise of the other proofs about its rounds
     * @param using the only stated invariants and lemmas that the proof may use; absent if it may use all
     * @param witnesses for the existentials of the claim
     * @param heardOf heard-of sets that satisfy the claim, which is an assumption or a condition
     */
    public record Guidance(
            boolean isLemma, Optional<List<String>> using, List<Witness> witnesses, List<Witness> heardOf) {
        /** No guidance. */
        public static final Guidance NONE = new Guidance(false, Optional.empty(), List.of(), List.of());

        /**
         * A condition on two processes, for the claim's reading at one round.
         *
         * @param p the process for which another is chosen, or the receiver; need not occur
         * @param q the chosen process, or the sender
         */
        public record Witness(int round, CodePlace where, Var p, Var q, Term condition) {
            /** The condition on these processes. */
            public Term of(Term first, Term second) {
                return Rewriting.substitute(condition, Map.of(p, first, q, second));
            }

            private Witness map(UnaryOperator<Term> change) {
                return new Witness(round, where, p, q, change.apply(condition));
            }
        }

        /** Copies the lists. */
        public Guidance {
            using = using.map(List::copyOf);
            witnesses = List.copyOf(witnesses);
            heardOf = List.copyOf(heardOf);
        }

        /** Whether the proof may use the invariant or lemma of this name. */
        public boolean uses(String name) {
            return using.map(names -> names.contains(name)).orElse(true);
        }

        /** The witnesses for the reading at a round. */
        public List<Witness> witnesses(int round) {
            return witnesses.stream().filter(each -> each.round() == round).toList();
        }

        /** The heard-of sets for a round. */
        public List<Witness> heardOf(int round) {
            return heardOf.stream().filter(each -> each.round() == round).toList();
        }

        Stream<Term> terms() {
            return Stream.concat(witnesses.stream(), heardOf.stream()).map(Witness::condition);
        }

        Guidance witnessesOnly() {
            return new Guidance(false, Optional.empty(), witnesses, heardOf);
        }

        Guidance map(UnaryOperator<Term> change) {
            return new Guidance(
                    isLemma,
                    using,
                    witnesses.stream().map(each -> each.map(change)).toList(),
                    heardOf.stream().map(each -> each.map(change)).toList());
        }
    }

    /** Copies the list. */
    public GuidedClaim {
        at = List.copyOf(at);
    }

    /** A claim without guidance. */
    public GuidedClaim(Kind kind, String name, CodePlace where, List<At> at) {
        this(kind, name, where, at, Guidance.NONE);
    }

    /** The reading at the start of the round with this place in the phase, if it is stated there. */
    public Optional<At> at(int round) {
        for (At each : at) {
            if (each.round() == round) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    /** Whether every proof may use it, and it is to be proved with all others of its kind. */
    public boolean isInvariant() {
        return kind == Kind.INVARIANT || kind == Kind.INVARIANT_SINCE_START;
    }

    /** Whether it is a step claim that the other proofs about its rounds may use. */
    public boolean isLemma() {
        return kind == Kind.STEP && guidance().isLemma();
    }

    /** This claim with other guidance. */
    public GuidedClaim guided(Guidance other) {
        return new GuidedClaim(kind, name, where, at, other);
    }

    /** This claim with its terms changed. */
    public GuidedClaim map(UnaryOperator<Term> change) {
        return new GuidedClaim(
                kind,
                name,
                where,
                at.stream().map(each -> each.map(change)).toList(),
                guidance().map(change));
    }
}
