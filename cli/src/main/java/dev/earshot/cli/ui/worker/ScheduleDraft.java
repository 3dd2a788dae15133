package dev.earshot.cli.ui.worker;

import dev.earshot.cli.console.InputException;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import java.io.Serializable;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A schedule whose values are texts. It refers to no class of the user, so it outlives a worker and a recompilation.
 *
 * @param protocol the name of the algorithm's class
 * @param start the state in which the run begins, unless that is the initial one
 * @param loop in a lasso, the index of the first round that is said to repeat; every edit drops it
 * @param onward what shapes the rounds that are added
 */
public record ScheduleDraft(
        String protocol,
        Map<String, Integer> parameters,
        List<String> inputs,
        List<Integer> coordinators,
        List<Coin> coins,
        List<Round> rounds,
        @Nullable Start start,
        @Nullable Integer loop,
        OnwardPresets onward)
        implements Serializable {
    /** The largest n. */
    public static final int PROCESSES = 64;

    /** The most rounds. */
    public static final int ROUNDS = 10_000;

    static final int MESSAGES = 2_000_000;

    /** One toss; the round counts from 0, and is -1 in {@code init}. */
    public record Coin(int round, int process, boolean outcome) implements Serializable {}

    /** A state that may be unreachable, by process and name of field; {@code alive} has a bit for each process. */
    public record Start(int round, long alive, List<Map<String, String>> initial, List<Map<String, String>> now)
            implements Serializable {}

    /**
     * One round. The message from q to p has the place {@code p * n + q}.
     *
     * @param matrix has {@code 1} where p hears of q, and {@code 0} elsewhere
     * @param lies what arrives instead of the message
     * @param stopped in an observed run, a bit for each process that has stopped
     */
    public record Round(
            String matrix,
            Map<Integer, String> lies,
            @Nullable Long stopped) implements Serializable {
        /** A round that all processes do. */
        public Round(String matrix, Map<Integer, String> lies) {
            this(matrix, lies, null);
        }

        /** The drafts of a history share their rounds, though each was deserialised by itself. */
        public Round {
            matrix = matrix.intern();
            lies = Map.copyOf(lies);
        }

        /** @param hears is given the receiver, then the sender */
        static Round of(int n, BiPredicate<Integer, Integer> hears) {
            StringBuilder matrix = new StringBuilder();
            for (int place = 0; place < n * n; place++) {
                matrix.append(hears.test(place / n, place % n) ? '1' : '0');
            }
            return new Round(matrix.toString(), Map.of());
        }

        static Round of(HeardOfSets sets) {
            return of(sets.n(), (p, q) -> sets.of(Pid.of(p)).contains(q));
        }

        boolean hears(int place) {
            return matrix.charAt(place) == '1';
        }

        boolean hasStopped(int process) {
            return stopped != null && ((stopped >>> process) & 1) != 0;
        }

        /** This round without the messages that are not let through, given the receiver and then the sender. */
        Round within(int n, BiPredicate<Integer, Integer> lets) {
            return new Round(
                    of(n, (p, q) -> hears(p * n + q) && lets.test(p, q)).matrix(), lies);
        }

        /** The heard-of sets, without the lies. */
        HeardOfSets sets(int n) {
            HeardOfSets sets = HeardOfSets.of(IntStream.range(0, n)
                    .mapToObj(p -> {
                        long bits = 0;
                        for (int q = 0; q < n; q++) {
                            bits |= hears(p * n + q) ? 1L << q : 0;
                        }
                        return PidSet.ofBits(bits);
                    })
                    .toList());
            return stopped == null ? sets : sets.observed(PidSet.ofBits(stopped));
        }
    }

    /** Copies the collections. */
    public ScheduleDraft {
        requireWithinLimits(inputs.size(), rounds.size());
        parameters = Map.copyOf(parameters);
        inputs = List.copyOf(inputs);
        coordinators = List.copyOf(coordinators);
        coins = List.copyOf(coins);
        rounds = List.copyOf(rounds);
    }

    /** A draft without a loop or presets. */
    public ScheduleDraft(
            String protocol,
            Map<String, Integer> parameters,
            List<String> inputs,
            List<Integer> coordinators,
            List<Coin> coins,
            List<Round> rounds,
            @Nullable Start start) {
        this(protocol, parameters, inputs, coordinators, coins, rounds, start, null, OnwardPresets.NONE);
    }

    static void requireWithinLimits(int n, int rounds) {
        if (n > PROCESSES || rounds > ROUNDS || (long) n * n * rounds > MESSAGES) {
            throw new InputException("a run of " + n + " processes and " + rounds + " rounds is too large for the"
                    + " workbench, which takes " + PROCESSES + " processes, " + ROUNDS + " rounds and " + MESSAGES
                    + " messages (n * n * rounds); earshot replay takes larger ones");
        }
    }

    int n() {
        return inputs.size();
    }

    /** The number of rounds done when the run begins. */
    public int offset() {
        return start == null ? 0 : start.round();
    }

    /** What the first rounds execute, without a loop or presets. */
    public ScheduleDraft first(int count) {
        return withRounds(rounds.subList(0, Math.min(count, rounds.size()))).withOnward(OnwardPresets.NONE);
    }

    /** The run in which each stopped process is cut off instead, since an edited run did not occur. */
    ScheduleDraft unobserved() {
        return withRounds(rounds.stream()
                .map(round -> round.stopped() == null
                        ? round
                        : round.within(n(), (p, q) -> p.equals(q) || !round.hasStopped(p)))
                .toList());
    }

    /** The draft with a preset that cuts off each process from the round in which it stops for good. */
    ScheduleDraft withStopsAsCuts() {
        OnwardPresets presets = onward;
        for (int p = 0; p < n(); p++) {
            int from = rounds.size();
            while (from > 0 && rounds.get(from - 1).hasStopped(p)) {
                from--;
            }
            if (from < rounds.size()) {
                presets = presets.and(new OnwardPresets.Preset(OnwardPresets.Kind.CUT, from, p, ""));
            }
        }
        return withOnward(presets);
    }

    ScheduleDraft withRounds(List<Round> others) {
        return new ScheduleDraft(protocol, parameters, inputs, coordinators, coins, others, start, null, onward);
    }

    ScheduleDraft withSetup(Map<String, Integer> values, List<String> others) {
        return new ScheduleDraft(protocol, values, others, coordinators, coins, rounds, start, null, onward);
    }

    ScheduleDraft withChoices(List<Integer> leaders, List<Coin> tosses) {
        return new ScheduleDraft(protocol, parameters, inputs, leaders, tosses, rounds, start, null, onward);
    }

    ScheduleDraft withLoop(int found) {
        return new ScheduleDraft(protocol, parameters, inputs, coordinators, coins, rounds, start, found, onward);
    }

    ScheduleDraft withStart(@Nullable Start other) {
        return new ScheduleDraft(protocol, parameters, inputs, coordinators, coins, rounds, other, null, onward);
    }

    ScheduleDraft withOnward(OnwardPresets presets) {
        return new ScheduleDraft(protocol, parameters, inputs, coordinators, coins, rounds, start, null, presets);
    }
}
