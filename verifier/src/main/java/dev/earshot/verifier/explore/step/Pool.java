package dev.earshot.verifier.explore.step;

import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.RoundProcess;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.state.Chosen;
import dev.earshot.verifier.explore.state.Kept;
import dev.earshot.verifier.explore.state.LocalStates;
import dev.earshot.verifier.explore.state.Memory;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.RoundNumbers;
import dev.earshot.verifier.explore.state.SearchSpace;
import java.lang.reflect.Array;
import java.util.Arrays;

/**
 * Cached process objects for claims to read, one per process, round and local state. The initial state has its own. As
 * in a run, the states before and after a round never share an object. One pool per thread.
 *
 * @param <P> the process
 */
public final class Pool<P extends RoundProcess<?, ?>> {
    private final SearchSpace<P> plan;
    private final Setup<P> setup;
    private final RoundNumbers rounds;
    private final Kept kept;
    private final LocalStates locals;
    private final boolean looksAtAll;
    private final Chosen chosen;
    /** By round, process and local state. */
    private Object[][][] made = new Object[16][][];
    /** In the initial state, by process and local state. */
    private final Object[][] madeInitially;

    private long bytes;

    public Pool(SearchSpace<P> plan) {
        this.plan = plan;
        this.setup = plan.setup();
        this.rounds = plan.rounds();
        this.kept = plan.kept();
        this.locals = plan.locals();
        this.looksAtAll = plan.symmetric() && !plan.triesClaims() || plan.permutesNames();
        this.chosen = new Chosen(setup.n(), setup.everyChoice(), kept);
        this.madeInitially = new Object[setup.n()][64];
    }

    /**
     * Rethrows a refinement request that the author's code caught.
     *
     * @throws Refinement if there was such code
     */
    public void checkAsked() {
        chosen.checkAsked();
    }

    /** A number that changes whenever code asks an object of this pool for a coordinator. */
    public int coordinatorQuestions() {
        return chosen.questions();
    }

    /** The approximate size of the process objects in bytes. */
    public long bytes() {
        return bytes;
    }

    /** A global state to be filled. */
    @SuppressWarnings("unchecked")
    public GlobalView<P> snapshot() {
        P[] processes = (P[]) Array.newInstance(setup.protocol().type(), setup.n());
        return new GlobalView<>(processes, rounds.order(), kept, looksAtAll);
    }

    /** The coordinators of a phase and of the next one, for all objects of this pool; -1 where not known. */
    public void coordinated(int phase, int coordinator, int nextCoordinator) {
        chosen.set(phase, coordinator, nextCoordinator);
    }

    /** Fills a snapshot with the local states at this offset of the vector, at the start of the round. */
    public void fill(GlobalView<P> snapshot, int round, int alive, int[] state, int from) {
        for (int p = 0; p < snapshot.processes.length; p++) {
            snapshot.processes[p] = process(round, p, state[from + p]);
        }
        snapshot.round = round;
        snapshot.alive = alive;
        snapshot.hearing = GlobalView.Hearing.NONE;
    }

    /** Fills a snapshot with the local states at this offset of the vector, before the first round. */
    public void fillInitial(GlobalView<P> snapshot, int[] state, int from) {
        for (int p = 0; p < snapshot.processes.length; p++) {
            int local = state[from + p];
            madeInitially[p] = roomFor(madeInitially[p], local);
            snapshot.processes[p] = process(madeInitially[p], 0, p, local);
        }
        snapshot.round = 0;
        snapshot.alive = (1 << snapshot.processes.length) - 1;
        snapshot.hearing = GlobalView.Hearing.NONE;
    }

    /** The process in this local state at the start of this round. */
    @SuppressWarnings("unchecked")
    public P process(int round, int p, int local) {
        Object[][] ofRound = round < made.length ? made[round] : null;
        Object known = ofRound != null && local < ofRound[p].length ? ofRound[p][local] : null;
        return known != null ? (P) known : newProcess(round, p, local);
    }

    private P newProcess(int round, int p, int local) {
        if (round >= made.length) {
            made = Arrays.copyOf(made, Math.max(round + 1, 2 * made.length));
        }
        if (made[round] == null) {
            made[round] = new Object[setup.n()][64];
            bytes += 64L * setup.n() * Integer.BYTES;
        }
        made[round][p] = roomFor(made[round][p], local);
        return process(made[round][p], round, p, local);
    }

    private Object[] roomFor(Object[] ofProcess, int local) {
        if (local < ofProcess.length) {
            return ofProcess;
        }
        Object[] more = Arrays.copyOf(ofProcess, Math.max(local + 1, 2 * ofProcess.length));
        bytes += (long) (more.length - ofProcess.length) * Integer.BYTES;
        return more;
    }

    @SuppressWarnings("unchecked")
    private P process(Object[] ofProcess, int round, int p, int local) {
        if (ofProcess[local] == null) {
            ProcessHost<P> host = setup.protocol().host(setup.n(), Pid.of(p), chosen, Coins.none());
            if (ofProcess == madeInitially[p]) {
                // nothing is forgotten of an initial state that claims look back to
                setup.protocol().fields().restore(host.process(), locals.values(local));
            } else {
                plan.place(host, round, local);
            }
            ofProcess[local] = host.process();
            bytes += Memory.OF_PROCESS
                    + (long) locals.values(local).length * Long.BYTES
                    + LocalStates.elements(locals.values(local)) * Memory.OF_VALUE;
        }
        return (P) ofProcess[local];
    }
}
