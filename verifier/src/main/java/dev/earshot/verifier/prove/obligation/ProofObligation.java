package dev.earshot.verifier.prove.obligation;

import dev.earshot.verifier.logic.formula.Sequent;
import dev.earshot.verifier.logic.formula.Sequent.Labelled;
import dev.earshot.verifier.logic.transition.CodePlace;
import dev.earshot.verifier.prove.obligation.ProofObligation.Kind;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Something to be proved for a claim.
 *
 * @param kind why it is to be proved
 * @param claim the name of the claim that it belongs to
 * @param name identifies it in its algorithm, and in files that programs read
 * @param words what people read, with the author's names, as in {@code "agreement" after round Vote}
 * @param where the line of the claim, or of the operation that must be defined
 * @param round the place in the phase of the round it is about; of a property, of the round that starts
 * @param alternatives any of these being valid is enough; tried in order, usually one; none if the code that it is
 *     about cannot be read, so that it cannot be proved
 * @param consistent the formulas that must be satisfiable together, or the proof is vacuous
 * @param origin the code whose operations it is about
 * @param ranges the ranges of integers among its hypotheses. They are not among the consistent premises, since their
 *     constants blind the search for a group that satisfies these; but they may contradict them.
 * @param link the good round of its termination whose claim it proves, counted from 0; absent for other obligations
 * @param isOfUnreadCounter whether it excludes the overflow of a field that nothing else reads
 */
@NullMarked
public record ProofObligation(
        Kind kind,
        String claim,
        String name,
        String words,
        CodePlace where,
        int round,
        List<Sequent> alternatives,
        List<Labelled> consistent,
        OperationOrigin origin,
        List<Labelled> ranges,
        OptionalInt link,
        boolean isOfUnreadCounter) {
    /** Why something is to be proved. */
    public enum Kind {
        /** The initial states satisfy an invariant. */
        INITIAL,
        /** A round keeps an invariant, or satisfies a lemma. */
        KEPT,
        /** A property follows from the invariants. */
        FOLLOWS,
        /** A claim holds across a round. */
        STEP,
        /** A partial operation is defined where the code executes it. */
        DEFINED,
        /** An integer stays within its type where the code computes it. */
        IN_RANGE,
        /** A good round leads from one claim to the next. */
        LINK,
        /** What the runtime enforces implies an assumption. */
        ENFORCED,
        /** An assumption, or the condition of a good round, can be met from every state in question. */
        POSSIBLE
    }

    /** Compares the name first, since the obligations of a round have equal hypotheses, one for each invariant. */
    @Override
    public boolean equals(@Nullable Object other) {
        return this == other
                || (other instanceof ProofObligation that
                        && name.equals(that.name)
                        && components().equals(that.components()));
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    private List<Object> components() {
        return List.of(kind, claim, where, round, alternatives, consistent, origin, ranges, link, isOfUnreadCounter);
    }

    /** Whether every claim about all runs depends on it. */
    public boolean isFoundation() {
        return switch (kind) {
            case INITIAL, KEPT, DEFINED -> true;
            case IN_RANGE -> !isOfUnreadCounter;
            case FOLLOWS, STEP, LINK, ENFORCED, POSSIBLE -> false;
        };
    }

    /** Whether a proof of it is void if an invariant is false. */
    public boolean restsOnInvariants() {
        return switch (kind) {
            case KEPT, DEFINED, IN_RANGE, FOLLOWS, STEP, LINK -> true;
            case INITIAL, ENFORCED, POSSIBLE -> false;
        };
    }

    /**
     * The smallest group that a proof of the alternative with this index covers. That is 1 unless the obligation is that a condition is
     * possible, whose alternatives try the same heard-of sets for {@code n >= 1}, then for {@code n >= 2}, and so on.
     */
    public int smallestGroup(int alternative) {
        Objects.checkIndex(alternative, alternatives.size());
        return kind == Kind.POSSIBLE ? 1 + alternative * Obligations.LARGEST_SMALLEST_GROUP / alternatives.size() : 1;
    }

    /** The smallest group that a proof of this sequent covers, which is an alternative or a composed form. */
    public int smallestGroup(Sequent shown) {
        return kind == Kind.POSSIBLE ? smallestGroup(alternatives.indexOf(shown)) : 1;
    }

    /** Copies the lists. */
    public ProofObligation {
        alternatives = List.copyOf(alternatives);
        consistent = List.copyOf(consistent);
        ranges = List.copyOf(ranges);
    }

    /** One whose name is in words, and that does not prove the claim of a good round. */
    public ProofObligation(
            Kind kind,
            String claim,
            String name,
            CodePlace where,
            int round,
            List<Sequent> alternatives,
            List<Labelled> consistent,
            OperationOrigin origin,
            List<Labelled> ranges) {
        this(
                kind,
                claim,
                name,
                name,
                where,
                round,
                alternatives,
                consistent,
                origin,
                ranges,
                OptionalInt.empty(),
                false);
    }

    /** Its words for a sentence. An operation has no name by which its author could find it, so its place follows. */
    public String located() {
        return origin == OperationOrigin.STATEMENT ? words : words + " (" + where + ")";
    }

    ProofObligation inWords(String text) {
        return new ProofObligation(
                kind,
                claim,
                name,
                text,
                where,
                round,
                alternatives,
                consistent,
                origin,
                ranges,
                link,
                isOfUnreadCounter);
    }

    ProofObligation ofLink(int number) {
        return new ProofObligation(
                kind,
                claim,
                name,
                words,
                where,
                round,
                alternatives,
                consistent,
                origin,
                ranges,
                OptionalInt.of(number),
                false);
    }

    ProofObligation ofUnreadCounter() {
        return new ProofObligation(
                kind, claim, name, words, where, round, alternatives, consistent, origin, ranges, link, true);
    }

    ProofObligation with(String unique, List<Sequent> sequents, List<Labelled> added) {
        return new ProofObligation(
                kind, claim, unique, words, where, round, sequents, consistent, origin, added, link, isOfUnreadCounter);
    }
}
