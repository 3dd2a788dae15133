package dev.earshot.runtime.monitor;

import dev.earshot.runtime.core.Cause;
import dev.earshot.runtime.core.End;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.Schedule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What one instance did, round by round: enough to replay it in lock-step.
 *
 * @param protocol the name of the algorithm's class
 * @param parameters the algorithm's parameters
 * @param inputs the inputs of p0, p1, …
 * @param coins the coin tosses, those of one process in the order made
 * @param processes what p0, p1, … did
 * @param altered by round, the altered messages that were used
 */
public record RunRecord(
        String protocol,
        Map<String, Integer> parameters,
        List<Object> inputs,
        List<RecordedCoins.Toss> coins,
        List<OfProcess> processes,
        Map<Integer, List<HeardOfSets.Altered>> altered) {
    /** A closed round. */
    public record Closed(PidSet heardOf, Cause cause) {}

    /** A result and the round after which it was first seen. */
    public record Result(int round, Object value) {}

    /**
     * What one process did.
     *
     * @param rounds the rounds it closed, from round 0 on
     * @param states its field values at the start of each round it reached; empty if it never started
     * @param failedOn whom it had heard of in the round after those, if the code of that round threw
     */
    public record OfProcess(
            List<Closed> rounds,
            List<List<Object>> states,
            Optional<Result> output,
            Optional<PidSet> failedOn,
            Optional<End> end) {
        /** Copies the lists. */
        public OfProcess {
            rounds = List.copyOf(rounds);
            states = List.copyOf(states);
        }

        /** Whom it heard of in the round, if it did it, or failed in it. */
        Optional<PidSet> heardOf(int round) {
            return round < rounds.size()
                    ? Optional.of(rounds.get(round).heardOf())
                    : failedOn.filter(it -> round == rounds.size());
        }
    }

    /** Copies the collections. */
    public RunRecord {
        parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
        inputs = Collections.unmodifiableList(new ArrayList<>(inputs));
        coins = List.copyOf(coins);
        processes = List.copyOf(processes);
        Map<Integer, List<HeardOfSets.Altered>> copy = new TreeMap<>(altered);
        copy.replaceAll((round, messages) -> List.copyOf(messages));
        altered = Collections.unmodifiableMap(copy);
    }

    /** The record of a run in which no message was altered. */
    public RunRecord(
            String protocol,
            Map<String, Integer> parameters,
            List<Object> inputs,
            List<RecordedCoins.Toss> coins,
            List<OfProcess> processes) {
        this(protocol, parameters, inputs, coins, processes, Map.of());
    }

    /** The number of processes. */
    public int n() {
        return processes.size();
    }

    /** The number of rounds of the process that did most, one in which its code threw included. */
    public int rounds() {
        return processes.stream()
                .mapToInt(p -> p.rounds().size() + (p.failedOn().isPresent() ? 1 : 0))
                .max()
                .orElse(0);
    }

    /** How many rounds, of all processes together, were closed for this reason. */
    public long closings(Cause cause) {
        return processes.stream()
                .flatMap(p -> p.rounds().stream())
                .filter(round -> round.cause() == cause)
                .count();
    }

    /**
     * The heard-of sets as a lock-step schedule of {@link #rounds} rounds.
     *
     * <p>A process that crashed, finished early or never started is marked as stopped, and keeps its last state in a
     * trace of the schedule. Its heard-of sets from there on are made up: those of the lowest process that executed the
     * round. Nobody hears it, just as in the run.
     * Where the code of a round threw, it throws in lock-step.
     */
    public Schedule toSchedule() {
        List<HeardOfSets> sets = new ArrayList<>();
        for (int r = 0; r < rounds(); r++) {
            sets.add(heardOf(r).altering(altered.getOrDefault(r, List.of())));
        }
        return plainIfAllRun(new Schedule(protocol, parameters, inputs, List.of(), coins, sets));
    }

    /** A run in which nobody stops is an ordinary lock-step run. */
    static Schedule plainIfAllRun(Schedule observed) {
        return observed.rounds().stream().allMatch(round -> round.stopped().isEmpty())
                ? observed.unobserved()
                : observed;
    }

    private HeardOfSets heardOf(int round) {
        PidSet stoppedHears = processes.stream()
                .flatMap(p -> p.heardOf(round).stream())
                .findFirst()
                .orElseThrow();
        Pid[] stopped = PidSet.all(n()).stream()
                .filter(p -> processes.get(p.index()).heardOf(round).isEmpty())
                .toArray(Pid[]::new);
        return HeardOfSets.of(processes.stream()
                        .map(p -> p.heardOf(round).orElse(stoppedHears))
                        .toList())
                .observed(PidSet.of(stopped));
    }
}
