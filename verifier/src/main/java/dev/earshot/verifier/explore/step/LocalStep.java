package dev.earshot.verifier.explore.step;

import dev.earshot.specs.Mailbox.Incoming;
import dev.earshot.specs.Outbox.Outgoing;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.engine.values.CompositeValues;
import dev.earshot.specs.engine.values.Mutability;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.StateKey;
import dev.earshot.specs.lockstep.Thrown;
import dev.earshot.verifier.explore.independence.SenderUse;
import dev.earshot.verifier.explore.question.Deadline;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.state.BeyondLimits;
import dev.earshot.verifier.explore.state.Chosen;
import dev.earshot.verifier.explore.state.FieldTrace;
import dev.earshot.verifier.explore.state.LocalStates;
import dev.earshot.verifier.explore.state.Memory;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.RoundNumbers;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.SenderOrder;
import dev.earshot.verifier.explore.state.VectorTable;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Runs the real code of single processes, once per distinct situation: what a process in a state sends, and the states
 * it moves to when it has received certain messages. One per thread.
 *
 * @param <P> the process
 */
public final class LocalStep<P extends RoundProcess<?, ?>> {
    /** The code threw. */
    public static final int FAILED = -1;

    /**
     * Phases by which the code is run again where it could read the number of the round: all that a threshold on
     * small numbers could name, and two large ones.
     */
    private static final int FAR_PHASE = 1_000;

    private final SearchSpace<P> plan;
    private final Setup<P> setup;
    final Deadline deadline;
    private final Protocol<P> protocol;
    private final RoundNumbers rounds;
    private final LocalStates locals;
    private final int[] shifts;
    private final Permutations values;
    private final boolean symmetric;
    /** Where the order of senders is left open; else null. */
    private final AnyOrder anyOrder;

    /** Where renaming only changes the order of messages; else null. */
    private final SenderOrders orders;

    private final int n;
    private final Chosen chosen;
    private final List<ProcessHost<P>> hosts = new ArrayList<>();
    private final Outgoing<Object> out;
    private final Incoming<Object> slots;
    private final CoinScript script = new CoinScript();

    private final Map<Object, Integer> messageIds = new HashMap<>();
    private final List<Object> messages = new ArrayList<>();
    /** What each holds when it is first sent. */
    private final List<Object> messageKeys = new ArrayList<>();

    private final VectorTable sendKeys = new VectorTable(4);
    private final List<int[]> sent = new ArrayList<>();
    private final int[] sendKey = new int[4];

    private final VectorTable updateKeys;
    private int[] updated = new int[256];
    private final List<int[]> several = new ArrayList<>();
    private final Map<IntBuffer, Integer> severalIds = new HashMap<>();
    private long severalBytes;
    private long executions;
    private final int[] updateKey;
    /** Whether everything must run twice, because the code is not shown to be deterministic. */
    private final boolean repeats;
    /** Whether one order of senders stands for others. */
    private final boolean forgetsOrder;
    /** The situations, their messages sorted, that were run in every order of contents; null if none must be. */
    private final VectorTable triedPicks;

    private final int[] sorted;
    /** The local states that this step has looked into. Trials and earlier searches number states without symmetry too. */
    private final BitSet inspected = new BitSet();
    /** Of the process that was placed last; null if nothing is traced. */
    private FieldTrace.Watch watch;

    /** @param values how values are permuted, to try whether they are alike, or null */
    private LocalStep(SearchSpace<P> plan, Permutations values) {
        this.values = values;
        this.script.common = plan.kept().why().containsKey(Refinement.What.COMMON_COIN) ? false : null;
        this.plan = plan;
        this.setup = plan.setup();
        this.deadline = plan.deadline();
        this.protocol = setup.protocol();
        this.rounds = plan.rounds();
        this.locals = plan.locals();
        this.n = setup.n();
        this.symmetric = plan.symmetric();
        this.anyOrder = plan.order() == SenderOrder.ANY ? new AnyOrder(n) : null;
        this.shifts = plan.readsRoundNumber() && rounds.period() > 0 ? shifts(rounds, n) : new int[0];
        this.chosen = new Chosen(n, setup.everyChoice(), plan.kept());
        for (int p = 0; p < n; p++) {
            hosts.add(protocol.host(n, Pid.of(p), chosen, script));
        }
        this.out = new Outgoing<>(n);
        this.slots = new Incoming<>(n);
        this.orders = plan.senders() == SenderUse.NAMES ? null : new SenderOrders(n, plan.senders(), slots);
        this.updateKeys = new VectorTable(n + 4);
        this.updateKey = new int[n + 4];
        this.repeats = plan.doubt().isPresent();
        this.forgetsOrder = plan.forgetsOrder();
        this.triedPicks = plan.triesPicks() ? new VectorTable(n + 4) : null;
        this.sorted = new int[n];
        messages.add(null);
        messageKeys.add(null);
    }

