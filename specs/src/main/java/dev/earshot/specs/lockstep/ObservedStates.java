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
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The states and results that occurred in an {@linkplain HeardOfSets#observed observed} run, and what they refute.
 *
 * <p>A claim is refuted only if it is false of states that occurred. That alone is not enough: a stopped process stays
 * in an earlier round than the others, and a correct algorithm's invariants need not hold of such a mixture. So the
 * claim must also be false in a lock-step run that continues the stopped processes, or else depend on outputs alone.
 * There are two such continuations. In the {@link Lockstep} itself a stopped process is a listener, which hears what
 * a running one hears. Here it is deaf, for as long as the assumptions allow that.
 *
 * <p>For example, p0 decides 0 and stops, and p1 decides 1 a phase later. The listener p0 decides 1 as well, so
 * agreement holds in lock-step. It is false of the real states, and with the deaf p0, and is therefore refuted.
 */
@NullMarked
final class ObservedStates<P extends RoundProcess<?, ?>> {
    /** What a claim is evaluated on; the earlier state is for step claims. */
    record Cut<P>(Global<P> before, Global<P> now) {}

    /** A cut that refutes a claim, and the words that say so if its states are those of the results. */
    record Refuting<P>(Cut<P> cut, String when) {}

    /** @param state null in a run that was restored, which is not judged once an output has changed */
    private record Result<P extends RoundProcess<?, ?>>(
            Object value, @Nullable ProcessHost<P> state) {}

    private enum Value {
        TRUE,
        FALSE,
        THROWS
    }

    private final Lockstep<P> run;
    private final Protocol<P> protocol;
    private final Coordinators coordinators;
    private final Coins coins = RecordedCoins.seeded(0);
    /** The last state of each stopped process. */
    private final Map<Pid, ProcessHost<P>> last = new HashMap<>();

    private final Map<Pid, ProcessHost<P>> deaf = new HashMap<>();
    /** The first output of each process after a round, which is the one that an engine puts out. */
    private final Map<Pid, Result<P>> results = new HashMap<>();

    private HeardOfSets heard;
    private boolean isDeafnessAllowed = true;
    /** Whether some process, or its listener, has had another output than its result. */
    private boolean revoked;
    /** Whether a deaf process has tossed a coin. */
    private boolean hasTossed;

    ObservedStates(Lockstep<P> run, Coordinators coordinators) {
        this.run = run;
        this.protocol = run.protocol();
        this.coordinators = coordinators;
        this.heard = HeardOfSets.complete(run.n());
    }

    /** What had occurred when a run was saved in which no output had changed. */
    ObservedStates(Lockstep<P> run, Coordinators coordinators, SavedStates saved) {
        this(run, coordinators);
        isDeafnessAllowed = saved.isDeafnessAllowed;
        for (int i = 0; i < run.n(); i++) {
            Pid p = Pid.of(i);
            SavedStates.Stopped stopped = saved.stopped[i];
            if (stopped != null) {
                last.put(p, restored(p, stopped.last(), stopped.since()));
                deaf.put(p, restored(p, stopped.deaf(), stopped.deafUntil()));
            }
            saved.outputs[i].ifPresent(value -> results.put(p, new Result<>(value, null)));
        }
    }

    /** What is remembered of a stopped process, given what the run remembered before the last round. */
    SavedStates.Stopped save(Pid p, SavedStates previous) {
        SavedStates.Stopped earlier = previous.stopped[p.index()];
        StateKey running = previous.now[p.index()];
        ProcessHost<P> ended = Objects.requireNonNull(last.get(p));
        ProcessHost<P> unhearing = Objects.requireNonNull(deaf.get(p));
        return new SavedStates.Stopped(
                StateKey.of(protocol.fields().values(ended.process()), earlier == null ? running : earlier.last()),
                ended.round(),
                StateKey.of(protocol.fields().values(unhearing.process()), earlier == null ? running : earlier.deaf()),
                unhearing.round());
    }

    boolean isDeafnessAllowed() {
        return isDeafnessAllowed;
    }

    /** Whether the states of the results and the coins, which are not saved, have no say. */
    boolean isSavedWhole() {
        return !revoked && !hasTossed;
    }

    /** To be called before the updates of each round. */
    void round(HeardOfSets sets) {
        heard = sets;
        last.keySet().removeIf(p -> !sets.stopped().contains(p));
        deaf.keySet().retainAll(last.keySet());
        for (Pid p : sets.stopped()) {
            if (!last.containsKey(p)) {
                last.put(p, copy(run.now().at(p), run.round()));
                deaf.put(p, copy(run.now().at(p), run.round()));
            }
        }
        if (isDeafnessAllowed && !deaf.isEmpty()) {
            isDeafnessAllowed = stepDeaf();
        }
    }

    private boolean stepDeaf() {
        boolean isFirst = last.values().stream().allMatch(host -> host.round() == run.round());
        try {
            if (!protocol.spec().assumptions().isEmpty()) {
                Global<P> hearing = with(
                                deaf,
                                run.now(),
                                run.round(),
                                isFirst ? run.now().alive() : PidSet.empty())
                        .hearing(rehear(heard, p -> PidSet.empty()));
                if (!protocol.spec().assumptions().stream().allMatch(it -> it.allows(hearing))) {
                    return false;
                }
            }
            deaf.values().forEach(host -> host.update(new Incoming<>(run.n()).mailbox()));
            return true;
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            return false;
        }
    }

    private static HeardOfSets rehear(HeardOfSets sets, Function<Pid, PidSet> stoppedHears) {
        HeardOfSets changed = sets;
        for (Pid p : sets.stopped()) {
            changed = changed.with(p, stoppedHears.apply(p));
        }
        return changed;
    }

    private ProcessHost<P> copy(P process, int round) {
        ProcessHost<P> host = host(process.id(), round);
        protocol.fields().copy(process, host.process());
        return host;
    }

    private ProcessHost<P> restored(Pid p, StateKey state, int round) {
        ProcessHost<P> host = host(p, round);
        protocol.fields().restore(host.process(), state.values());
        return host;
    }

    private ProcessHost<P> host(Pid p, int round) {
        ProcessHost<P> host = protocol.host(run.n(), p, coordinators, this::toss);
        host.moveTo(round);
        return host;
    }

    /** The common coin is not known here, so a copy that tosses it throws. */
    private boolean toss(Pid p, int round) {
        hasTossed = true;
        return (round < Coins.INIT ? Coins.none() : coins).toss(p, round);
    }

    /** The last state of the process, if it has stopped. */
    Optional<ProcessHost<P>> stopped(Pid p) {
        return Optional.ofNullable(last.get(p));
    }

    /** Notes the current output of a process in lock-step. */
    void output(Pid p, Optional<?> output) {
        Result<P> result = results.get(p);
        if (result != null) {
            revoked = revoked || output.isEmpty() || Content.differ(result.value(), output.get());
        } else if (output.isPresent() && !last.containsKey(p)) {
            results.put(p, new Result<>(output.get(), copy(run.now().at(p), run.round())));
        }
    }

    /** Whether the lock-step states are all that there is to judge. */
    boolean isLockstep() {
        return last.isEmpty() && !revoked;
    }

    /**
     * The states that refute the claim, if any do.
     *
     * @param isStep whether it speaks of the last round, which no stopped process did
     * @throws ProtocolException if the claim throws, and no stopped process is the cause
     */
    Optional<Refuting<P>> refuting(Predicate<Cut<P>> claim, boolean isStep) {
        Cut<P> lockstep = new Cut<>(run.before(), run.now());
        Cut<P> real = real(run.round());
        Value ofReal = value(claim, real);
        if (ofReal != Value.TRUE) {
            Value ofLockstep = value(claim, lockstep);
            if (ofLockstep != Value.TRUE) {
                Cut<P> running = running();
                if ((ofLockstep == Value.THROWS || value(claim, running) == Value.FALSE) && !claim.test(running)) {
                    return Optional.of(new Refuting<>(running, ""));
                }
            }
            if (ofReal == Value.FALSE && !isStep && (ofLockstep == Value.FALSE || isFalseIfDeaf(claim))) {
                // a process is not to blame for a deadline that passed after it had stopped
                int since = last.values().stream()
                        .mapToInt(ProcessHost::round)
                        .min()
                        .orElse(run.round());
                if (value(claim, real(since)) == Value.FALSE) {
                    return Optional.of(new Refuting<>(real, ""));
                }
            }
        }
        return revoked && !isStep ? refutingResults(claim, List.of(lockstep, real)) : Optional.empty();
    }

    private boolean isFalseIfDeaf(Predicate<Cut<P>> claim) {
        return isDeafnessAllowed
                && !deaf.isEmpty()
                && value(claim, new Cut<>(run.before(), with(deaf, run.now(), run.round(), PidSet.empty())))
                        == Value.FALSE;
    }

    /**
     * The results refute a claim about outputs even if no round shows them together. A claim counts as one about outputs
     * if, with all else set back to the initial state, it is false of the results and true of the current outputs.
     */
    private Optional<Refuting<P>> refutingResults(Predicate<Cut<P>> claim, List<Cut<P>> current) {
        Map<Pid, ProcessHost<P>> states = new HashMap<>(last);
        results.forEach((p, result) -> states.put(p, Objects.requireNonNull(result.state())));
        Cut<P> putOut = new Cut<>(
                run.before(), with(states, run.now(), run.round(), run.now().alive()));
        boolean isRefuted = value(claim, putOut) == Value.FALSE
                && value(claim, onlyOutputs(putOut)) == Value.FALSE
                && current.stream().anyMatch(cut -> value(claim, onlyOutputs(cut)) == Value.TRUE);
        return isRefuted
                ? Optional.of(new Refuting<>(putOut, ", in the states in which they output their results"))
                : Optional.empty();
    }

    /** The initial state, but for the fields that give each process its output in the cut. */
    private Cut<P> onlyOutputs(Cut<P> cut) {
        List<P> processes = new ArrayList<>();
        for (Pid p : PidSet.all(run.n())) {
            ProcessHost<P> host = copy(cut.now().at(p), cut.now().at(p).round());
            Optional<?> output = outputOf(host);
            Object[] values = protocol.fields().values(host.process());
            Object[] initial = protocol.fields().values(run.initial().at(p));
            for (int field = 0; field < values.length; field++) {
                Object[] reset = values.clone();
                reset[field] = initial[field];
                protocol.fields().restore(host.process(), reset);
                values = Content.differ(output, outputOf(host)) ? values : reset;
            }
            protocol.fields().restore(host.process(), values);
            processes.add(host.process());
        }
        return new Cut<>(run.initial(), state(processes, 0, PidSet.all(run.n())));
    }

    /** Empty if it throws, as it may in a state that is put together. */
    private Optional<?> outputOf(ProcessHost<P> host) {
        try {
            return host.output();
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            return Optional.empty();
        }
    }

    /** Whether a claim that is to be reached is true both of the real states and in lock-step. */
    boolean reaches(Predicate<Cut<P>> claim) {
        return Stream.of(real(run.round()), new Cut<>(run.before(), run.now()))
                .allMatch(cut -> last.isEmpty() ? claim.test(cut) : value(claim, cut) == Value.TRUE);
    }

    /** Whether the sets satisfy the assumption in this state, if the stopped processes stay put and hear themselves too. */
    boolean excuses(Assumption<P> assumption, GlobalState<P> state, HeardOfSets sets) {
        Global<P> hearing = with(last, state, state.round(), state.alive())
                .hearing(rehear(sets, p -> sets.of(p).with(p)));
        try {
            return assumption.allows(hearing);
        } catch (Throwable e) {
            Thrown.refuseOfMachine(e);
            return false;
        }
    }

    /** The lock-step cut with a running process in the place of each stopped one, so that only the running show. */
    Cut<P> running() {
        Pid first =
                PidSet.all(run.n()).minus(heard.stopped()).stream().findFirst().orElse(Pid.of(0));
        Function<GlobalState<P>, GlobalState<P>> replaced = cut -> state(
                cut.processes().stream()
                        .map(p -> last.containsKey(p.id()) ? cut.at(first) : p)
                        .toList(),
                cut.round(),
                cut.alive());
        return new Cut<>(replaced.apply(run.earlier()).hearing(heard), replaced.apply(run.now()));
    }

    /** The state before the last round, in which the stopped processes hear nobody, and quantifiers pass them over. */
    Global<P> deafBefore() {
        GlobalState<P> before = run.earlier();
        return state(before.processes(), before.round(), before.alive())
                .without(heard.stopped())
                .hearing(rehear(heard, p -> PidSet.empty()));
    }

    /** The running processes as they are now and the stopped ones as they ended, as if in this round. */
    private Cut<P> real(int round) {
        GlobalState<P> before = run.earlier();
        return new Cut<>(
                with(last, before, before.round(), before.alive()).hearing(heard),
                with(last, run.now(), round, run.now().alive()));
    }

    /** The current state, in which the stopped ones among these are as they ended, and the other stopped ones listen. */
    Global<P> ended(PidSet processes) {
        return with(lastOf(processes), run.now(), run.round(), run.now().alive());
    }

    /** The same before the last round. It has copies, so that a result can show in one of the two states only. */
    Global<P> endedBefore(PidSet processes) {
        Map<Pid, ProcessHost<P>> copies = lastOf(processes);
        copies.replaceAll((p, host) -> copy(host.process(), host.round()));
        GlobalState<P> before = run.earlier();
        return with(copies, before, before.round(), before.alive()).hearing(heard);
    }

    /** As {@link #ended}, where the other stopped ones are deaf. Empty unless the assumptions allow that. */
    Optional<Global<P>> endedAmongDeaf(PidSet processes) {
        Map<Pid, ProcessHost<P>> states = new HashMap<>(deaf);
        states.putAll(lastOf(processes));
        return isDeafnessAllowed ? Optional.of(with(states, run.now(), run.round(), PidSet.empty())) : Optional.empty();
    }

    private Map<Pid, ProcessHost<P>> lastOf(PidSet processes) {
        Map<Pid, ProcessHost<P>> states = new HashMap<>(last);
        states.keySet().removeIf(p -> !processes.contains(p));
        return states;
    }

    private GlobalState<P> with(Map<Pid, ProcessHost<P>> others, GlobalState<P> cut, int round, PidSet alive) {
        List<P> processes = new ArrayList<>(cut.processes());
        others.forEach((p, host) -> processes.set(p.index(), host.process()));
        return state(processes, round, alive);
    }

    private GlobalState<P> state(List<P> processes, int round, PidSet alive) {
        return new GlobalState<>(processes, protocol.rounds().size(), round, alive)
                .altering(protocol.isAltered())
                .noting(run.aliveQuery);
    }

    private Value value(Predicate<Cut<P>> claim, Cut<P> cut) {
        try {
            return claim.test(cut) ? Value.TRUE : Value.FALSE;
        } catch (ProtocolException e) {
            return Value.THROWS;
        }
    }
}
