package dev.earshot.verifier.explore.symmetry;

import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.SenderOrder;
import dev.earshot.verifier.explore.state.StateLayout;
import dev.earshot.verifier.explore.state.VectorTable;
import dev.earshot.verifier.explore.step.LocalMoves;
import dev.earshot.verifier.explore.step.LocalStep;
import dev.earshot.verifier.explore.step.Moves;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Renaming of processes. Unless the code cannot name a process at all, every local situation that a search meets is run
 * under all renamings, or in all orders of its messages where a renaming changes nothing else, and so is every claim if anything can name a process by its number. If the outcome differs, the
 * search starts again without symmetry. One per thread.
 *
 * @param <P> the process
 */
public final class Symmetry<P extends RoundProcess<?, ?>> implements LocalMoves.Check {
    /** The factorial of this number is the last that fits into a long. */
    private static final int LARGEST_FACTORIAL = 20;

    private final Setup<P> setup;
    private final boolean triesNames;
    private final boolean triesClaims;
    private final boolean triesOrders;
    private final SenderOrder order;
    private final int n;
    private final StateLayout layout;
    private final LocalStep<P> step;
    private final List<int[]> renamings;
    private final VectorTable checkedUpdates;
    private final VectorTable checkedSends = new VectorTable(3);
    private final int[] checkKey;
    private final int[] renamed;
    private final int[] normal;
    private final long[] keys;
    private final int[] before;

    public Symmetry(SearchSpace<P> plan, StateLayout layout, LocalStep<P> step) {
        this.setup = plan.setup();
        this.triesNames = plan.triesNames();
        this.triesClaims = plan.triesClaims();
        this.triesOrders = plan.triesOrders();
        this.order = plan.order();
        this.n = setup.n();
        this.layout = layout;
        this.step = step;
        this.renamings = allNames();
        this.checkedUpdates = new VectorTable(n + 4);
        this.checkKey = new int[n + 4];
        this.renamed = new int[n];
        this.normal = new int[n];
        this.keys = new long[n];
        this.before = new int[layout.width()];
    }

    /** The size of the cache in bytes. */
    public long bytes() {
        return checkedUpdates.bytes() + checkedSends.bytes();
    }

    /** Whether claims must be tested for symmetry. */
    public boolean triesClaims() {
        return triesClaims;
    }

    private List<int[]> allNames() {
        List<int[]> made = new ArrayList<>();
        if (triesNames && !triesOrders || triesClaims) {
            permute(new int[n], 0, 0, made);
        }
        return made;
    }

    private void permute(int[] names, int place, int used, List<int[]> made) {
        if (place == n) {
            made.add(names.clone());
            return;
        }
        for (int p = 0; p < n; p++) {
            if ((used >>> p & 1) == 0) {
                names[place] = p;
                permute(names, place + 1, used | 1 << p, made);
            }
        }
    }

    /** The renamings to test: all, or none if no test is needed. */
    public List<int[]> renamings() {
        return renamings;
    }

    /** The renamings under which to test claims: all, or none if no test is needed. */
    public List<int[]> trials() {
        return triesClaims ? renamings : List.of();
    }

    /** The state with its processes renamed. */
    public void rename(int[] state, int[] names, int[] into) {
        System.arraycopy(state, 0, into, 0, layout.width());
        if (layout.coordinator() >= 0) {
            into[layout.coordinator()] = names[state[layout.coordinator()]];
        }
        if (layout.alive() >= 0) {
            into[layout.alive()] = renameSet(state[layout.alive()], names);
        }
        for (int p = 0; p < n; p++) {
            into[layout.locals() + names[p]] = state[layout.locals() + p];
            if (layout.initials() >= 0) {
                into[layout.initials() + names[p]] = state[layout.initials() + p];
            }
        }
    }

    public static int renameSet(int set, int[] names) {
        int into = 0;
        for (int p = 0; p < names.length; p++) {
            into |= (set >>> p & 1) << names[p];
        }
        return into;
    }

    /** Renames the processes of the state so that all states that differ in names become one. Gives the new names. */
    public void canonical(int[] state, int[] names) {
        boolean sorted = true;
        for (int p = 0; p < n; p++) {
            keys[p] = key(state, p);
            names[p] = p;
            sorted &= p == 0 || keys[p - 1] <= keys[p];
        }
        if (sorted) {
            return;
        }
        int[] order = normal;
        for (int p = 0; p < n; p++) {
            int at = p;
            while (at > 0 && keys[order[at - 1]] > keys[p]) {
                order[at] = order[at - 1];
                at--;
            }
            order[at] = p;
        }
        for (int place = 0; place < n; place++) {
            names[order[place]] = place;
        }
        System.arraycopy(state, 0, before, 0, layout.width());
        rename(before, names, state);
    }

