package dev.earshot.verifier.random;

import dev.earshot.specs.Global;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.GlobalState;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * A random run in which one process stops, and is told the result that another computes later. It evaluates claims
 * literally, on the state that the told process had and the value that it got, and shares no code with the monitor.
 *
 * @param <P> the processes; each shows the result that it is given as an {@link IntConsumer}
 */
@NullMarked
final class LaggingRun<P extends RoundProcess<?, ?>> {
    private static final int N = 3;
    private static final int LONGEST = 8;

    private final Protocol<P> protocol;
    private final List<Integer> inputs;
    private final List<HeardOfSets> rounds = new ArrayList<>();
    private final Pid laggard;

    /** How many rounds it has closed. It has sent its messages of the next one. */
    private final int closed;

    /** @param waitsForAll whether all must hear all, so that the others get only one round ahead */
    LaggingRun(Protocol<P> protocol, boolean waitsForAll, SplittableRandom random) {
        this.protocol = protocol;
        this.inputs = random.ints(N, 0, 2).boxed().toList();
        this.laggard = Pid.of(random.nextInt(N));
        this.closed = random.nextInt(LONGEST);
        int length = waitsForAll ? closed + 1 : random.nextInt(closed + 1, LONGEST + 1);
        for (int round = 0; round < length; round++) {
            PidSet senders = round > closed ? PidSet.all(N).without(laggard) : PidSet.all(N);
            rounds.add(HeardOfSets.of(IntStream.range(0, N)
                    .mapToObj(p -> waitsForAll || random.nextBoolean() ? senders : PidSet.empty())
                    .toList()));
        }
    }

    private Lockstep<P> after(int count) {
        Lockstep<P> run = Lockstep.start(protocol, inputs);
        rounds.subList(0, count).forEach(run::step);
        return run;
    }

    /** The claims that are false in lock-step, where nobody stops or is told. */
    List<Claim<P>> falseInLockstep(List<Claim<P>> claims) {
        List<Global<P>> states = IntStream.rangeClosed(0, rounds.size())
                .<Global<P>>mapToObj(count -> after(count).now())
                .toList();
        return claims.stream()
                .filter(claim -> IntStream.rangeClosed(0, rounds.size())
                        .anyMatch(round -> isStatedAt(claim, round)
                                && (claim.kind() != Claim.Kind.STEP
                                        ? !holds(claim, states.get(round), states.get(round))
                                        : round < rounds.size()
                                                && !holds(claim, states.get(round), states.get(round + 1)))))
                .toList();
    }

    /**
     * The claims that turn false when the process is told. One on several processes may be false before that, merely
     * because they are in different rounds.
     */
    List<Claim<P>> brokenByTelling(List<Claim<P>> claims) {
        Lockstep<P> end = after(rounds.size());
        Optional<?> result = IntStream.range(0, N)
                .mapToObj(Pid::of)
                .filter(p -> !p.equals(laggard))
                .flatMap(p -> end.output(p).stream())
                .findFirst();
        if (result.isEmpty() || after(closed).output(laggard).isPresent()) {
            return List.of();
        }
        Global<P> before = lagging(rounds.size() - 1);
        Global<P> untold = lagging(rounds.size());
        Global<P> told = lagging(rounds.size());
        ((IntConsumer) told.at(laggard)).accept((Integer) result.get());
        return claims.stream()
                .filter(claim ->
                        isStatedAt(claim, closed) && holds(claim, before, untold) && !holds(claim, before, told))
                .toList();
    }

    /** The others after so many rounds, beside the process that has stopped. */
    private Global<P> lagging(int count) {
        List<P> processes = new ArrayList<>(after(count).now().processes());
        processes.set(laggard.index(), after(closed).now().at(laggard));
        return new GlobalState<>(processes, protocol.roundOrder().perPhase(), count, PidSet.empty());
    }

    /** Whether a step claim is about this round, or another claim about its start. */
    private boolean isStatedAt(Claim<P> claim, int round) {
        int named = claim.kind() == Claim.Kind.STEP ? round : round - 1;
        int last = protocol.rounds().size() - 1;
        boolean startsPhases = claim.kind() != Claim.Kind.STEP
                && round == protocol.roundOrder().opening();
        return claim.after().isEmpty()
                || (named >= 0
                        && claim.after()
                                .contains(protocol.rounds()
                                        .get(protocol.roundOrder().place(named))))
                || (startsPhases && claim.after().contains(protocol.rounds().get(last)));
    }

    private boolean holds(Claim<P> claim, Global<P> before, Global<P> now) {
        return claim instanceof Claim.OfPair<P> step
                ? step.claim().holds(before, now)
                : ((Claim.OfState<P>) claim).claim().holds(now);
    }

    @Override
    public String toString() {
        return "with the inputs " + inputs + " and the heard-of sets " + rounds + ", " + laggard + " is told after "
                + closed + " rounds";
    }
}
