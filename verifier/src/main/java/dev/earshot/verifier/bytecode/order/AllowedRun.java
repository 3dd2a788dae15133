package dev.earshot.verifier.bytecode.order;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.specs.lockstep.StepException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A short random run that meets the premises of an algorithm. Copies of the algorithm can repeat it, although their inputs
 * have other classes.
 *
 * @param seed that of the coins
 * @param values of how many values the inputs are made
 * @param inputs the place of each process's input among those
 */
@NullMarked
record AllowedRun(int seed, int values, List<Integer> inputs, List<HeardOfSets> rounds) {
    private static final int RUNS = 16;
    private static final int PHASES = 3;
    private static final int TRIES = 100;

    /** For conditions on inputs that fewer values do not meet. */
    private static final int MOST_VALUES = 16;

    /** @throws IllegalArgumentException if no inputs are found */
    static List<AllowedRun> drawn(Protocol<?> protocol) {
        int n = IntStream.concat(IntStream.rangeClosed(4, 32), IntStream.of(3, 2))
                .filter(size -> protocol.brokenConstraint(size).isEmpty())
                .findFirst()
                .orElse(4);
        // two values give ties and majorities, and n values give sets of every size
        for (List<Integer> counts : List.of(List.of(2, n), List.of(MOST_VALUES))) {
            List<AllowedRun> runs = counts.stream()
                    .flatMap(values ->
                            IntStream.range(0, RUNS).boxed().flatMap(seed -> drawn(protocol, n, values, seed).stream()))
                    .toList();
            if (!runs.isEmpty()) {
                return runs;
            }
        }
        throw new IllegalArgumentException("no inputs were found that meet its conditions");
    }

    private static Optional<AllowedRun> drawn(Protocol<?> protocol, int n, int values, int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Object> domain = protocol.inputs().domain(values, n);
        for (int i = 0; i < TRIES; i++) {
            List<Integer> places = random.ints(n, 0, domain.size()).boxed().toList();
            List<Object> inputs = places.stream().map(domain::get).toList();
            if (protocol.spec().given().isEmpty()
                    || protocol.givenBrokenBy(inputs).isEmpty()) {
                return Optional.of(new AllowedRun(seed, values, places, rounds(protocol, inputs, seed, random)));
            }
        }
        return Optional.empty();
    }

    /** They end before a round in which no drawn sets meet the assumptions, and after one that throws. */
    private static <P extends RoundProcess<?, ?>> List<HeardOfSets> rounds(
            Protocol<P> protocol, List<Object> inputs, int seed, SplittableRandom random) {
        int n = inputs.size();
        int length = PHASES * protocol.rounds().size();
        // a run loses none, one, two or three of eight messages
        int lost = seed % 4;
        if (protocol.spec().assumptions().isEmpty()) {
            return Stream.generate(() -> lossy(n, lost, random)).limit(length).toList();
        }
        List<HeardOfSets> rounds = new ArrayList<>();
        try {
            Lockstep<P> run =
                    Lockstep.start(protocol, inputs, ProcessHost.Coordinators.rotating(n), RecordedCoins.seeded(seed));
            while (rounds.size() < length) {
                Optional<HeardOfSets> next = IntStream.rangeClosed(0, TRIES)
                        .mapToObj(i -> lossy(n, i < TRIES ? lost : 0, random))
                        .filter(sets -> protocol.spec().assumptions().stream()
                                .allMatch(it -> it.allows(run.now().hearing(sets))))
                        .findFirst();
                if (next.isEmpty()) {
                    break;
                }
                rounds.add(next.get());
                run.step(next.get());
            }
        } catch (StepException ofTheAuthor) {
            // the copies meet it too, and the engine reports it
        }
        return rounds;
    }

    private static HeardOfSets lossy(int n, int eighths, SplittableRandom random) {
        return HeardOfSets.of(Stream.generate(() -> PidSet.of(IntStream.range(0, n)
                        .filter(any -> random.nextInt(8) >= eighths)
                        .mapToObj(Pid::of)
                        .toArray(Pid[]::new)))
                .limit(n)
                .toArray(PidSet[]::new));
    }

    /** The inputs, of the classes that this copy of the algorithm has. */
    List<Object> inputsOf(Protocol<?> copy) {
        List<Object> domain = copy.inputs().domain(values, inputs.size());
        return inputs.stream().map(domain::get).toList();
    }
}
