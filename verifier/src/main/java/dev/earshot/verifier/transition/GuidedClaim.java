package dev.earshot.verifier.transition;

import dev.earshot.specs.api.Internal;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.transition.StatedClaim.At;
import dev.earshot.verifier.transition.StatedClaim.Guidance;
import dev.earshot.verifier.transition.StatedClaim.Kind;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * A claim, assumption or condition, with the guidance for its proof. {@link StatedClaim} is its released view, and
 * describes the components.
 *
 * @hidden
 */
@Internal
@NullMarked
public record GuidedClaim(Kind kind, String name, CodePlace where, List<At> at, Guidance guidance) {
    /** Copies the list. */
    public GuidedClaim {
        at = List.copyOf(at);
    }

    /** A claim without guidance. */
    public GuidedClaim(Kind kind, String name, CodePlace where, List<At> at) {
        this(kind, name, where, at, Guidance.NONE);
    }

    static GuidedClaim of(StatedClaim view) {
        return new GuidedClaim(view.kind(), view.name(), view.where(), view.at(), view.guidance());
    }

    /** The claims that released records stand for. */
    public static List<GuidedClaim> models(List<StatedClaim> views) {
        return views.stream().map(GuidedClaim::of).toList();
    }

    /** The claim as a released record. */
    public StatedClaim view() {
        return new StatedClaim(kind, name, where, at, guidance);
    }

    static List<StatedClaim> views(List<GuidedClaim> claims) {
        return claims.stream().map(GuidedClaim::view).toList();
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
