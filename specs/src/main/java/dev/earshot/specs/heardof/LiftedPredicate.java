package dev.earshot.specs.heardof;

import dev.earshot.specs.Global;
import dev.earshot.specs.IntTerm;
import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.api.Internal;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Lifts a predicate of a part to the part's sequence.
 *
 * @hidden
 */
@Internal
@NullMarked
public final class LiftedPredicate {
    private LiftedPredicate() {}

    /** The predicate with its claim, its number and its states translated. Only a built-in one keeps its form. */
    public static <P, Q> RoundPredicate<P> of(
            RoundPredicate<Q> it,
            Function<StateClaim<Q>, StateClaim<P>> claim,
            Function<IntTerm<Q>, IntTerm<P>> number,
            Function<Global<P>, Global<Q>> state) {
        RoundPredicate.HeardOfForm<Q> form = PerRound.knownForm(it);
        return new Named<>(
                it.name(),
                it.source(),
                new RoundPredicate.HeardOfForm<>(
                        form.shape(), form.dependsOn(), form.number().map(number)),
                claim.apply(it.claim()),
                (before, draw) -> it.sample(state.apply(before), draw.random()),
                it.isAboutAltered(),
                it.toleratesLoss(),
                PerRound.weaker(it).stream()
                        .map(each -> of(each, claim, number, state))
                        .toList());
    }
}
