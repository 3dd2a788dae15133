package dev.earshot.specs.lockstep;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.api.Internal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Everything that determines a lock-step run.
 *
 * @param protocol the name of the algorithm's class, {@link Class#getName}
 * @param parameters the algorithm's parameters
 * @param inputs the inputs of p0, p1, …; their number is n
 * @param coordinators the coordinators number 0, 1, …; beyond the list the processes take turns
 * @param coins the coin tosses
 * @param rounds the heard-of sets of round 0, 1, …, or of the rounds from the start on
 * @param start the state from which the run resumes, unless it starts in the initial state for the inputs
 */
public record Schedule(
        String protocol,
        Map<String, Integer> parameters,
        List<Object> inputs,
        List<Pid> coordinators,
        List<RecordedCoins.Toss> coins,
        List<HeardOfSets> rounds,
        Optional<Moment> start) {
    private static final int LAST_COORDINATOR = 1 << 20;

    /** Copies the collections. */
    public Schedule {
        parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
        inputs = Collections.unmodifiableList(new ArrayList<>(inputs));
        coordinators = List.copyOf(coordinators);
        coins = List.copyOf(coins);
        rounds = List.copyOf(rounds);
    }

    /** A schedule from the initial state that the inputs give. */
    public Schedule(
            String protocol,
            Map<String, Integer> parameters,
            List<Object> inputs,
            List<Pid> coordinators,
            List<RecordedCoins.Toss> coins,
            List<HeardOfSets> rounds) {
        this(protocol, parameters, inputs, coordinators, coins, rounds, Optional.empty());
    }

    /** The number of processes. */
    public int n() {
        return inputs.size();
    }

    /** The coordinators as the processes ask for them. */
    public Coordinators coordination() {
        Coordinators turns = Coordinators.rotating(n());
        return number -> number >= 0 && number < coordinators.size() ? coordinators.get(number) : turns.of(number);
    }

    /**
     * Whether the processes coordinate in turn from p0 on, as they do when they run.
     *
     * @hidden
     */
    @Internal
    public boolean takesTurns() {
        return IntStream.range(0, coordinators.size())
                .allMatch(number -> coordinators.get(number).index() == number % n());
    }

    /** A run of the algorithm with the inputs, coordinators and coins of this schedule, at its start. */
    public <P extends RoundProcess<?, ?>> Lockstep<P> start(Protocol<P> algorithm) {
        return start(algorithm, RecordedCoins.replayed(coins, 0));
    }

    /** The same with coins that the caller can look at afterwards. */
    <P extends RoundProcess<?, ?>> Lockstep<P> start(Protocol<P> algorithm, Coins choices) {
        return start.isPresent()
                ? Lockstep.resume(algorithm, start.get(), coordination(), choices)
                : Lockstep.start(algorithm, inputs, coordination(), choices);
    }

    /** The same schedule with other coin tosses. */
    public Schedule with(List<RecordedCoins.Toss> tosses) {
        return new Schedule(protocol, parameters, inputs, coordinators, tosses, rounds, start);
    }

    /**
     * The same schedule as one in which all processes do all rounds, for a run that is changed or continued.
     *
     * @hidden
     */
    @Internal
    public Schedule unobserved() {
        return withRounds(rounds.stream().map(HeardOfSets::unobserved).toList());
    }

    /**
     * The same schedule as an observed one, in which no process stops. Results may be told at the end of such a run.
     *
     * @hidden
     */
    @Internal
    public Schedule observed() {
        return withRounds(
                rounds.stream().map(sets -> sets.observed(PidSet.empty())).toList());
    }

    /** The same schedule cut after some rounds. */
    public Schedule first(int count) {
        return new Schedule(protocol, parameters, inputs, coordinators, coins, rounds.subList(0, count), start);
    }

    /**
     * The same schedule with other rounds.
     *
     * @throws IllegalArgumentException if one is for another number of processes
     */
    public Schedule withRounds(List<HeardOfSets> others) {
        for (HeardOfSets round : others) {
            if (round.n() != n()) {
                throw new IllegalArgumentException(
                        "heard-of sets of " + round.n() + " processes given to a schedule of " + n());
            }
        }
        return new Schedule(protocol, parameters, inputs, coordinators, coins, others, start);
    }

    /**
     * The same schedule with one round replaced.
     *
     * @param index its place in {@link #rounds}, counted from 0
     * @throws IllegalArgumentException if there is no such round, or the sets are for another number of processes
     */
    public Schedule withRound(int index, HeardOfSets round) {
        if (index < 0 || index >= rounds.size()) {
            throw new IllegalArgumentException("there is no round at index " + index + " in a schedule of "
                    + rounds.size() + "; indices count from 0, and then() adds rounds");
        }
        List<HeardOfSets> changed = new ArrayList<>(rounds);
        changed.set(index, round);
        return withRounds(changed);
    }

    /**
     * The same schedule with more rounds at its end.
     *
     * @throws IllegalArgumentException if one is for another number of processes
     */
    public Schedule then(HeardOfSets... more) {
        List<HeardOfSets> longer = new ArrayList<>(rounds);
        Collections.addAll(longer, more);
        return withRounds(longer);
    }

    /**
     * The same schedule with other inputs.
     *
     * @throws IllegalArgumentException if their number is not n
     */
    public Schedule withInputs(List<?> others) {
        if (others.size() != n()) {
            throw new IllegalArgumentException(
                    others.size() + " inputs given to a schedule of " + n() + " processes; each has one");
        }
        return new Schedule(protocol, parameters, new ArrayList<>(others), coordinators, coins, rounds, start);
    }

    /**
     * The same schedule with one coordinator replaced.
     *
     * @param number what the algorithm passes to {@code rotating}, usually the phase, counted from 0
     * @throws IllegalArgumentException if the number is not in 0..2^20, or the process is not in the group
     */
    public Schedule withCoordinator(int number, Pid coordinator) {
        if (number < 0 || number > LAST_COORDINATOR) {
            throw new IllegalArgumentException(
                    "coordinator number " + number + " cannot be set; the numbers are 0.." + LAST_COORDINATOR);
        }
        Coordinators now = coordination();
        List<Pid> changed = new ArrayList<>(coordinators);
        while (changed.size() <= number) {
            changed.add(now.of(changed.size()));
        }
        changed.set(number, member(coordinator));
        return new Schedule(protocol, parameters, inputs, changed, coins, rounds, start);
    }

    /**
     * The same schedule with other tosses of one process in one round.
     *
     * @param round counted from 0, or {@link Coins#INIT}
     * @throws IllegalArgumentException if the process is not in the group
     */
    public Schedule withCoins(int round, Pid process, List<Boolean> outcomes) {
        member(process);
        List<RecordedCoins.Toss> changed = new ArrayList<>(coins);
        changed.removeIf(toss -> toss.round() == round && toss.process().equals(process));
        outcomes.forEach(outcome -> changed.add(new RecordedCoins.Toss(round, process, outcome)));
        return with(changed);
    }

    private Pid member(Pid process) {
        if (process.index() >= n()) {
            throw new IllegalArgumentException(process + " is not among p0..p" + (n() - 1));
        }
        return process;
    }

    /**
     * The same schedule without the alterations that an edit has made impossible: of a message that is not sent, or
     * into the one that is sent. Rounds after one whose code throws stay as they are.
     */
    public <P extends RoundProcess<?, ?>> Schedule withoutImpossibleAlterations(Protocol<P> algorithm) {
        if (rounds.stream().allMatch(round -> round.altered().isEmpty())) {
            return this;
        }
        List<HeardOfSets> kept = new ArrayList<>(rounds);
        Lockstep<P> run = start(algorithm);
        try {
            for (int r = 0; r < kept.size(); r++) {
                HeardOfSets round = kept.get(r);
                run.send(round);
                kept.set(
                        r,
                        round.altering(round.altered().stream()
                                .filter(one -> run.sent(one.sender(), one.receiver())
                                        .filter(sent -> !Content.same(sent, one.message()))
                                        .isPresent())
                                .toList()));
                run.step(kept.get(r));
            }
        } catch (StepException e) {
            // executing the schedule reports it
            return withRounds(kept);
        }
        return withRounds(kept);
    }

    /**
     * Executes all rounds without looking at claims. The run can go on from there.
     *
     * @throws StepException if the code of a round throws
     */
    public <P extends RoundProcess<?, ?>> Lockstep<P> execute(Protocol<P> algorithm) {
        Lockstep<P> run = start(algorithm);
        rounds.forEach(run::step);
        return run;
    }

    /**
     * The constraint or the {@code given} condition that the run violates, or the first round that breaks one of these
     * assumptions, counted from 1. A round in which {@code send} throws breaks none, as nothing is heard in it.
     *
     * @throws StepException if the code of a round before the last throws
     */
    public <P extends RoundProcess<?, ?>> Optional<String> brokenAssumption(
            Protocol<P> of, List<Assumption<P>> assumptions) {
        Optional<String> constraint = of.brokenConstraint(n(), coordination());
        if (constraint.isPresent()) {
            return Optional.of("the run breaks the constraint " + constraint.get());
        }
        if (rounds.isEmpty() && start.isEmpty() && Trace.failingInit(of, this).isPresent()) {
            // there is no initial state to speak of
            return Optional.empty();
        }
        Lockstep<P> run = start(of);
        Optional<String> given = start.isPresent() ? Optional.empty() : of.brokenGiven(run.now());
        if (given.isPresent()) {
            return Optional.of("the initial state violates the precondition \"" + given.get() + "\"");
        }
        for (int r = 0; r < rounds.size() && !assumptions.isEmpty(); r++) {
            run.now().hearing(rounds.get(r));
            for (Assumption<P> assumption : assumptions) {
                if (!run.keeps(assumption, run.now(), rounds.get(r))) {
                    return sendThrows(run, rounds.get(r))
                            ? Optional.empty()
                            : Optional.of("round " + (r + 1) + " breaks the assumption \"" + assumption.name() + "\"");
                }
            }
            if (r + 1 < rounds.size()) {
                run.step(rounds.get(r));
            }
        }
        return Optional.empty();
    }

    private static boolean sendThrows(Lockstep<?> run, HeardOfSets coming) {
        try {
            run.send(coming);
            return false;
        } catch (StepException e) {
            return true;
        }
    }
}
