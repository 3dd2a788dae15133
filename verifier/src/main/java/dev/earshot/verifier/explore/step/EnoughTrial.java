package dev.earshot.verifier.explore.step;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Mailbox.Incoming;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.StateKey;
import dev.earshot.specs.lockstep.Thrown;
import dev.earshot.verifier.explore.state.Chosen;
import dev.earshot.verifier.explore.state.LocalStates;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.RoundNumbers;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.StateLayout;
import dev.earshot.verifier.explore.state.VectorTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Calls {@code enough} as engines do during a round: on every subset of the messages sent to a process, its own message
 * first. If messages may be altered, it also tries their alterations. Where a state stands for those that differ in
 * names, they are asked under all names. Lock-step never calls it, so no run would show its failures. One per thread.
 *
 * @param <P> the process
 */
public final class EnoughTrial<P extends RoundProcess<?, ?>> {
    private final SearchSpace<P> plan;
    private final Protocol<P> protocol;
    private final int n;
    private final StateLayout layout;
    private final RoundNumbers rounds;
    private final LocalStates locals;
    private final boolean named;
    /** Whether updates and these answers go by contents only. */
    private final boolean byContents;
    /** Whether they may go by the order in which the contents first occur, too. */
    private final boolean triesPicks;

    private final boolean everyChoice;
    private final LocalStep<P> step;
    private final Chosen chosen;
    private final List<ProcessHost<P>> hosts = new ArrayList<>();
    private final Incoming<Object> slots;
    private final Optional<Spec.Enforced<P>> enforced;
    /** By round of the phase, whether its class says when it has heard enough. */
    private final boolean[] says;

    /** New names under which processes are asked besides. */
    private final List<int[]> renamings;

    /** Where renaming only changes the order of messages, and that may matter; else null. */
    private final SenderOrders orders;

    private final AnyOrder arrangements;
    /** By round of the phase, whether its {@code enough} is one of the model, which cannot fail because of a message. */
    private final boolean[] ignoresMessages;
    /** As bits, the hosts that are in the local state at hand. */
    private int placed;

    private final VectorTable asked;
    private final int[] key;
    /** By sender, what has come; 0 for nothing. */
    private final int[] received;

    private final AlteredMessages<P> alterations;

    /** @param renamings by process, its new name, where a state stands for others */
    public EnoughTrial(SearchSpace<P> plan, LocalStep<P> step, List<int[]> renamings) {
        this.plan = plan;
        this.protocol = plan.setup().protocol();
        this.n = plan.setup().n();
        this.layout = plan.layout();
        this.rounds = plan.rounds();
        this.locals = plan.locals();
        this.named = plan.triesNames();
        this.byContents = plan.byContents();
        this.triesPicks = plan.triesPicks();
        this.everyChoice = plan.setup().everyChoice();
        this.step = step;
        this.chosen = new Chosen(n, everyChoice, plan.kept());
        for (int p = 0; p < n; p++) {
            hosts.add(protocol.host(n, Pid.of(p), chosen, Coins.none()));
        }
        this.slots = new Incoming<>(n);
        this.enforced = protocol.spec().enforced();
        this.says = new boolean[rounds.order().size()];
        this.ignoresMessages = new boolean[says.length];
        for (int r = 0; r < says.length; r++) {
            Class<?> owner = ownerOfEnough(hosts.get(0).roundAt(r).getClass());
            says[r] = owner != Round.class;
            ignoresMessages[r] = owner.getEnclosingClass() == CoordinatedProcess.class && enforced.isEmpty();
        }
        this.orders = plan.triesOrders() && !byContents ? new SenderOrders(n, plan.senders(), slots) : null;
        this.arrangements = new AnyOrder(n);
        this.renamings = byContents ? List.of() : renamings;
        this.asked = new VectorTable(n + 4);
        this.key = new int[n + 4];
        this.received = new int[n];
        this.alterations = new AlteredMessages<>(plan.setup(), step);
    }

    private static Class<?> ownerOfEnough(Class<?> round) {
        try {
            return round.getMethod("enough", Mailbox.class).getDeclaringClass();
        } catch (NoSuchMethodException e) {
            throw new AssertionError("every round says when it has heard enough", e);
        }
    }

    /** The size of the cache in bytes. */
    public long bytes() {
        return asked.bytes();
    }