    /** All that the state says of one process. */
    private long key(int[] state, int p) {
        long key = (long) state[layout.locals() + p] << 32;
        if (layout.initials() >= 0) {
            key |= (long) state[layout.initials() + p] << 2;
        }
        return key | (layout.aliveOf(state) >>> p & 1) << 1 | (layout.coordinatorOf(state) == p ? 1 : 0);
    }

    /** The number of states that differ from this canonical one in names at most. */
    BigInteger orbit(int[] state) {
        BigInteger large = null;
        long size = 1;
        int same = 0;
        for (int p = 0; p < n; p++) {
            same = p > 0 && key(state, p) == key(state, p - 1) ? same + 1 : 1;
            if (p < LARGEST_FACTORIAL) {
                size = size * (p + 1) / same;
            } else {
                large = (large == null ? BigInteger.valueOf(size) : large)
                        .multiply(BigInteger.valueOf(p + 1))
                        .divide(BigInteger.valueOf(same));
            }
        }
        return large == null ? BigInteger.valueOf(size) : large;
    }

    /**
     * The choices of a process, its situation renamed so that it is p0 and a coordinator other than itself is p1.
     *
     * @param arranged receives the process whose message stands at each place of the heard-of sets
     */
    public Moves choices(
            LocalMoves<P> locals, int round, int coordinator, int p, int local, int[] inbound, int[] arranged) {
        return locals.ofSenders(round, LocalStep.relative(coordinator, p), local, p, coordinator, inbound, arranged);
    }

    @Override
    public void check(LocalMoves.Situation at, int[] mailbox, int outcome) {
        if (!triesNames || order == SenderOrder.ANY) {
            return;
        }
        checkKey[0] = at.round();
        checkKey[1] = at.coordinator() + 1;
        checkKey[2] = at.local();
        checkKey[3] = at.p();
        System.arraycopy(mailbox, 0, checkKey, 4, n);
        if (checkedUpdates.add(checkKey) < 0) {
            return;
        }
        if (triesOrders
                && !step.isAlikeInEveryOrder(at.round(), at.coordinator(), at.p(), at.local(), mailbox, outcome)) {
            throw unlikeUpdate(at.round());
        }
        for (int[] names : renamings) {
            for (int i = 0; i < n; i++) {
                renamed[names[i]] = mailbox[i];
            }
            int coordinator = at.coordinator() < 0 ? -1 : names[at.coordinator()];
            if (step.update(at.round(), coordinator, names[at.p()], at.local(), renamed, 0) != outcome) {
                throw unlikeUpdate(at.round());
            }
        }
    }

    /** Runs a send as every process and for every coordinator. */
    public void checkSend(int round, int coordinator, int local) {
        if (!triesNames) {
            return;
        }
        checkKey[0] = round;
        checkKey[1] = coordinator < 0 ? 0 : 1;
        checkKey[2] = local;
        if (checkedSends.add(checkKey) < 0) {
            return;
        }
        int[] asCoordinator = null;
        int[] asOther = null;
        for (int p = 0; p < n; p++) {
            for (int c = coordinator < 0 ? -1 : 0; c < (coordinator < 0 ? 0 : n); c++) {
                int[] relative = relativeRow(round, c, p, local);
                int[] expected = c == p ? asCoordinator : asOther;
                if (expected != null && !Arrays.equals(expected, relative)) {
                    throw unlike(round, "send");
                }
                if (c == p) {
                    asCoordinator = relative;
                } else {
                    asOther = relative;
                }
            }
        }
    }

    /**
     * What p sends to itself, to the coordinator, and to the others; -1 where it does not apply, all -2 if it fails.
     */
    private int[] relativeRow(int round, int coordinator, int p, int local) {
        int[] row = step.send(round, coordinator, p, local);
        int[] relative = {-1, -1, -1};
        for (int q = 0; q < n; q++) {
            int place = q == p ? 0 : q == coordinator ? 1 : 2;
            int message = row == null ? -2 : row[q];
            if (relative[place] != -1 && relative[place] != message) {
                throw unlike(round, "send");
            }
            relative[place] = message;
        }
        return relative;
    }

    private Refinement unlikeUpdate(int round) {
        return order == SenderOrder.OF_RUNS_SO_FAR ? byOrder(round) : unlike(round, "update");
    }

    private Refinement byOrder(int round) {
        return new Refinement(
                Refinement.What.ANY_ORDER,
                setup.protocol().roundName(round) + ".update goes by the order in which senders stand");
    }

    private Refinement unlike(int round, String operation) {
        return new Refinement(
                Refinement.What.NO_SYMMETRY,
                setup.protocol().roundName(round) + "." + operation + " treats processes differently");
    }
}
