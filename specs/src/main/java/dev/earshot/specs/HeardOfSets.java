package dev.earshot.specs;

import dev.earshot.specs.api.Internal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * What arrives in one round: the heard-of set HO(p, r) of every process p of p0 … p(n-1), and the contents of altered
 * messages. SHO(p, r), the safe heard-of set, is the part of HO(p, r) whose messages are not altered.
 *
 * <p>Source: M. Biely, J. Widder, B. Charron-Bost, A. Gaillard, M. Hutle, A. Schiper, "Tolerating corrupted
 * communication", PODC 2007.
 */
public final class HeardOfSets {
    /**
     * A message that arrives altered. The run checks that a message was sent, and that it differs from this one.
     *
     * @param message the message as it arrives
     */
    public record Altered(Pid receiver, Pid sender, Object message) {
        /** Checks that there is a message; a lost message is not altered but missing from the heard-of set. */
        public Altered {
            Objects.requireNonNull(message, "an altered message that is null");
        }
    }

    private final List<PidSet> sets;
    private final List<Altered> altered;
    /** Null unless the round is one of an observed run. */
    private final PidSet stopped;

    private HeardOfSets(List<PidSet> sets, List<Altered> altered, PidSet stopped) {
        this.stopped = stopped;
        this.sets = sets;
        this.altered = altered;
    }

    /**
     * The sets HO(p0), HO(p1), … in this order; their number is n.
     *
     * @throws IllegalArgumentException if there is no set, or one names a process that is not among p0 … p(n-1)
     */
    public static HeardOfSets of(List<PidSet> sets) {
        if (sets.isEmpty()) {
            throw new IllegalArgumentException("no heard-of sets; there is one for each of n >= 1 processes");
        }
        for (int p = 0; p < sets.size(); p++) {
            if (sets.get(p).bound() > sets.size()) {
                throw new IllegalArgumentException(
                        "HO(p" + p + ") = " + sets.get(p) + " names a process outside p0..p" + (sets.size() - 1));
            }
        }
        return new HeardOfSets(List.copyOf(sets), List.of(), null);
    }

    /** The sets in the order of the processes. */
    public static HeardOfSets of(PidSet... sets) {
        return of(List.of(sets));
    }

    /** Everybody hears everybody. */
    public static HeardOfSets complete(int n) {
        return same(n, PidSet.all(n));
    }

    /** Nobody hears anybody. */
    public static HeardOfSets silent(int n) {
        return same(n, PidSet.empty());
    }

    /** Every process hears of the same set. */
    public static HeardOfSets same(int n, PidSet heard) {
        return of(Collections.nCopies(n, heard));
    }

    /** The number of processes. */
    public int n() {
        return sets.size();
    }

    /** HO(p) of this round. */
    public PidSet of(Pid p) {
        return sets.get(p.index());
    }

    /** Whether p hears of q. */
    public boolean heard(Pid p, Pid q) {
        return of(p).contains(q);
    }

    /** HO(p0), HO(p1), … */
    public List<PidSet> sets() {
        return sets;
    }

    /** The processes that everybody hears of. */
    public PidSet kernel() {
        PidSet kernel = PidSet.all(n());
        for (PidSet set : sets) {
            kernel = kernel.and(set);
        }
        return kernel;
    }

    /** SK of this round: the processes that everybody safely hears of. It is the kernel where no message is altered. */
    public PidSet safeKernel() {
        PidSet kernel = kernel();
        for (Altered one : altered) {
            kernel = kernel.without(one.sender());
        }
        return kernel;
    }

    /** The number of pairs (p, q) in which p does not hear of q. */
    public int missing() {
        int missing = n() * n();
        for (PidSet set : sets) {
            missing -= set.size();
        }
        return missing;
    }

    /** These sets with HO(p) replaced; altered messages that p still hears stay altered. */
    public HeardOfSets with(Pid p, PidSet heard) {
        List<PidSet> changed = new ArrayList<>(sets);
        changed.set(p.index(), heard);
        HeardOfSets replaced = new HeardOfSets(of(changed).sets, List.of(), stopped);
        return altered.isEmpty()
                ? replaced
                : replaced.altering(altered.stream()
                        .filter(it -> replaced.heard(it.receiver(), it.sender()))
                        .toList());
    }

    /**
     * These sets with these messages altered, and no others.
     *
     * @throws IllegalArgumentException if one is not heard, or given twice
     */
    public HeardOfSets altering(List<Altered> messages) {
        List<Altered> inOrder = new ArrayList<>(messages);
        inOrder.sort(Comparator.comparingInt((Altered it) -> it.receiver().index())
                .thenComparingInt(it -> it.sender().index()));
        Altered last = null;
        for (Altered one : inOrder) {
            if (one.receiver().index() >= n() || !heard(one.receiver(), one.sender())) {
                throw new IllegalArgumentException(one.receiver() + " does not hear of " + one.sender()
                        + ", so what it hears of it cannot be altered; the heard-of sets are " + sets);
            }
            if (last != null
                    && last.receiver().equals(one.receiver())
                    && last.sender().equals(one.sender())) {
                throw new IllegalArgumentException("the message from " + one.sender() + " to " + one.receiver()
                        + " is altered twice, into " + last.message() + " and " + one.message());
            }
            last = one;
        }
        return new HeardOfSets(sets, List.copyOf(inOrder), stopped);
    }

    /**
     * These sets as a round of a run that an engine made, in which these processes took no step. Their sets are made up.
     * Claims are then judged on the states and results that occurred.
     *
     * @hidden
     */
    @Internal
    public HeardOfSets observed(PidSet processes) {
        return new HeardOfSets(sets, altered, processes);
    }

    /**
     * These sets as a round that all processes do.
     *
     * @hidden
     */
    @Internal
    public HeardOfSets unobserved() {
        return stopped == null ? this : new HeardOfSets(sets, altered, null);
    }

    /**
     * Whether this is a round of an {@linkplain #observed observed} run.
     *
     * @hidden
     */
    @Internal
    public boolean isObserved() {
        return stopped != null;
    }

    /**
     * The processes that had stopped before this round; none unless it is {@linkplain #observed observed}.
     *
     * @hidden
     */
    @Internal
    public PidSet stopped() {
        return stopped == null ? PidSet.empty() : stopped;
    }

    /** The messages that arrive altered; usually none. */
    public List<Altered> altered() {
        return altered;
    }

    /** SHO(p) of this round: those in HO(p) whose messages arrive as they were sent. */
    public PidSet safelyHeard(Pid p) {
        PidSet safe = of(p);
        for (Altered one : altered) {
            safe = one.receiver().equals(p) ? safe.without(one.sender()) : safe;
        }
        return safe;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof HeardOfSets that
                && sets.equals(that.sets)
                && altered.equals(that.altered)
                && Objects.equals(stopped, that.stopped);
    }

    @Override
    public int hashCode() {
        return sets.hashCode();
    }

    @Override
    public String toString() {
        return sets
                + (altered.isEmpty() ? "" : " altered " + altered)
                + (stopped().isEmpty() ? "" : " stopped " + stopped);
    }
}
