package dev.earshot.verifier.explore;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Moment;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.explore.question.Goal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** Breadth-first over {@link Lockstep}, with every assignment of heard-of sets and coins, and no reduction. */
final class ReferenceContinuations<P extends RoundProcess<?, ?>> {
    private final Protocol<P> protocol;
    private final Coordinators coordinators;
    private final Map<Goal, Integer> depths = new HashMap<>();

    private ReferenceContinuations(Protocol<P> protocol, Coordinators coordinators) {
        this.protocol = protocol;
        this.coordinators = coordinators;
    }

    /** By goal, the fewest rounds after which it is met, if they are at most so many. */
    static <P extends RoundProcess<?, ?>> Map<Goal, Integer> depths(
            Protocol<P> protocol, Moment from, Coordinators coordinators, int rounds) {
        ReferenceContinuations<P> search = new ReferenceContinuations<>(protocol, coordinators);
        search.look(Lockstep.resume(protocol, from, coordinators, Coins.none()), 0);
        Set<Moment> level = Set.of(from);
        for (int depth = 1; depth <= rounds; depth++) {
            Set<Moment> next = new HashSet<>();
            for (Moment state : level) {
                for (int bits = 0; bits < 1 << (from.n() * from.n()); bits++) {
                    search.step(state, sets(from.n(), bits), List.of(), depth, next);
                }
            }
            level = next;
        }
        return search.depths;
    }

    static HeardOfSets sets(int n, int bits) {
        return HeardOfSets.of(IntStream.range(0, n)
                .mapToObj(p -> PidSet.ofBits((bits >> (n * p)) & ((1 << n) - 1)))
                .toList());
    }

    static Moment moment(Lockstep<?> run, List<List<Object>> initial) {
        return new Moment(run.round(), run.now().alive(), initial, rows(run));
    }

    static List<List<Object>> rows(Lockstep<?> run) {
        return Arrays.stream(run.values()).map(Arrays::asList).toList();
    }

    /** @param script the first tosses; the later ones are false, and each of them is then tried as true */
    private void step(Moment from, HeardOfSets heard, List<Boolean> script, int depth, Set<Moment> next) {
        List<Boolean> tossed = new ArrayList<>();
        Lockstep<P> run = Lockstep.resume(protocol, from, coordinators, (process, round) -> {
            tossed.add(tossed.size() < script.size() && script.get(tossed.size()));
            return tossed.get(tossed.size() - 1);
        });
        if (!new ClaimWatch<>(protocol).assumed(run.now().hearing(heard))) {
            return;
        }
        try {
            run.step(heard);
            look(run, depth);
            next.add(moment(run, from.initial()));
        } catch (StepException e) {
            depths.putIfAbsent(new Goal.Break(Violation.DEFINEDNESS), depth);
        }
        for (int i = script.size(); i < tossed.size(); i++) {
            List<Boolean> other = new ArrayList<>(tossed.subList(0, i));
            other.add(true);
            step(from, heard, other, depth, next);
        }
    }

    private void look(Lockstep<P> run, int depth) {
        ClaimWatch<P> watch = new ClaimWatch<>(protocol);
        for (Claim<P> claim : protocol.spec().claims()) {
            boolean reachable = claim.kind() == Claim.Kind.REACHABLE;
            Goal goal = reachable ? new Goal.Reach(claim.name()) : new Goal.Break(claim.name());
            if (!depths.containsKey(goal) && watch.check(claim, run).isEmpty() == reachable) {
                depths.put(goal, depth);
            }
        }
        if (IntStream.range(0, run.n()).allMatch(p -> run.output(Pid.of(p)).isPresent())) {
            depths.putIfAbsent(new Goal.AllDecide(), depth);
        }
    }
}
