package dev.earshot.verifier.explore.claims;

import dev.earshot.verifier.explore.state.StateLayout;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The states on which a large search tests a reduction that an analysis of the code has justified: each in which some
 * process is in a new local situation, and a fixed share of the others. One per thread.
 */
@NullMarked
public final class TrialSample {
    /** One in so many of the other states is tried. */
    public static final int SHARE = 64;

    private final StateLayout layout;
    /** By round, the local states that were tried: bit 2s for the state s, and 2s + 1 if its process coordinates. */
    private final Map<Integer, BitSet> tried = new HashMap<>();

    public TrialSample(StateLayout layout) {
        this.layout = layout;
    }

    /** @param index the place of the state among those of its round */
    public boolean includes(int[] state, int index) {
        BitSet ofRound = tried.computeIfAbsent(state[StateLayout.ROUND], round -> new BitSet());
        boolean isNew = false;
        for (int p = 0; p < layout.n(); p++) {
            int situation = 2 * state[layout.locals() + p] + (layout.coordinatorOf(state) == p ? 1 : 0);
            isNew |= !ofRound.get(situation);
            ofRound.set(situation);
        }
        return isNew || index % SHARE == 0;
    }
}
