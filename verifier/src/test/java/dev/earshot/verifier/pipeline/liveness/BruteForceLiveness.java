package dev.earshot.verifier.pipeline.liveness;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.pipeline.liveness.Polls.Poll;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;

/** The reference: runs the real code of a poll for all live sets, and all heard-of sets at which a round can close. */
@NullMarked
final class BruteForceLiveness {
    private static final int ROUNDS = 2;

    private BruteForceLiveness() {}

    /** The largest number of crashes with which the live processes decide within n + 2 phases, whoever crashes. */
    static int tolerated(Protocol<? extends Poll> poll, int n) {
        return subsets(n).stream()
                        .filter(live -> !decides(poll, n, live, good(n, live, ROUNDS * (n + 2))))
                        .mapToInt(live -> n - live.size())
                        .min()
                        .orElse(n)
                - 1;
    }

    /** The smallest group in which a first phase that would decide does not, since this round closes on its enough. */
    static OptionalInt smallestMiss(Protocol<? extends Poll> poll, int round, int largest) {
        return IntStream.rangeClosed(1, largest)
                .filter(n -> subsets(n).stream().anyMatch(live -> misses(poll, round, n, live)))
                .findFirst();
    }

    private static boolean misses(Protocol<? extends Poll> poll, int round, int n, PidSet live) {
        if (!decides(poll, n, live, good(n, live, ROUNDS))) {
            return false;
        }
        Lockstep<? extends Poll> run = after(poll, n, good(n, live, round));
        run.send();
        List<HeardOfSets> closings = List.of(HeardOfSets.same(n, live));
        for (Pid p : live) {
            List<PidSet> own = subsets(n).stream()
                    .filter(heard -> heard.contains(p) && heard.and(live).equals(heard))
                    .filter(heard -> heard.equals(live) || hasEnough(run, p, heard))
                    .toList();
            closings = closings.stream()
                    .flatMap(sets -> own.stream().map(heard -> sets.with(p, heard)))
                    .toList();
        }
        return closings.stream().anyMatch(closing -> {
            List<HeardOfSets> phase = new ArrayList<>(good(n, live, ROUNDS));
            phase.set(round, closing);
            return !decides(poll, n, live, phase);
        });
    }

    private static boolean hasEnough(Lockstep<? extends Poll> run, Pid p, PidSet heard) {
        Mailbox.Incoming<Object> in = new Mailbox.Incoming<>(run.n());
        for (Pid q : heard) {
            run.sent(q, p).ifPresent(message -> in.put(q.index(), message));
        }
        return run.now().at(p).hasEnough(run.round(), in.mailbox());
    }

    private static boolean decides(Protocol<? extends Poll> poll, int n, PidSet live, List<HeardOfSets> rounds) {
        Lockstep<? extends Poll> run = after(poll, n, rounds);
        return IntStream.range(0, n)
                .mapToObj(Pid::of)
                .allMatch(p -> !live.contains(p) || run.output(p).isPresent());
    }

    private static Lockstep<? extends Poll> after(Protocol<? extends Poll> poll, int n, List<HeardOfSets> rounds) {
        Lockstep<? extends Poll> run = Lockstep.start(poll, Collections.nCopies(n, true));
        rounds.forEach(run::step);
        return run;
    }

    private static List<HeardOfSets> good(int n, PidSet live, int rounds) {
        return Collections.nCopies(rounds, HeardOfSets.same(n, live));
    }

    private static List<PidSet> subsets(int n) {
        return LongStream.range(1, 1L << n).mapToObj(PidSet::ofBits).toList();
    }
}
