package dev.earshot.verifier.explore.step;

import dev.earshot.specs.Mailbox.Incoming;
import dev.earshot.verifier.explore.independence.SenderUse;
import dev.earshot.verifier.explore.state.Refinement;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/**
 * The orders of a mailbox that code which names no process can tell apart.
 *
 * <p>Such code sees of a renaming only the sequence of the contents: its own message and the coordinator's stay what they
 * are. So the distinct sequences cover all n! renamings. Most code sees less, and the mailbox records how much. If it
 * chooses no message, one sequence is enough. If it chooses once, with {@code any} or {@code maxBy}, it runs alike up to
 * that choice, and then goes by the content that it was given. Each content that can be chosen is chosen when it comes
 * first, so one sequence for each content is enough.
 *
 * <p>For example, the messages a, a, b, c have 12 sequences, and one call of {@code maxBy} needs aabc, baac and caab.
 * One per thread.
 */
@NullMarked
final class SenderOrders {
    /** All sequences of six distinct messages. */
    private static final int MOST_SEQUENCES = 720;

    /** Runs the code once. */
    interface Execution {
        /** @param mailbox the messages by sender, in an array that is reused */
        void run(int coordinator, int p, int[] mailbox);
    }

    private final Incoming<Object> slots;
    private final boolean isRecorded;
    private final int[] sorted;
    private final int[] sequence;
    private boolean isRecording;
    private boolean hasChosen;
    private boolean hasSeenOrder;

    /** @param slots the mailbox that the executions give to the code */
    SenderOrders(int n, SenderUse use, Incoming<Object> slots) {
        this.slots = slots;
        this.isRecorded = use == SenderUse.CHOICES;
        this.sorted = new int[n];
        this.sequence = new int[n];
    }

    /** To be called after each run of the code; an execution makes one for each sequence of coin tosses. */
    void ran() {
        if (isRecording) {
            hasChosen |= slots.hasChosen();
            hasSeenOrder |= slots.hasSeenOrder();
            slots.lookAtAll(true);
        }
    }

    /**
     * Executes the situation of a process in every order that can matter.
     *
     * @param coordinator its index, or -1
     * @param mailbox the messages by sender, 0 for none
     * @throws Refinement if there are too many orders
     */
    void each(int coordinator, int p, int[] mailbox, Execution execution) {
        int heard = 0;
        Arrays.fill(sorted, 0);
        for (int message : mailbox) {
            if (message != 0) {
                sorted[heard++] = message;
            }
        }
        Arrays.sort(sorted, 0, heard);
        Runnable placed = () -> {
            int self = place(mailbox[p], -1);
            execution.run(
                    coordinator < 0 ? -1 : coordinator == p ? self : place(mailbox[coordinator], self), self, sequence);
        };
        if (!isRecorded || !eachFirst(heard, placed)) {
            eachSequence(heard, placed);
        }
    }

    /** The first place of the sequence with this content, other than the one that is taken. */
    private int place(int message, int taken) {
        int place = 0;
        while (sequence[place] != message || place == taken) {
            place++;
        }
        return place;
    }

    /** Puts each content first, until that is seen to be needless or not enough; returns whether it was enough. */
    private boolean eachFirst(int heard, Runnable execution) {
        hasChosen = false;
        hasSeenOrder = false;
        isRecording = true;
        slots.lookAtAll(true);
        try {
            for (int first = 0; first == 0 || (first < heard && hasChosen && !hasSeenOrder); first++) {
                if (first == 0 || sorted[first] != sorted[first - 1]) {
                    System.arraycopy(sorted, 0, sequence, 0, sorted.length);
                    System.arraycopy(sorted, 0, sequence, 1, first);
                    sequence[0] = sorted[first];
                    execution.run();
                }
            }
        } finally {
            isRecording = false;
            slots.lookAtAll(false);
        }
        return !hasSeenOrder;
    }

    private void eachSequence(int heard, Runnable execution) {
        System.arraycopy(sorted, 0, sequence, 0, sorted.length);
        int count = 0;
        do {
            if (++count > MOST_SEQUENCES) {
                throw new Refinement(
                        Refinement.What.NO_SYMMETRY,
                        "the code may go by the order of a mailbox that has more than " + MOST_SEQUENCES + " orders");
            }
            execution.run();
        } while (advance(heard));
    }

    /** Moves to the next sequence in lexicographic order, unless this is the last one. */
    private boolean advance(int length) {
        int pivot = length - 2;
        while (pivot >= 0 && sequence[pivot] >= sequence[pivot + 1]) {
            pivot--;
        }
        if (pivot < 0) {
            return false;
        }
        int larger = length - 1;
        while (sequence[larger] <= sequence[pivot]) {
            larger--;
        }
        int message = sequence[pivot];
        sequence[pivot] = sequence[larger];
        sequence[larger] = message;
        Arrays.sort(sequence, pivot + 1, length);
        return true;
    }
}
