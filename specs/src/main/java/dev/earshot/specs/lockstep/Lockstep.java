package dev.earshot.specs.lockstep;

import dev.earshot.specs.Global;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox.Incoming;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.engine.values.Uncopyable;
import dev.earshot.specs.engine.values.ValueCopier;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The reference semantics: n processes moved together, round by round. In a round all send from the states at its
 * start, each process p receives the messages sent to it by the processes in HO(p, r), and all update. Every other
 * engine conforms to this one.
 *
 * @param <P> the processes
 */
public final class Lockstep<P extends RoundProcess<?, ?>> {
    /**
     * Thrown if the heard-of sets mark a message as altered that cannot be altered in this run.
     *
     * @hidden
     */
    @Internal
    public static final class Unalterable extends IllegalArgumentException {
        private static final long serialVersionUID = 1L;

        Unalterable(String message) {
            super(message);
        }
    }

    /** Runs each {@code send} and {@code update} of a process. */
    interface StepInterceptor {
        void run(Pid process, String operation, Runnable step);
    }

    private final Protocol<P> protocol;
    private final List<ProcessHost<P>> hosts;
    private final Messages messages;
    private final Incoming<Object> slots;
    private final List<ProcessHost<P>> earlier;
    private final GlobalState<P> initial;
    private final GlobalState<P> before;
    private final GlobalState<P> now;
    /** The processes now, before the last round, and initially. */
    private final List<P> all = new ArrayList<>();

    final GlobalState.AliveQuery aliveQuery = new GlobalState.AliveQuery();

    private final int first;
    private final SharedState shared;
    private final Coordinators coordinators;
    /** The inputs, whose values of type variables all states share, and copies of them. None in a resumed run. */
    private List<Object> entered = List.of();

    private List<Object> asEntered = List.of();
    /** Null until the first observed round. */
    private ObservedStates<P> real;

    private PidSet stopped = PidSet.empty();
    /** The stopped processes whose code threw in this round. */
    private PidSet lost = PidSet.empty();

    private PidSet alive;
    private int round;
    /** Whether all have sent in the round that is next. */
    private boolean hasSent;

    /** Null until a process asks for it in this round. */
    private Boolean commonCoin;

    /** Null in all searches. */
    private StepInterceptor interceptor;

    private Lockstep(Protocol<P> protocol, List<?> inputs, Coordinators coordinators, Coins coins) {
        this(protocol, atLeastOne(protocol, inputs).size(), 0, PidSet.all(inputs.size()), coordinators, coins);
        entered = protocol.inputs().copies(inputs);
        asEntered = protocol.inputs().copies(entered);
        for (int p = 0; p < inputs.size(); p++) {
            protocol.inputs().require(entered.get(p), p, inputs.size());
        }
        protocol.requireOrdered(entered);
        for (int p = 0; p < inputs.size(); p++) {
            init(p, entered.get(p));
            copy(hosts.get(p), earlier.get(p));
            protocol.fields().copy(hosts.get(p).process(), initial.processes().get(p));
        }
    }

    private Lockstep(Protocol<P> protocol, Moment moment, Coordinators coordinators, Coins coins) {
        this(protocol, moment.n(), moment.round(), moment.alive(), coordinators, coins);
        for (int p = 0; p < moment.n(); p++) {
            restore(hosts.get(p).process(), moment.now().get(p));
            hosts.get(p).moveTo(moment.round());
            copy(hosts.get(p), earlier.get(p));
            restore(initial.processes().get(p), moment.initial().get(p));
        }
    }

    private Lockstep(Protocol<P> protocol, int n, int round, PidSet alive, Coordinators coordinators, Coins coins) {
        this.protocol = protocol;
        this.shared = new SharedState(protocol);
        this.coordinators = coordinators;
        this.first = round;
        this.round = round;
        this.alive = alive;
        this.hosts = hosts(n, coordinators, (p, in) -> in < Coins.INIT ? commonCoin(coins, in) : coins.toss(p, in));
        this.earlier = hosts(n, coordinators, Coins.none());
        this.messages = new Messages(protocol, n);
        this.slots = new Incoming<>(n);
        this.initial = state(hosts(n, coordinators, Coins.none())).at(0, PidSet.all(n));
        this.before = state(earlier);
        this.now = state(hosts);
        all.addAll(now.processes());
        all.addAll(before.processes());
        all.addAll(initial.processes());
    }

    private static List<?> atLeastOne(Protocol<?> protocol, List<?> inputs) {
        if (inputs.isEmpty()) {
            throw new IllegalArgumentException(
                    protocol.name() + " is started without inputs; there is one for each of n >= 1 processes");
        }
        return inputs;
    }

