package dev.earshot.verifier.explore.step;

import dev.earshot.verifier.explore.state.Refinement;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * The orders of a mailbox that {@code any} and {@code maxBy} can tell apart: k! for k distinct messages, whatever n is.
 *
 * <p>Both take the first message that qualifies, and whether a message qualifies, also for {@code where}, depends on
 * its content alone. So code that cannot see senders in any other way does the same on two mailboxes that hold each
 * content equally often and in which the contents first occur in the same order. One mailbox for each order of the
 * contents thus covers all n! renamings.
 */
@NullMarked
final class MailboxContentOrders {
    /** More distinct messages have too many orders. */
    private static final int MOST_CONTENTS = 6;

    private MailboxContentOrders() {}

    /**
     * Gives the visitor the same messages once for each order of their contents, equal ones side by side.
     *
     * @param mailbox the messages by number, 0 for none
     * @param visitor takes an array that is reused
     * @throws Refinement if there are too many orders
     */
    static void each(int[] mailbox, Consumer<int[]> visitor) {
        int[] sorted = mailbox.clone();
        Arrays.sort(sorted);
        int[] contents = new int[MOST_CONTENTS];
        int[] counts = new int[MOST_CONTENTS];
        int distinct = 0;
        for (int message : sorted) {
            if (message == 0) {
                continue;
            }
            if (distinct == 0 || contents[distinct - 1] != message) {
                if (distinct == MOST_CONTENTS) {
                    throw new Refinement(
                            Refinement.What.SENDERS,
                            "any() or maxBy() may choose among more than " + MOST_CONTENTS + " distinct messages");
                }
                contents[distinct++] = message;
            }
            counts[distinct - 1]++;
        }
        fill(new int[mailbox.length], 0, contents, counts, (1 << distinct) - 1, visitor);
    }

    /** Continues at this place with each of the contents that are left, which are given as bits. */
    private static void fill(int[] order, int place, int[] contents, int[] counts, int left, Consumer<int[]> visitor) {
        if (left == 0) {
            visitor.accept(order);
            return;
        }
        for (int i = 0; i < contents.length; i++) {
            if ((left >>> i & 1) != 0) {
                Arrays.fill(order, place, place + counts[i], contents[i]);
                fill(order, place + counts[i], contents, counts, left & ~(1 << i), visitor);
            }
        }
    }
}