    public static <P extends RoundProcess<?, ?>> LocalStep<P> of(SearchSpace<P> plan) {
        return new LocalStep<>(plan, Permutations.of(plan));
    }

    /** A step like this one in which the common coin shows true, if it shows false here. */
    public Optional<LocalStep<P>> otherSide(SearchSpace<P> plan) {
        if (!Boolean.FALSE.equals(script.common)) {
            return Optional.empty();
        }
        LocalStep<P> other = new LocalStep<>(plan, values == null ? null : Permutations.of(plan));
        other.script.common = true;
        return Optional.of(other);
    }

    /** A local step that does not test value symmetry. */
    public static <P extends RoundProcess<?, ?>> LocalStep<P> withoutTrials(SearchSpace<P> plan) {
        return new LocalStep<>(plan, null);
    }

    private static int[] shifts(RoundNumbers rounds, int n) {
        int near = 2 * n + 8;
        int[] shifts = new int[near + 2];
        for (int k = 1; k <= near; k++) {
            shifts[k - 1] = k * rounds.period();
        }
        shifts[near] = FAR_PHASE * rounds.period();
        shifts[near + 1] = (FAR_PHASE + 1) * rounds.period();
        return shifts;
    }

    /** How often an update has run. */
    public long executions() {
        return executions;
    }

    /** The approximate size of the caches in bytes. */
    public long bytes() {
        return sendKeys.bytes()
                + (long) sent.size() * (Memory.OF_ARRAY + (n + 1L) * Integer.BYTES)
                + updateKeys.bytes()
                + (triedPicks == null ? 0 : triedPicks.bytes())
                + (long) updated.length * Integer.BYTES
                + (long) messages.size() * (Memory.OF_ENTRY + Memory.OF_VALUE)
                + severalBytes;
    }

    /**
     * The initial states of a process with this input, for this coordinator of phase 0, each with tosses that give it.
     */
    public Map<Integer, List<Boolean>> initial(int p, Object input, int coordinator) {
        Map<Integer, List<Boolean>> states = new LinkedHashMap<>();
        script.restart();
        do {
            states.putIfAbsent(runInit(p, input, coordinator), script.outcomes());
        } while (script.advance());
        return states;
    }

    private int runInit(int p, Object input, int coordinator) {
        chosen.set(0, coordinator, -1);
        ProcessHost<P> host = protocol.host(n, Pid.of(p), chosen, script);
        try {
            host.init(input);
        } catch (Refinement | ProtocolException e) {
            throw e;
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            throw new ProtocolException(
                    protocol.name() + ".init of p" + p + " with input " + input + " threw " + Thrown.text(e), e);
        } finally {
            refuseEndless(Coins.INIT);
        }
        chosen.checkAsked();
        return local(host.process());
    }

    private int local(P process) {
        // the explorer's values of type variables are numbers
        protocol.fields().changeableOfVariable(process).ifPresent(refusal -> {
            throw refusal;
        });
        return local(protocol.fields().values(process));
    }

    /** The number of a state that the code need not have made. */
    public int given(List<Object> values) {
        return local(values.toArray());
    }

    private int local(Object[] values) {
        int id = locals.id(values);
        if (!inspected.get(id)) {
            if (symmetric) {
                for (Object value : values) {
                    Identities.refuse(value);
                }
            }
            inspected.set(id);
        }
        return id;
    }

    /** What a process sends: the messages for p0, p1, … by number, 0 for none; null if the code threw. */
    public int[] send(int round, int coordinator, int p, int local) {
        sendKey[0] = round;
        sendKey[1] = coordinator + 1;
        sendKey[2] = p;
        sendKey[3] = local;
        int added = sendKeys.add(sendKey);
        if (added >= 0) {
            int[] row = doSend(round, coordinator, p, local);
            if (repeats && !Arrays.equals(row, doSend(round, coordinator, p, local))) {
                throw doesNotRepeat(round, "send");
            }
            for (int shift : shifts) {
                if (!Arrays.equals(row, doSend(round + shift, coordinator, p, local))) {
                    throw dependsOnRoundNumber(round, "send", shift);
                }
            }
            tryValues(row, round, coordinator, p, local);
            sent.add(row);
            return row;
        }
        return sent.get(~added);
    }

