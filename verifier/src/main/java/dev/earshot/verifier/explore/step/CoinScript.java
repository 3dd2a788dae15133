package dev.earshot.verifier.explore.step;

import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.verifier.explore.state.Refinement;
import java.util.ArrayList;
import java.util.List;

/** The outcomes of coin tosses, one after the other; every sequence of them in turn. */
final class CoinScript implements Coins {
    /** More tosses than this in one update have too many outcomes to try. */
    static final int MOST = 16;

    private final List<Boolean> outcomes = new ArrayList<>();
    private int next;
    private boolean endless;

    /** The side of the common coin; null if the search does not try both. */
    Boolean common;

    /** Thrown in an update that tosses more coins. */
    private static final class TooMany extends RuntimeException {
        private static final long serialVersionUID = 1L;

        TooMany() {
            super(null, null, false, false);
        }
    }

    @Override
    public boolean toss(Pid process, int round) {
        if (round < INIT) {
            if (common == null) {
                throw new Refinement(Refinement.What.COMMON_COIN, "the code asks for it");
            }
            return common;
        }
        if (next == MOST) {
            endless = true;
            throw new TooMany();
        }
        if (next == outcomes.size()) {
            outcomes.add(false);
        }
        return outcomes.get(next++);
    }

    void restart() {
        outcomes.clear();
        next = 0;
        endless = false;
    }

    /** Whether more coins were tossed than can be tried. */
    boolean isEndless() {
        return endless;
    }

    /** Whether there is another sequence; if so it is the one played next. */
    boolean advance() {
        while (!outcomes.isEmpty() && outcomes.get(outcomes.size() - 1)) {
            outcomes.remove(outcomes.size() - 1);
        }
        if (outcomes.isEmpty()) {
            return false;
        }
        outcomes.set(outcomes.size() - 1, true);
        next = 0;
        return true;
    }

    /** The tosses of this sequence so far. */
    List<Boolean> outcomes() {
        return List.copyOf(outcomes);
    }
}