    private void restore(P process, List<Object> values) {
        protocol.fields().restore(process, values.toArray());
    }

    /**
     * Starts n processes, n being the number of inputs.
     *
     * @throws IllegalArgumentException if there is no input, one is no value, holds null or names a process outside the
     *     group, or the values are not {@linkplain Protocol#requireOrdered ordered}
     * @throws ProtocolException if {@code init} threw, or a state holds something that could be changed from elsewhere
     */
    public static <P extends RoundProcess<?, ?>> Lockstep<P> start(
            Protocol<P> protocol, List<?> inputs, Coordinators coordinators, Coins coins) {
        return new Lockstep<>(protocol, inputs, coordinators, coins);
    }

    /** Resumes a run in any state; nothing checks that it can be reached. */
    public static <P extends RoundProcess<?, ?>> Lockstep<P> resume(
            Protocol<P> protocol, Moment moment, Coordinators coordinators, Coins coins) {
        return new Lockstep<>(protocol, moment, coordinators, coins);
    }

    /** Starts n processes whose coordinators take turns and whose coins come from a seed. */
    public static <P extends RoundProcess<?, ?>> Lockstep<P> start(Protocol<P> protocol, List<?> inputs) {
        return start(protocol, inputs, Coordinators.rotating(inputs.size()), RecordedCoins.seeded(0));
    }

    private void init(int p, Object input) {
        try {
            hosts.get(p).init(input);
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            Uncopyable.rethrow(e);
            throw new ProtocolException(
                    protocol.name() + ".init of p" + p + " with input " + StateFields.show(input) + " threw "
                            + e.getClass().getSimpleName() + ": " + ProtocolException.message(e),
                    e);
        }
        shared.look();
    }

    private boolean commonCoin(Coins coins, int key) {
        if (commonCoin == null) {
            commonCoin = coins.toss(Pid.of(0), key);
        }
        return commonCoin;
    }

    private List<ProcessHost<P>> hosts(int n, Coordinators coordinators, Coins coins) {
        List<ProcessHost<P>> made = new ArrayList<>();
        for (int p = 0; p < n; p++) {
            made.add(protocol.host(n, Pid.of(p), coordinators, coins));
        }
        return made;
    }

    private GlobalState<P> state(List<ProcessHost<P>> of) {
        return new GlobalState<>(
                        of.stream().map(ProcessHost::process).toList(),
                        protocol.rounds().size(),
                        round,
                        alive)
                .altering(protocol.isAltered())
                .noting(aliveQuery);
    }

    private void copy(ProcessHost<P> from, ProcessHost<P> to) {
        protocol.fields().copy(from.process(), to.process());
        to.moveTo(from.round());
    }

    /**
     * One round.
     *
     * @throws StepException if the code of the round threw; this run cannot go on then
     * @throws ProtocolException if a send changed the state, or a state or a message holds what is no value
     * @throws IllegalArgumentException if the heard-of sets are for another number of processes
     * @throws Unalterable if an altered message was never sent, equals the sent one, or is not of the round's message
     *     type
     */
    public void step(HeardOfSets heardOf) {
        if (heardOf.n() != hosts.size()) {
            throw new IllegalArgumentException(
                    "heard-of sets of " + heardOf.n() + " processes given to a group of " + hosts.size());
        }
        send(heardOf);
        hasSent = false;
        commonCoin = null;
        before.hearing(heardOf);
        messages.check(round, heardOf.altered());
        if (real != null || heardOf.isObserved()) {
            observed().round(heardOf);
        }
        for (int p = 0; p < hosts.size(); p++) {
            try {
                update(p, heardOf);
            } catch (StepException | ProtocolException e) {
                lose(p, e);
            }
        }
        round++;
        alive = alive.and(heardOf.safeKernel());
        now.at(round, alive);
        if (!stopped.isEmpty()) {
            stopped.forEach(this::settleListener);
        }
        lost = PidSet.empty();
    }

    private ObservedStates<P> observed() {
        real = real == null ? new ObservedStates<>(this, coordinators) : real;
        return real;
    }

    /** Rethrows what the code of a running process threw. The step of a stopped one is made up, and is no failure. */
    private void lose(int p, RuntimeException thrown) {
        if (!stopped.contains(p)) {
            throw thrown;
        }
        lost = lost.with(Pid.of(p));
    }

    /** A listener whose code threw goes on in the state of a running process, which is one of this round. */
    private void settleListener(Pid p) {
        ProcessHost<P> listener = hosts.get(p.index());
        try {
            real.output(p, lost.contains(p) ? Optional.empty() : output(listener));
        } catch (StepException e) {
            lost = lost.with(p);
        }
        if (lost.contains(p)) {
            protocol.fields().copy(real.running().now().at(p), listener.process());
            listener.moveTo(round);
        }
    }