    private Refinement dependsOnRoundNumber(int round, String operation, int shift) {
        return new Refinement(
                Refinement.What.ROUND_NUMBER,
                protocol.roundName(round) + "." + operation + " does another thing " + shift + " rounds later");
    }

    private int[] doSend(int round, int coordinator, int p, int local) {
        ProcessHost<P> host = placed(round, coordinator, p, local);
        out.clear();
        try {
            host.send(out);
        } catch (Refinement | ProtocolException e) {
            throw e;
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            chosen.checkAsked();
            return null;
        }
        chosen.checkAsked();
        if (!StateKey.of(protocol.fields().values(host.process())).equals(StateKey.of(locals.values(local)))) {
            throw new ProtocolException(protocol.name() + "." + protocol.roundName(round)
                    + ".send changed the state; send reads the state, only update changes it");
        }
        int[] row = new int[n];
        for (int q = 0; q < n; q++) {
            row[q] = message(out.to(q));
        }
        return row;
    }

    private ProcessHost<P> placed(int round, int coordinator, int p, int local) {
        ProcessHost<P> host = hosts.get(p);
        watch = plan.place(host, round, local);
        chosen.set(rounds.phase(round), coordinator, -1);
        return host;
    }

    /** The message with this number. */
    Object messageNumbered(int number) {
        return messages.get(number);
    }

    /** The number of a message that was perhaps not sent. */
    int number(Object message) {
        return message(message);
    }

    private int message(Object message) {
        if (message == null) {
            return 0;
        }
        Object key = Content.key(message);
        Integer known = messageIds.get(key);
        if (known != null) {
            return known;
        }
        if (symmetric) {
            Identities.refuse(message);
        }
        messages.add(message);
        // a message stands for itself if nothing in it can change
        messageKeys.add(repeats || CompositeValues.any(message, Mutability::canChange) ? key : message);
        messageIds.put(key, messages.size() - 1);
        return messages.size() - 1;
    }

    /**
     * Where a process moves to when it has received these messages: the number of a local state, {@link #FAILED}, or,
     * if coins or the order of senders decide, a number for {@link #all}.
     *
     * @param mailbox the messages by number, from place {@code from} on
     */
    public int update(int round, int coordinator, int p, int local, int[] mailbox, int from) {
        if (triedPicks != null) {
            return whicheverIsPicked(round, coordinator, p, local, mailbox, from);
        }
        return anyOrder == null
                ? remembered(round, coordinator, p, local, mailbox, from)
                : remembered(
                        round, relative(coordinator, p), 0, local, anyOrder.arranged(coordinator, p, mailbox, from), 0);
    }

    /**
     * The outcome that an update has in every order of senders; see {@link MailboxContentOrders}.
     *
     * @throws Refinement if it has several
     */
    private int whicheverIsPicked(int round, int coordinator, int p, int local, int[] mailbox, int from) {
        System.arraycopy(mailbox, from, sorted, 0, n);
        Arrays.sort(sorted);
        int outcome = remembered(round, coordinator, p, local, sorted, 0);
        if (triedPicks.add(key(round, coordinator, p, local, sorted, 0)) >= 0) {
            deadline.check();
            MailboxContentOrders.each(sorted, order -> {
                if (remembered(round, coordinator, p, local, order, 0) != outcome) {
                    throw new Refinement(
                            Refinement.What.SENDERS,
                            protocol.roundName(round) + ".update depends on which message comes first");
                }
            });
        }
        return outcome;
    }

    /** The situation as a key, in an array that is reused. */
    private int[] key(int round, int coordinator, int p, int local, int[] mailbox, int from) {
        updateKey[0] = round;
        updateKey[1] = coordinator + 1;
        updateKey[2] = p;
        updateKey[3] = local;
        System.arraycopy(mailbox, from, updateKey, 4, n);
        return updateKey;
    }

