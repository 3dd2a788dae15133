package dev.earshot.verifier.explore.question;

import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.RoundPredicate.HeardOfForm;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.PredicateNames;
import java.util.List;
import java.util.stream.Stream;

/**
 * Fairness conditions on the network.
 *
 * @param always what the heard-of sets of every round satisfy, besides the assumptions of the specification
 * @param recurrent each of these is satisfied infinitely often; not necessarily all in the same round
 * @param <P> the processes
 */
public record Fairness<P>(List<RoundPredicate<P>> always, List<RoundPredicate<P>> recurrent) {
    private static final int MOST = 30;

    /** Copies the lists. */
    public Fairness {
        always = List.copyOf(always);
        recurrent = List.copyOf(recurrent);
        if (recurrent.size() > MOST) {
            throw new IllegalArgumentException(
                    recurrent.size() + " predicates must hold infinitely often, but the limit is " + MOST);
        }
    }

    /**
     * Predicates by their names on the command line, such as {@code uniform-more-than(2/3)}.
     *
     * @throws IllegalArgumentException if there is no such predicate
     */
    public static <P extends RoundProcess<?, ?>> Fairness<P> named(List<String> always, List<String> recurrent) {
        return new Fairness<>(
                always.stream().map(PredicateNames::<P>predicate).toList(),
                recurrent.stream().map(PredicateNames::<P>predicate).toList());
    }

    /** Whether all predicates are known to look at nothing but heard-of sets, positions and who is alive. */
    public boolean lookAtHeardOfSets() {
        return Stream.concat(always.stream(), recurrent.stream())
                .allMatch(predicate -> PerRound.knownForm(predicate).dependsOn() != HeardOfForm.DependsOn.STATE);
    }
}