    /**
     * The same as {@link #send()}, where the round may be observed.
     *
     * @hidden
     */
    @Internal
    public void send(HeardOfSets coming) {
        stopped = coming.stopped();
        send();
    }

    /**
     * Runs only the send half of the round, so that the caller can decide what happens to the messages. The next step
     * continues from there.
     *
     * @throws StepException if the code of the round threw
     * @throws ProtocolException if a send changed the state
     */
    public void send() {
        if (hasSent) {
            return;
        }
        before.at(round, alive);
        for (int p = 0; p < hosts.size(); p++) {
            copy(hosts.get(p), earlier.get(p));
            try {
                send(p);
            } catch (StepException | ProtocolException e) {
                lose(p, e);
            }
        }
        hasSent = true;
    }

    /** What was last sent from one process to another, if anything. */
    public Optional<Object> sent(Pid from, Pid to) {
        return Optional.ofNullable(messages.sent(from.index(), to.index()));
    }

    void intercept(StepInterceptor steps) {
        interceptor = steps;
    }

    private void send(int p) {
        try {
            if (interceptor == null) {
                hosts.get(p).send(messages.emptied(p));
            } else {
                interceptor.run(Pid.of(p), "send", () -> hosts.get(p).send(messages.emptied(p)));
            }
        } catch (Throwable e) {
            throw failed("send", p, e);
        }
        shared.look();
        Optional<String> field = protocol.fields()
                .firstDifference(hosts.get(p).process(), earlier.get(p).process());
        if (field.isPresent()) {
            throw new ProtocolException(protocol.name() + "." + protocol.roundName(round) + ".send changed field "
                    + field.get() + "; send reads the state, only update changes it");
        }
    }

    private void update(int p, HeardOfSets heardOf) {
        messages.deliver(Pid.of(p), heardOf.of(Pid.of(p)), heardOf.altered(), slots);
        try {
            if (interceptor == null) {
                hosts.get(p).update(slots.mailbox());
            } else {
                interceptor.run(Pid.of(p), "update", () -> hosts.get(p).update(slots.mailbox()));
            }
        } catch (Throwable e) {
            throw failed("update", p, e);
        }
        shared.look();
        Optional<ProtocolException> changeable =
                protocol.fields().changeableOfVariable(hosts.get(p).process());
        if (changeable.isPresent() && !beganWithChangeableValues()) {
            throw changeable.get();
        }
    }

    private boolean beganWithChangeableValues() {
        return initial.processes().stream()
                .anyMatch(process ->
                        protocol.fields().changeableOfVariable(process).isPresent());
    }

    private StepException failed(String operation, int p, Throwable cause) {
        Thrown.refuseOfMachine(cause);
        Uncopyable.rethrow(cause);
        return new StepException(protocol.name(), protocol.roundName(round), operation, Pid.of(p), round, cause);
    }

    /** The algorithm that runs. */
    public Protocol<P> protocol() {
        return protocol;
    }

    /** The number of processes. */
    public int n() {
        return hosts.size();
    }

    /**
     * The number of the round that is next, counted from 0; the number of rounds done where the run began in round 0.
     */
    public int round() {
        return round;
    }

    /** Whether a round has been done, so that {@link #before} is the state before it. */
    public boolean hasStepped() {
        return round > first;
    }

    /** The initial state. */
    public Global<P> initial() {
        return initial;
    }

    /** The state before the last round, with its heard-of sets; the initial state if there was none. */
    public Global<P> before() {
        return before;
    }

    Coordinators coordinators() {
        return coordinators;
    }

    GlobalState<P> earlier() {
        return before;
    }

    /** What occurred in an observed run, if that differs from the current state. */
    Optional<ObservedStates<P>> real() {
        return real == null || real.isLockstep() ? Optional.empty() : Optional.of(real);
    }

    /**
     * Evaluates a condition on the last round. If it throws on the made-up state of a stopped process, the running
     * processes decide.
     *
     * @hidden
     */
    @Internal
    public boolean satisfied(Predicate<Global<P>> condition) {
        try {
            return condition.test(before);
        } catch (ProtocolException e) {
            return condition.test(real().orElseThrow(() -> e).running().before());
        }
    }