    private int remembered(int round, int coordinator, int p, int local, int[] mailbox, int from) {
        int added = updateKeys.add(key(round, coordinator, p, local, mailbox, from));
        if (added < 0) {
            return updated[~added];
        }
        deadline.work(Deadline.EXECUTION);
        int outcome = doUpdate(round, coordinator, p, local, mailbox, from);
        if (repeats && outcome != doUpdate(round, coordinator, p, local, mailbox, from)) {
            throw doesNotRepeat(round, "update");
        }
        if (forgetsOrder) {
            lookAtAll(round, coordinator, p, local, mailbox, from);
        }
        for (int shift : shifts) {
            if (outcome != doUpdate(round + shift, coordinator, p, local, mailbox, from)) {
                throw dependsOnRoundNumber(round, "update", shift);
            }
        }
        tryValues(outcome, round, coordinator, p, local, mailbox, from);
        if (added == updated.length) {
            updated = Arrays.copyOf(updated, 2 * added);
        }
        updated[added] = outcome;
        return outcome;
    }

    private ProtocolException doesNotRepeat(int round, String operation) {
        return new ProtocolException(protocol.name() + "." + protocol.roundName(round) + "." + operation
                + " is not deterministic: the same state and messages gave different results, so its runs"
                + " cannot be explored; keep all that it depends on in fields of the process, and use"
                + " coin() for randomness");
    }

    /**
     * Runs an update with conditions evaluated on every message, without short-circuiting. The code shows that the
     * order of senders is irrelevant, with one exception: short-circuiting can hide a message on which a condition
     * throws. If no condition throws here, none throws in any order.
     */
    private void lookAtAll(int round, int coordinator, int p, int local, int[] mailbox, int from) {
        slots.lookAtAll(true);
        try {
            script.restart();
            do {
                runUpdate(round, coordinator, p, local, mailbox, from);
            } while (!slots.conditionThrew() && script.advance());
            if (slots.conditionThrew()) {
                throw new Refinement(
                        Refinement.What.SENDERS,
                        "whether " + protocol.roundName(round)
                                + ".update throws may depend on which message it looks at first");
            }
        } finally {
            slots.lookAtAll(false);
        }
    }

    /** Runs a send under every permutation of the values. */
    private void tryValues(int[] row, int round, int coordinator, int p, int local) {
        for (int k = 0; values != null && k < values.size(); k++) {
            int[] expected = row == null ? null : permuted(row, 0, k);
            if (!Arrays.equals(
                    expected,
                    doSend(round, values.process(k, coordinator), values.process(k, p), values.local(k, local)))) {
                throw Refinement.valuesApart(protocol.roundName(round) + ".send");
            }
        }
    }

    /** Runs an update under every permutation of the values. */
    private void tryValues(int outcome, int round, int coordinator, int p, int local, int[] mailbox, int from) {
        for (int k = 0; values != null && k < values.size(); k++) {
            int[] received = permuted(mailbox, from, k);
            if (permuted(outcome, k)
                    != doUpdate(
                            round,
                            values.process(k, coordinator),
                            values.process(k, p),
                            values.local(k, local),
                            received,
                            0)) {
                throw Refinement.valuesApart(protocol.roundName(round) + ".update");
            }
        }
    }

    private int[] permuted(int[] mailbox, int from, int permutation) {
        int[] permuted = new int[n];
        for (int q = 0; q < n; q++) {
            int message = mailbox[from + q];
            permuted[values.process(permutation, q)] =
                    message == 0 ? 0 : message(values.message(permutation, messages.get(message)));
        }
        return permuted;
    }

    private int permuted(int outcome, int permutation) {
        if (outcome < FAILED) {
            int[] outcomes = Arrays.stream(all(outcome))
                    .map(each -> permuted(each, permutation))
                    .sorted()
                    .toArray();
            return several(outcomes);
        }
        return outcome == FAILED ? FAILED : values.local(permutation, outcome);
    }

    /** The local states that coins or the order of senders decide between, among them {@link #FAILED} perhaps. */
    int[] all(int outcome) {
        return several.get(-2 - outcome);
    }

    private int doUpdate(int round, int coordinator, int p, int local, int[] mailbox, int from) {
        if (anyOrder == null) {
            return inOrder(round, coordinator, p, local, mailbox, from);
        }
        if (p != 0 || from != 0) {
            throw new AssertionError("p" + p + " is not named p0");
        }
        TreeSet<Integer> outcomes = new TreeSet<>();
        SenderOrders.Execution execution = (renamedCoordinator, renamed, received) -> {
            int outcome = inOrder(round, renamedCoordinator, renamed, local, received, 0);
            if (outcome >= FAILED) {
                outcomes.add(outcome);
            } else {
                Arrays.stream(all(outcome)).forEach(outcomes::add);
            }
        };
        if (orders == null) {
            anyOrder.each(coordinator, mailbox, execution);
        } else {
            orders.each(coordinator, 0, mailbox, execution);
        }
        return outcomes.size() == 1
                ? outcomes.first()
                : several(outcomes.stream().mapToInt(it -> it).toArray());
    }

