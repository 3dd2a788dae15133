package dev.earshot.verifier.explore.claims;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.explore.state.Memory;
import dev.earshot.verifier.explore.state.StateLayout;
import dev.earshot.verifier.explore.step.GlobalView;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Caches the per-process results of a step claim.
 *
 * <p>A claim such as irrevocability, {@code (before, after) -> before.forAll(p -> …)}, whose condition looks at nothing
 * but p before and after, is true of a step if its condition is true of each process. Each evaluation checks that the
 * claim has this form; caching stops the first time that it does not.
 *
 * @param <P> the process
 */
final class StepPieces<P extends RoundProcess<?, ?>> implements GlobalView.Observer<P> {
    private static final int MOST_STATES = 1 << 13;

    private final int n;
    private final StateLayout layout;
    private final GlobalView<P> before;
    private final GlobalView<P> after;
    /** By round, process, and local state before: by local state after, whether the condition is known to be true. */
    private BitSet[][][] known = new BitSet[16][][];

    /** Of the step asked about last, the condition is known to be true of the processes before this one. */
    private int knownUpTo;

    private boolean usable;
    private boolean seenTrue;

    private long bytes;

    private int round;
    private int[] from;
    private int[] to;
    private int subject = -1;
    private int questions;
    private boolean answer;
    private boolean local;

    /** @param remembers whether to remember anything */
    StepPieces(StateLayout layout, GlobalView<P> before, GlobalView<P> after, boolean remembers) {
        this.layout = layout;
        this.n = layout.n();
        this.before = before;
        this.after = after;
        this.usable = remembers && layout.alive() < 0;
    }

    /**
     * Whether the claim is known to be true of the step.
     *
     * @param changed up to this place {@code to} is like the one asked about last, {@code from} wholly; else 0
     * @param underAllNames whether, besides, of every step that differs from it in the names of processes
     */
    boolean knowsTrue(int[] from, int[] to, int changed, boolean underAllNames) {
        int start = Math.min(knownUpTo, Math.max(0, changed - layout.locals()));
        knownUpTo = start;
        if (!usable || !seenTrue) {
            return false;
        }
        BitSet[][] ofRound = ofRound(from[StateLayout.ROUND]);
        for (int p = start; p < n; p++) {
            int left = from[layout.locals() + p];
            int right = to[layout.locals() + p];
            int first = underAllNames ? 0 : p;
            int last = underAllNames ? n - 1 : p;
            for (int name = first; name <= last; name++) {
                if (!knowsTrue(ofRound[name], left, right)) {
                    return false;
                }
            }
            knownUpTo = p + 1;
        }
        return true;
    }

    /**
     * Whether the claim is known to be true of every step in which a process moves like this, as far as that process
     * goes.
     */
    boolean knowsTrueOf(int p, int number, int left, int right, boolean underAllNames) {
        if (!usable || !seenTrue) {
            return false;
        }
        BitSet[][] ofRound = ofRound(number);
        for (int name = underAllNames ? 0 : p; name <= (underAllNames ? n - 1 : p); name++) {
            if (!knowsTrue(ofRound[name], left, right)) {
                return false;
            }
        }
        return true;
    }

    private static boolean knowsTrue(BitSet[] ofProcess, int left, int right) {
        return left < ofProcess.length && ofProcess[left] != null && ofProcess[left].get(right);
    }

    private BitSet[][] ofRound(int number) {
        if (number >= known.length) {
            known = Arrays.copyOf(known, Math.max(number + 1, 2 * known.length));
        }
        if (known[number] == null) {
            known[number] = new BitSet[n][0];
        }
        return known[number];
    }

    /** The size of the cache in bytes. */
    long bytes() {
        return bytes;
    }

    /** The claim is about to be run on the step. */
    void start(int[] from, int[] to) {
        if (usable) {
            this.from = from;
            this.to = to;
            this.round = from[StateLayout.ROUND];
            questions = 0;
            local = true;
            subject = -1;
            before.observer = this;
            after.observer = new After();
        }
    }

    /**
     * The claim has been run.
     *
     * @param askedForCoordinator whether it did so, which the cache does not tell apart
     */
    void end(boolean holds, boolean askedForCoordinator) {
        if (usable) {
            before.observer = null;
            after.observer = null;
            usable = local && !askedForCoordinator && questions == 1 && holds == answer;
            seenTrue |= usable && holds;
        }
    }

    /** The claim could not be run to its end. */
    void forget() {
        before.observer = null;
        after.observer = null;
        usable = false;
    }

    @Override
    public void subject(int p) {
        if (p == 0) {
            questions++;
        }
        if (questions == 1) {
            if (subject >= 0) {
                remember(subject);
            }
            subject = p;
        } else {
            local = false;
        }
    }

    private void remember(int p) {
        int left = from[layout.locals() + p];
        int right = to[layout.locals() + p];
        if (left < MOST_STATES && right < MOST_STATES) {
            BitSet[][] ofRound = ofRound(round);
            if (left >= ofRound[p].length) {
                bytes += (2L * left + 1 - ofRound[p].length) * Integer.BYTES;
                ofRound[p] = Arrays.copyOf(ofRound[p], 2 * left + 1);
            }
            if (ofRound[p][left] == null) {
                ofRound[p][left] = new BitSet();
                bytes += 2L * Memory.OF_ARRAY + right / Byte.SIZE;
            }
            ofRound[p][left].set(right);
        }
    }

    @Override
    public void answered(boolean all) {
        if (questions > 1) {
            // one inside another, or after it: the claim is not of this form
            return;
        }
        if (all) {
            remember(subject);
        }
        subject = -1;
        answer = all;
    }

    @Override
    public void at(P process) {
        local = false;
    }

    @Override
    public void other() {
        local = false;
    }

    /** What is looked at in the later state. */
    private final class After implements GlobalView.Observer<P> {
        @Override
        public void subject(int p) {
            local = false;
        }

        @Override
        public void answered(boolean all) {
            local = false;
        }

        @Override
        public void at(P process) {
            local &= subject >= 0 && process == before.processes[subject];
        }

        @Override
        public void other() {
            local = false;
        }
    }
}
