package dev.earshot.verifier.explore.state;

import dev.earshot.specs.RoundOrder;

/**
 * How rounds are told apart in a state.
 *
 * @param order the opening and the phase
 * @param period after this many rounds the numbers start again; 0 where every round has its own
 * @param bound no round from this one on is executed; -1 without a bound
 */
public record RoundNumbers(RoundOrder order, int period, int bound) {
    public RoundNumbers {
        if (order.opening() > 0 && period > 0) {
            throw new AssertionError("the numbers of opening rounds do not come again");
        }
    }

    public int perPhase() {
        return order.perPhase();
    }

    /** The number after this one. */
    public int next(int round) {
        return period == 0 ? round + 1 : (round + 1) % period;
    }

    public int phase(int round) {
        return order.phase(round);
    }

    public boolean endsPhase(int round) {
        return order.place(round) == order.size() - 1;
    }
}