    /**
     * Evaluates a condition on the last round without the sets that are made up for stopped processes. Those hear nobody,
     * and no quantifier ranges over them. True if no process has stopped, or if the condition throws on such a round.
     *
     * @hidden
     */
    @Internal
    public boolean satisfiedByRunning(Predicate<Global<P>> condition) {
        try {
            return before.known().stopped().isEmpty()
                    || condition.test(observed().deafBefore());
        } catch (ProtocolException e) {
            return true;
        }
    }

    /**
     * Whether the last round kept the assumption. What is made up for a stopped process does not break it.
     *
     * @throws ProtocolException if the code of the assumption threw
     * @hidden
     */
    @Internal
    public boolean keeps(Assumption<P> assumption) {
        return keeps(assumption, before, before.known());
    }

    /** The same for a state that has been given these heard-of sets. */
    boolean keeps(Assumption<P> it, GlobalState<P> state, HeardOfSets sets) {
        return (!sets.stopped().isEmpty() && observed().excuses(it, state, sets))
                || Evaluation.holds(it.name(), it.where(), state.round(), () -> it.allows(state));
    }

    /** The current state; it changes with the next step. */
    public GlobalState<P> now() {
        return now;
    }

    /** Those that sent something to the process in the last round, whether it heard of them or not. */
    public PidSet sentTo(Pid p) {
        PidSet senders = PidSet.empty();
        for (int q = 0; q < hosts.size(); q++) {
            if (messages.sent(q, p.index()) != null) {
                senders = senders.with(Pid.of(q));
            }
        }
        return senders;
    }

    /**
     * The current output of the process, if any; for a stopped process, its last one.
     *
     * @throws StepException if the code of the process threw, or gave null
     */
    public Optional<?> output(Pid p) {
        Optional<?> output = sharedOutput(p);
        return output.isEmpty() ? output : Optional.of(ValueCopier.copyOfResult(output.get(), null));
    }

    /** The same, with the very values of type variables that the states hold. */
    Optional<?> sharedOutput(Pid p) {
        Optional<?> output = output(actual(p.index()));
        if (real != null && !stopped.contains(p)) {
            real.output(p, output);
        }
        return output;
    }

    private Optional<?> output(ProcessHost<P> host) {
        try {
            return host.output();
        } catch (Throwable e) {
            throw failed("output", host.process().id().index(), e);
        }
    }

    /** The process itself, and not the listener that continues it once it has stopped. */
    private ProcessHost<P> actual(int p) {
        return real == null ? hosts.get(p) : real.stopped(Pid.of(p)).orElse(hosts.get(p));
    }

    /**
     * Evaluates the output of every process; it must be defined in every state.
     *
     * @throws StepException if the code of a process threw
     */
    public void checkOutputs() {
        for (int p = 0; p < hosts.size(); p++) {
            P process = actual(p).process();
            Object[] kept = protocol.fields().values(process);
            sharedOutput(Pid.of(p));
            shared.look();
            Optional<String> field = protocol.fields().firstDifference(process, kept);
            if (field.isPresent()) {
                throw changed(protocol.name() + ".output", field.get(), p);
            }
        }
    }

    /**
     * Asks every process whether what it heard in the last round was enough, as engines do. The answers do not affect
     * this run.
     *
     * @throws ProtocolException if one threw, or changed its state
     */
    public void checkEnough(HeardOfSets heardOf) {
        for (int p = 0; p < hosts.size(); p++) {
            askEnough(earlier.get(p), heardOf);
        }
        shared.look();
    }

    /** The process itself is added to those that it has heard of, as its own message is there first. */
    private void askEnough(ProcessHost<P> host, HeardOfSets sets) {
        P process = host.process();
        Pid p = process.id();
        PidSet heardOf = sets.of(p).with(p);
        messages.deliver(p, heardOf, sets.altered(), slots);
        Object[] kept = protocol.fields().values(process);
        try {
            if (protocol.spec()
                    .enforced()
                    .map(it -> it.claim().holds(process, heardOf.size()))
                    .orElse(true)) {
                host.enough(slots.mailbox());
            }
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            throw new ProtocolException(
                    enough(host) + " of " + p + " threw " + Thrown.text(e) + " after hearing " + heardOf
                            + "; enough() must accept any subset of the messages",
                    e);
        }
        protocol.fields().firstDifference(process, kept).ifPresent(field -> {
            throw new ProtocolException(enough(host) + " of " + p + " changed field " + field
                    + "; enough() reads the state, only update changes it");
        });
    }

    private String enough(ProcessHost<P> host) {
        return protocol.name() + "." + protocol.roundName(host.round()) + ".enough";
    }

