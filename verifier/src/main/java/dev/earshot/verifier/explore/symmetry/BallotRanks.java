package dev.earshot.verifier.explore.symmetry;

import dev.earshot.verifier.explore.independence.TimestampAbstraction;
import dev.earshot.verifier.explore.state.LocalStates;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.StateLayout;
import java.util.Arrays;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * Reduces ballots, which an algorithm counts itself, to their order. Small ones keep their values, since code may compare
 * them with constants. The others stand at every second number above those, so that a ballot plus 1 falls between two.
 *
 * <p>The order does not tell whether that new ballot is below the next one or equal to it, so both are tried. With the
 * small ballots up to 1, the ballots 5, 6, 9 are stored as 3, 5, 7. A round that stores 3 + 1 leads to one state with 4,
 * as if the gap were wide, and to one with 5, as it really is. So every run is covered, and some states may be of no run.
 * One per thread.
 */
@NullMarked
public final class BallotRanks {
    /** The ballots of a state are the bits of a long, and a round may put a new one into each gap. */
    public static final int MOST_BALLOTS = 30;

    private final TimestampAbstraction fields;
    private final LocalStates locals;
    private final StateLayout layout;
    private final int early;
    /** By local state, as bits, how far its ballots lie above the small ones; bit 0 says that this is known. */
    private long[] heights = new long[64];

    private final MovedLocals ranked;
    private final MovedLocals raised;
    private final int[] key = new int[3];
    private final int[] variant;

    /** For a plan that has ballots. */
    public BallotRanks(SearchSpace<?> plan) {
        this.fields = plan.ballots();
        this.locals = plan.locals();
        this.layout = plan.layout();
        this.early = fields.early();
        this.ranked = new MovedLocals(layout, key.length);
        this.raised = new MovedLocals(layout, key.length);
        this.variant = new int[layout.width()];
    }

    /**
     * These fields with small ballots only. A number that no process really holds must have no rank, or it would stand between
     * two ballots of which the lower one may reach the higher.
     */
    static Object[] withoutRanks(TimestampAbstraction fields, Object[] values) {
        return changed(fields, values, ballot -> Math.min(ballot, fields.early()));
    }

    /** Puts the ballots of a state at every second number, in their order. */
    public void normalise(int[] state) {
        long used = heights(state);
        ranked.move(state, key(used), local -> moved(local, height -> 2 * Long.bitCount(used & ((2L << height) - 1))));
    }

    /**
     * Gives the consumer a successor of a normal state, once for each choice of the new ballots that reach the next one.
     *
     * @param consumer takes an array that is reused
     */
    public void eachVariant(int[] from, int[] successor, Consumer<int[]> consumer) {
        long before = heights(from);
        long undecided = heights(successor) & ~before & (before >>> 1);
        for (long equal = undecided; ; equal = (equal - 1) & undecided) {
            long chosen = equal;
            System.arraycopy(successor, 0, variant, 0, variant.length);
            if (chosen != 0) {
                raised.move(
                        variant,
                        key(chosen),
                        local -> moved(local, height -> height + (int) ((chosen >>> height) & 1)));
            }
            consumer.accept(variant);
            if (chosen == 0) {
                return;
            }
        }
    }

    /** One of the states for which a normal state stands: that in which no gap is left between two ballots. */
    public int[] closed(int[] state) {
        int[] closed = state.clone();
        for (int at = layout.locals(); at < layout.locals() + layout.n(); at++) {
            closed[at] = moved(state[at], height -> height / 2);
        }
        return closed;
    }

    private int[] key(long bits) {
        for (int i = 0; i < key.length; i++) {
            key[i] = (int) (bits >>> (22 * i)) & ((1 << 22) - 1);
        }
        return key;
    }

    private long heights(int[] state) {
        long used = 0;
        for (int at = layout.locals(); at < layout.locals() + layout.n(); at++) {
            int local = state[at];
            if (local >= heights.length) {
                heights = Arrays.copyOf(heights, 2 * local);
            }
            if (heights[local] == 0) {
                heights[local] = 1;
                changed(local, height -> {
                    heights[local] |= 1L << height;
                    return height;
                });
            }
            used |= heights[local];
        }
        return used & ~1L;
    }

    private int moved(int local, IntUnaryOperator height) {
        return locals.id(changed(local, height));
    }

    private Object[] changed(int local, IntUnaryOperator height) {
        return changed(fields, locals.values(local), ballot -> {
            if (ballot - early > 2 * MOST_BALLOTS + 1) {
                throw new IllegalArgumentException("no ballot is so far above the others");
            }
            return ballot <= early ? ballot : early + height.applyAsInt((int) (ballot - early));
        });
    }

    private static Object[] changed(TimestampAbstraction fields, Object[] values, LongUnaryOperator change) {
        try {
            return fields.moved(values, change);
        } catch (IllegalArgumentException e) {
            throw new Refinement(Refinement.What.BALLOTS, "a state holds numbers that cannot be moved");
        }
    }
}
