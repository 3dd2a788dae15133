package dev.earshot.verifier.counterexample;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.verifier.formula.structure.Structure;
import dev.earshot.verifier.obligation.ComposedObligation;
import dev.earshot.verifier.transition.RoundRelation;
import dev.earshot.verifier.transition.RoundSystem;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/** What a counterexample says of the rounds before that of its obligation, in order. */
@NullMarked
record EarlierRounds(List<Step> steps) {
    /** Those of a counterexample to a single round. */
    static final EarlierRounds NONE = new EarlierRounds(List.of());

    /** @param structure the model, in the symbols of a single round */
    record Step(RoundRelation relation, Structure structure, StructureReader decoding) {}

    static EarlierRounds of(RoundSystem system, ComposedObligation obligation, Structure model) {
        return new EarlierRounds(IntStream.range(0, obligation.step())
                .mapToObj(step -> {
                    Structure single = obligation.phase().projected(model, step);
                    return new Step(obligation.phase().round(step), single, new StructureReader(system, single));
                })
                .toList());
    }

    int size() {
        return steps.size();
    }

    /** The reader of the first state, given that of the obligation's own round. */
    StructureReader first(StructureReader own) {
        return steps.isEmpty() ? own : steps.get(0).decoding();
    }

    /** The heard-of sets, in a list that may be extended. */
    List<HeardOfSets> heardOf() {
        List<HeardOfSets> heard = new ArrayList<>();
        steps.forEach(step -> heard.add(step.decoding().heardOf(step.relation())));
        return heard;
    }

    /**
     * The coins, in a list that may be extended.
     *
     * @param first the number of the first round
     */
    List<RecordedCoins.Toss> coins(int first) {
        List<RecordedCoins.Toss> coins = new ArrayList<>();
        for (int i = 0; i < steps.size(); i++) {
            coins.addAll(steps.get(i).decoding().coins(steps.get(i).relation(), first + i));
        }
        return coins;
    }
}
