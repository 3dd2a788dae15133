package dev.earshot.cli.ui.worker;

import dev.earshot.specs.Global;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundPredicate;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * What a search assumes of the processes that presets cut off: they hear no other process, and no other hears them.
 *
 * @param first the first round that the search adds, counted from 0
 * @param cutOff the processes by round from there on; the last set lasts for ever
 */
@NullMarked
record LastingCuts<P extends RoundProcess<?, ?>>(int first, List<PidSet> cutOff) implements RoundPredicate<P> {
    /** For a search from this step of the draft. */
    static <P extends RoundProcess<?, ?>> LastingCuts<P> of(ScheduleDraft draft, int at) {
        OnwardPresets cuts = draft.onward().cuts();
        int last = cuts.presets().stream().mapToInt(OnwardPresets.Preset::from).reduce(at, Math::max);
        return new LastingCuts<>(
                draft.offset() + at,
                IntStream.rangeClosed(at, last)
                        .mapToObj(round -> PidSet.of(IntStream.range(0, draft.n())
                                .filter(p -> cuts.cutsOff(round, p))
                                .mapToObj(Pid::of)
                                .toArray(Pid[]::new)))
                        .toList());
    }

    boolean cutsNobody() {
        return cutOff.stream().allMatch(PidSet::isEmpty);
    }

    /** Every process has decided, except those that stay cut off. */
    StateClaim<P> othersDecide() {
        return CutOffClaims.othersDecide(cutOff.get(cutOff.size() - 1));
    }

    @Override
    public String name() {
        return "(who is cut off stays so)";
    }

    @Override
    public String source() {
        return "the presets of the run";
    }

    @Override
    public StateClaim<P> claim() {
        StateClaim<P> claim = CutOffClaims.isolated(cutOff.get(0));
        for (int i = 1; i < cutOff.size(); i++) {
            if (!cutOff.get(i).equals(cutOff.get(i - 1))) {
                claim = CutOffClaims.changing(claim, first + i, CutOffClaims.isolated(cutOff.get(i)));
            }
        }
        return claim;
    }

    @Override
    public HeardOfSets sample(Global<P> before, RandomGenerator random) {
        PidSet gone = cutOff.get(Math.max(0, Math.min(before.round() - first, cutOff.size() - 1)));
        return ScheduleDraft.Round.of(PerRound.<P>arbitrary().sample(before, random))
                .within(before.n(), (p, q) -> p.equals(q) || !(gone.contains(Pid.of(p)) || gone.contains(Pid.of(q))))
                .sets(before.n());
    }
}