    /**
     * Refuses code whose processes share more than messages. Call this before reporting any verdict.
     *
     * @throws ProtocolException if static state of the algorithm's classes, or a value of a type variable, has changed
     *     since this run began
     */
    public void refuseSharing() {
        shared.refuseChange();
        for (int p = 0; p < entered.size(); p++) {
            if (Content.differ(entered.get(p), asEntered.get(p))) {
                throw new ProtocolException(
                        protocol.name() + " or one of its claims changed the input of p" + p + " to "
                                + StateFields.show(entered.get(p))
                                + "; processes share the values of type variables, so change a copy, or declare the type");
            }
        }
    }

    /**
     * Evaluates a function that reads the initial, the previous and the current state.
     *
     * @param who the reader's name, for the error message
     * @throws ProtocolException if the function changed a state, since claims would then no longer describe the run
     */
    public <T> T reading(String who, Supplier<T> look) {
        Object[][] kept = kept();
        T found = look.get();
        change(who, kept).ifPresent(error -> {
            throw error;
        });
        return found;
    }

    /** The field values of all processes now, before the last round, and initially. */
    Object[][] kept() {
        Object[][] kept = new Object[all.size()][];
        for (int i = 0; i < kept.length; i++) {
            kept[i] = protocol.fields().values(all.get(i));
        }
        return kept;
    }

    void restore(Object[][] kept) {
        for (int i = 0; i < kept.length; i++) {
            protocol.fields().restore(all.get(i), kept[i]);
        }
    }

    /** An error that blames the reader, if a saved value has changed. */
    Optional<ProtocolException> change(String who, Object[][] kept) {
        for (int i = 0; i < kept.length; i++) {
            Optional<String> field = protocol.fields().firstDifference(all.get(i), kept[i]);
            if (field.isPresent()) {
                return Optional.of(changed(who, field.get(), i % n()));
            }
        }
        return Optional.empty();
    }

    private ProtocolException changed(String who, String field, int p) {
        return new ProtocolException(who + " changed field " + field + " of p" + p + " at the start of round "
                + (round + 1) + "; claims, conditions and output() must not change the state");
    }

    /**
     * What this run remembers now. Call this after {@link #checkOutputs}.
     *
     * @param previous what it remembered before the last round; null at its start
     */
    SavedStates save(SavedStates previous) {
        StateKey[] states = new StateKey[n()];
        SavedStates.Stopped[] halted = new SavedStates.Stopped[n()];
        Optional<?>[] outputs = new Optional<?>[n()];
        for (int p = 0; p < states.length; p++) {
            states[p] = StateKey.of(
                    protocol.fields().values(hosts.get(p).process()), previous == null ? null : previous.now[p]);
            halted[p] = stopped.contains(p) ? real.save(Pid.of(p), previous) : null;
            outputs[p] = output(actual(p));
        }
        return new SavedStates(
                round,
                previous == null ? states : previous.initial,
                states,
                halted,
                real == null || real.isDeafnessAllowed(),
                outputs);
    }

    /** Whether nothing but what {@link #save} gives has decided, or can decide, how this run is judged. */
    boolean isSavedWhole() {
        return !aliveQuery.wasAsked && !beganWithChangeableValues() && (real == null || real.isSavedWhole());
    }

    /** Whether the processes are still in the states that were saved before and after the last round. */
    boolean isStill(SavedStates previous, SavedStates saved) {
        StateFields<P> fields = protocol.fields();
        for (int p = 0; p < n(); p++) {
            if (!saved.now[p].has(fields.values(hosts.get(p).process()))
                    || !previous.now[p].has(fields.values(earlier.get(p).process()))
                    || !saved.initial[p].has(fields.values(initial.processes().get(p)))) {
                return false;
            }
        }
        return true;
    }

    /**
     * Goes on from what a run of the same group remembered. Nobody may ask who is alive afterwards.
     *
     * @param current what this one remembers now; null if that is not known
     */
    void restore(SavedStates saved, SavedStates current) {
        round = saved.round;
        for (int p = 0; p < n(); p++) {
            if (current == null || !saved.now[p].equals(current.now[p])) {
                protocol.fields().restore(hosts.get(p).process(), saved.now[p].values());
            }
            if (current == null || !saved.initial[p].equals(current.initial[p])) {
                protocol.fields().restore(initial.processes().get(p), saved.initial[p].values());
            }
            hosts.get(p).moveTo(round);
        }
        now.at(round, alive);
        real = round == 0 ? null : new ObservedStates<>(this, coordinators, saved);
    }

    /** The field values of all processes, by process and field; for a stopped process, its last ones. */
    public Object[][] values() {
        Object[][] values = new Object[hosts.size()][];
        for (int p = 0; p < values.length; p++) {
            values[p] = protocol.fields().values(actual(p).process());
        }
        return values;
    }
}
