package dev.earshot.specs.sampling;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Evaluation;
import dev.earshot.specs.lockstep.GlobalState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * Random heard-of sets that satisfy several conditions. The named predicates take turns to propose sets, until one
 * satisfies all. If none is named, arbitrary and uniform sets are proposed. Complete sets are tried last.
 */
final class RoundSource<P extends RoundProcess<?, ?>> {
    static final int TRIES = 200;

    private final List<Assumption<P>> conditions;
    private long proposed;

    RoundSource(List<Assumption<P>> conditions) {
        this.conditions = conditions;
    }

    private List<RoundPredicate<P>> proposals(int round) {
        List<RoundPredicate<P>> named = new ArrayList<>();
        for (Assumption<P> condition : conditions) {
            if (condition.appliesIn(round)) {
                condition.named().ifPresent(named::add);
            }
        }
        if (!named.isEmpty()) {
            return named;
        }
        return conditions.isEmpty() ? List.of(PerRound.arbitrary()) : List.of(PerRound.arbitrary(), PerRound.uniform());
    }

    /**
     * Heard-of sets of the round that starts here, unless none were found.
     *
     * @param network alters messages of proposed sets, or none
     */
    Optional<HeardOfSets> next(GlobalState<P> now, RandomGenerator random, UnaryOperator<HeardOfSets> network) {
        List<RoundPredicate<P>> proposals = proposals(now.round());
        for (int i = 0; i < TRIES; i++) {
            RoundPredicate<P> proposal = proposals.get(i % proposals.size());
            proposed++;
            HeardOfSets sets = network.apply(proposal.sample(now, random));
            if (satisfied(now, sets, proposal)) {
                return Optional.of(sets);
            }
        }
        HeardOfSets complete = HeardOfSets.complete(now.n());
        return satisfied(now, complete, null) ? Optional.of(complete) : Optional.empty();
    }

    /** How many sets were proposed so far. */
    long proposed() {
        return proposed;
    }

    /** Whether there is no condition. */
    boolean isFree() {
        return conditions.isEmpty();
    }

    /** Whether the sets satisfy all conditions in the round that starts here. */
    boolean allows(GlobalState<P> now, HeardOfSets sets) {
        return satisfied(now, sets, null);
    }

    private boolean satisfied(GlobalState<P> now, HeardOfSets sets, RoundPredicate<P> proposal) {
        now.hearing(sets);
        try {
            for (Assumption<P> condition : conditions) {
                boolean known = proposal != null
                        && condition.named().orElse(null) == proposal
                        && sets.altered().isEmpty();
                if (!known
                        && !Evaluation.holds(
                                condition.name(), condition.where(), now.round(), () -> condition.allows(now))) {
                    return false;
                }
            }
            return true;
        } finally {
            now.hearing(null);
        }
    }

    /** The conditions by name, for messages. */
    String names() {
        return conditions.stream().map(c -> "\"" + c.name() + "\"").collect(Collectors.joining(" and "));
    }
}