    /**
     * Asks all processes in this state.
     *
     * @throws ProtocolException if one throws, or changes its state
     */
    public void ask(int[] state) {
        int round = state[StateLayout.ROUND];
        if (!says[rounds.order().place(round)]) {
            return;
        }
        int coordinator = everyChoice ? layout.coordinatorOf(state) : -1;
        int[][] sent = new int[n][];
        for (int q = 0; q < n; q++) {
            sent[q] = step.send(round, coordinator, named ? q : 0, state[layout.locals() + q]);
            if (sent[q] == null) {
                return;
            }
        }
        for (int p = 0; p < n; p++) {
            key[0] = round;
            key[1] = coordinator + 1;
            key[2] = byContents ? 0 : p;
            key[3] = state[layout.locals() + p];
            for (int q = 0; q < n; q++) {
                key[4 + q] = ignoresMessages[rounds.order().place(round)] ? 0 : sent[q][p];
            }
            if (byContents) {
                // its own message first, then the others in order
                System.arraycopy(arrangements.arranged(-1, p, key, 4), 0, key, 4, n);
            } else if (orders != null) {
                key[1] = LocalStep.relative(coordinator, p) + 1;
                key[2] = 0;
                System.arraycopy(arrangements.arranged(coordinator, p, key, 4), 0, key, 4, n);
            }
            if (asked.add(key) >= 0) {
                askOfAll(key[2]);
                askRenamed();
            }
        }
    }

    /** Asks the process again in its situation, with all processes renamed. */
    private void askRenamed() {
        int[] situation = key.clone();
        for (int[] names : renamings) {
            key[1] = situation[1] == 0 ? 0 : names[situation[1] - 1] + 1;
            key[2] = names[situation[2]];
            for (int q = 0; q < n; q++) {
                key[4 + names[q]] = situation[4 + q];
            }
            if (asked.add(key) >= 0) {
                askOfAll(key[2]);
            }
        }
    }

    /** Asks of every part that contains the own message, if there is one; of parts with the same contents once. */
    private void askOfAll(int p) {
        placed = 0;
        int senders = senders();
        int own = senders & 1 << p;
        int others = senders & ~own;
        for (int heard = others; ; heard = heard - 1 & others) {
            if (!byContents && orders == null || isFirstOfItsContents(heard)) {
                for (int q = 0; q < n; q++) {
                    received[q] = ((heard | own) >>> q & 1) == 0 ? 0 : key[4 + q];
                }
                askReceived(p);
                if (protocol.isAltered()) {
                    alterations.each(key[0], received, n, 0, () -> askReceived(p));
                }
            }
            if (heard == 0) {
                break;
            }
        }
        for (int q = 0; q < n; q++) {
            if ((placed >>> q & 1) != 0) {
                requireUnchanged(hosts.get(q));
            }
        }
    }

    private void requireUnchanged(ProcessHost<P> host) {
        if (!StateKey.of(protocol.fields().values(host.process())).equals(StateKey.of(locals.values(key[3])))) {
            throw new ProtocolException(
                    where() + " changed the state; enough() reads the state, only" + " update changes it");
        }
    }

    /** Whether of equal messages, which stand together, those that came are the first ones. */
    private boolean isFirstOfItsContents(int heard) {
        // the own message stands alone, and so does that of another coordinator
        for (int q = orders != null && key[1] == 2 ? 3 : 2; q < n; q++) {
            if (key[4 + q] == key[3 + q] && (heard >>> q & 1) > (heard >>> q - 1 & 1)) {
                return false;
            }
        }
        return true;
    }

    private String where() {
        return protocol.name() + "." + protocol.roundName(key[0]) + ".enough";
    }

    private void askReceived(int p) {
        int coordinator = key[1] - 1;
        if (orders != null) {
            orders.each(coordinator, p, received, this::ask);
        } else if (triesPicks) {
            MailboxContentOrders.each(received, order -> ask(coordinator, p, order));
        } else {
            ask(coordinator, p, received);
        }
    }

    private void ask(int coordinator, int p, int[] mailbox) {
        ProcessHost<P> host = hosts.get(p);
        if ((placed >>> p & 1) == 0) {
            placed |= 1 << p;
            plan.place(host, key[0], key[3]);
        }
        chosen.set(rounds.phase(key[0]), coordinator, -1);
        slots.clear();
        for (int q = 0; q < n; q++) {
            if (mailbox[q] != 0) {
                slots.put(q, step.messageNumbered(mailbox[q]));
            }
        }
        try {
            if (enforced.isEmpty() || enforced.get().claim().holds(host.process(), slots.size())) {
                host.enough(slots.mailbox());
            }
        } catch (Refinement | ProtocolException e) {
            throw e;
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            chosen.checkAsked();
            throw new ProtocolException(
                    where() + " threw " + Thrown.text(e) + " where " + slots.size() + " of "
                            + Integer.bitCount(senders())
                            + " messages had arrived; enough() must accept any subset of the messages",
                    e);
        }
        chosen.checkAsked();
        if (orders != null) {
            orders.ran();
        }
    }

    private int senders() {
        int senders = 0;
        for (int q = 0; q < n; q++) {
            senders |= key[4 + q] == 0 ? 0 : 1 << q;
        }
        return senders;
    }
}
