package dev.earshot.specs.lockstep;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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

    /** The same schedule cut after some rounds. */
    public Schedule first(int count) {
        return new Schedule(protocol, parameters, inputs, coordinators, coins, rounds.subList(0, count), start);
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
        Lockstep<P> run = start(of);
        Optional<String> given = start.isPresent() ? Optional.empty() : of.brokenGiven(run.now());
        if (given.isPresent()) {
            return Optional.of("the initial state is not as given: \"" + given.get() + "\" is false of it");
        }
        for (int r = 0; r < rounds.size() && !assumptions.isEmpty(); r++) {
            run.now().hearing(rounds.get(r));
            for (Assumption<P> assumption : assumptions) {
                if (!Evaluation.holds(assumption.name(), assumption.where(), r, () -> assumption.allows(run.now()))) {
                    return sendThrows(run)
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

    private static boolean sendThrows(Lockstep<?> run) {
        try {
            run.send();
            return false;
        } catch (StepException e) {
            return true;
        }
    }
}