    /** Whether an update has this outcome in every order of senders; for code that names no process. */
    public boolean isAlikeInEveryOrder(int round, int coordinator, int p, int local, int[] mailbox, int outcome) {
        boolean[] isAlike = {true};
        deadline.work(Deadline.EXECUTION);
        orders.each(
                coordinator,
                p,
                mailbox,
                (renamedCoordinator, renamed, received) ->
                        isAlike[0] &= inOrder(round, renamedCoordinator, renamed, local, received, 0) == outcome);
        return isAlike[0];
    }

    /** Moves with all coin tosses, the senders in the order of their names. */
    private int inOrder(int round, int coordinator, int p, int local, int[] mailbox, int from) {
        script.restart();
        int first = runUpdate(round, coordinator, p, local, mailbox, from);
        int[] outcomes = null;
        while (script.advance()) {
            int another = runUpdate(round, coordinator, p, local, mailbox, from);
            outcomes = outcomes == null ? new int[] {first} : outcomes;
            if (Arrays.stream(outcomes).noneMatch(outcome -> outcome == another)) {
                outcomes = Arrays.copyOf(outcomes, outcomes.length + 1);
                outcomes[outcomes.length - 1] = another;
            }
        }
        if (outcomes == null || outcomes.length == 1) {
            return first;
        }
        Arrays.sort(outcomes);
        return several(outcomes);
    }

    private int several(int[] outcomes) {
        Integer known = severalIds.get(IntBuffer.wrap(outcomes));
        if (known != null) {
            return known;
        }
        several.add(outcomes);
        severalBytes += 2L * Memory.OF_ENTRY + (long) outcomes.length * Integer.BYTES;
        severalIds.put(IntBuffer.wrap(outcomes), -1 - several.size());
        return -1 - several.size();
    }

    private int runUpdate(int round, int coordinator, int p, int local, int[] mailbox, int from) {
        ProcessHost<P> host = placed(round, coordinator, p, local);
        slots.clear();
        for (int q = 0; q < n; q++) {
            if (mailbox[from + q] != 0) {
                slots.put(q, messages.get(mailbox[from + q]));
            }
        }
        executions++;
        if (watch != null) {
            watch.beginUpdate();
        }
        boolean failed = false;
        try {
            host.update(slots.mailbox());
        } catch (Refinement | ProtocolException e) {
            throw e;
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            failed = true;
        }
        chosen.checkAsked();
        if (orders != null) {
            orders.ran();
        }
        refuseEndless(round);
        refuseChanged(round, mailbox, from);
        if (failed) {
            return FAILED;
        }
        int next = local(host.process());
        if (watch != null) {
            watch.movedTo(next);
        }

        return next;
    }

    private void refuseChanged(int round, int[] mailbox, int from) {
        for (int q = 0; q < n; q++) {
            Object message = messages.get(mailbox[from + q]);
            Object key = messageKeys.get(mailbox[from + q]);
            if (key != message && !key.equals(Content.key(message))) {
                throw new ProtocolException(
                        protocol.name() + "." + protocol.roundName(round) + ".update changed what it received, a "
                                + message.getClass().getName()
                                + " that others receive too, so its runs cannot be explored; change a copy");
            }
        }
    }

    private void refuseEndless(int round) {
        if (script.isEndless()) {
            String method = round == Coins.INIT ? "init" : protocol.roundName(round) + ".update";
            throw new BeyondLimits(protocol.name() + "." + method + " tosses more than "
                    + CoinScript.MOST
                    + " coins at once, and so has too many outcomes to try each; let it toss a few, and"
                    + " more in later rounds");
        }
    }

    /** The coin tosses with which a process moves to that state, the first such; empty if it tosses none. */
    public Optional<List<Boolean>> tosses(int round, int coordinator, int p, int local, int[] mailbox, int next) {
        script.restart();
        do {
            if (runUpdate(round, coordinator, p, local, mailbox, 0) == next) {
                return Optional.of(script.outcomes());
            }
        } while (script.advance());
        return Optional.empty();
    }

    /** The name of the coordinator where p is named p0, and p1 is the coordinator if that is another process. */
    public static int relative(int coordinator, int p) {
        return coordinator < 0 ? -1 : coordinator == p ? 0 : 1;
    }
}
