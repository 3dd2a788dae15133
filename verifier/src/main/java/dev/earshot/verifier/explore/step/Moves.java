package dev.earshot.verifier.explore.step;

/**
 * What one process can do in one round: the states it can move to, each with a heard-of set that leads there and misses
 * the fewest messages.
 *
 * @param next local states, or {@link LocalStep#FAILED}; the same one more than once where more than the state matters
 * @param heard by the same index, the heard-of set as bits
 * @param safe the part of it whose messages arrive as they were sent
 */
public record Moves(int[] next, int[] heard, int[] safe) {
    public int size() {
        return next.length;
    }

    public boolean canFail() {
        for (int state : next) {
            if (state == LocalStep.FAILED) {
                return true;
            }
        }
        return false;
    }
}
