package dev.earshot.verifier.explore.claims;

import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.StateKey;
import dev.earshot.specs.lockstep.Thrown;
import dev.earshot.verifier.explore.state.Chosen;
import dev.earshot.verifier.explore.state.CoordinatorTable;
import dev.earshot.verifier.explore.state.LocalStates;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.RoundNumbers;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.StateLayout;
import dev.earshot.verifier.explore.step.LocalStep;
import dev.earshot.verifier.explore.symmetry.ValueSymmetry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Checks that outputs are defined, since engines read them after every update. The code runs once per distinct
 * situation. One per thread.
 *
 * @param <P> the process
 */
final class Outputs<P extends RoundProcess<?, ?>> {
    private static final byte DEFINED = 1;
    private static final byte THROWS = 2;

    private final SearchSpace<P> plan;
    private final Protocol<P> protocol;
    private final int n;
    private final StateLayout layout;
    private final RoundNumbers rounds;
    private final LocalStates locals;
    private final int[] shifts;
    private final boolean named;
    /** Whether it only matters if a process is the coordinator. */
    private final boolean isRelative;

    private final boolean symmetric;
    private final boolean repeats;
    private final boolean everyChoice;

    /** The coordinator of a state is less than this. */
    private final int choices;

    private final ValueSymmetry<P> values;
    private final Chosen chosen;
    private final List<ProcessHost<P>> hosts = new ArrayList<>();
    /** By round, coordinator and process in one number: by local state, what is known. */
    private byte[][] known = new byte[64][];

    private long bytes;

    /** @param values how values are permuted, to try whether they are alike, or null */
    Outputs(SearchSpace<P> plan, ValueSymmetry<P> values) {
        this.plan = plan;
        this.protocol = plan.setup().protocol();
        this.n = plan.setup().n();
        this.layout = plan.layout();
        this.rounds = plan.rounds();
        this.locals = plan.locals();
        this.shifts = plan.shifts();
        // no mailbox is at hand, so the order of senders does not matter
        this.named = plan.triesNames() && !plan.triesOrders();
        this.isRelative = plan.triesOrders();
        this.symmetric = plan.symmetric();
        this.repeats = plan.doubt().isPresent();
        this.choices = plan.kept().several().isPresent()
                ? CoordinatorTable.MOST_CHOICES
                : plan.setup().n();
        this.everyChoice = plan.setup().everyChoice();
        this.values = values;
        this.chosen = new Chosen(n, everyChoice, plan.kept());
        for (int p = 0; p < n; p++) {
            hosts.add(protocol.host(n, Pid.of(p), chosen, Coins.none()));
        }
    }

    /** The size of the cache in bytes. */
    long bytes() {
        return bytes;
    }

    /** Whether no process throws when it is asked in this state. */
    boolean areDefined(int[] state) {
        int coordinator = everyChoice ? layout.coordinatorOf(state) : -1;
        boolean defined = true;
        for (int p = 0; p < n; p++) {
            defined &= isDefined(
                    state[StateLayout.ROUND],
                    isRelative ? LocalStep.relative(coordinator, p) : coordinator,
                    named ? p : 0,
                    state[layout.locals() + p]);
        }
        return defined;
    }

    private boolean isDefined(int round, int coordinator, int p, int local) {
        int place = (round * (choices + 1) + coordinator + 1) * n + p;
        if (place >= known.length) {
            known = Arrays.copyOf(known, Math.max(place + 1, 2 * known.length));
        }
        if (known[place] == null || local >= known[place].length) {
            byte[] before = known[place] == null ? new byte[0] : known[place];
            known[place] = Arrays.copyOf(before, Math.max(64, Math.max(local + 1, 2 * before.length)));
            bytes += known[place].length - before.length;
        }
        if (known[place][local] == 0) {
            known[place][local] = tried(round, coordinator, p, local) ? DEFINED : THROWS;
        }
        return known[place][local] == DEFINED;
    }

    private boolean tried(int round, int coordinator, int p, int local) {
        boolean defined = run(round, coordinator, p, local);
        if (repeats && defined != run(round, coordinator, p, local)) {
            throw new ProtocolException(
                    protocol.name() + ".output() throws only sometimes in the same state, so runs cannot be explored;"
                            + " keep all that it depends on in fields of the process");
        }
        for (int k = 1; k < shifts.length; k++) {
            if (defined != run(round + shifts[k], coordinator, p, local)) {
                throw new Refinement(
                        Refinement.What.ROUND_NUMBER, "whether output() throws depends on the number of the round");
            }
        }
        for (int k = 0; values != null && k < values.size(); k++) {
            if (defined != run(round, values.process(k, coordinator), values.process(k, p), values.local(k, local))) {
                throw Refinement.valuesApart("output()");
            }
        }
        if (symmetric && named) {
            tryNames(defined, round, coordinator, p, local);
        }
        return defined;
    }

    private void tryNames(boolean defined, int round, int coordinator, int p, int local) {
        for (int q = 0; q < n; q++) {
            for (int c = coordinator < 0 ? -1 : 0; c < (coordinator < 0 ? 0 : n); c++) {
                boolean isAlike = (c == q) == (coordinator == p);
                if (isAlike && defined != run(round, c, q, local)) {
                    throw new Refinement(Refinement.What.NO_SYMMETRY, "output() treats processes differently");
                }
            }
        }
    }

    private boolean run(int round, int coordinator, int p, int local) {
        ProcessHost<P> host = hosts.get(p);
        plan.place(host, round, local);
        chosen.set(rounds.phase(round), coordinator, -1);
        boolean defined;
        try {
            defined = host.output() != null;
        } catch (Refinement | ProtocolException e) {
            throw e;
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            defined = false;
        }
        chosen.checkAsked();
        if (!StateKey.of(protocol.fields().values(host.process())).equals(StateKey.of(locals.values(local)))) {
            throw new ProtocolException(
                    protocol.name() + ".output() changed the state; output() reads the state, only update changes it");
        }
        return defined;
    }
}
