package dev.earshot.verifier.explore.search;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.explore.hearing.HeardOfAssignments;
import dev.earshot.verifier.explore.state.Product;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Looks for a run that fails in given good rounds, after the prefixes that are known. It shows nothing if it finds none.
 * The successors of a state under a condition are kept, so a further question about the same conditions costs little.
 *
 * @param <P> the process
 */
@NullMarked
final class GoodRoundFilter<P extends RoundProcess<?, ?>> {
    /** What a state of the good rounds shows. */
    enum Judgement {
        /** The run fails here. */
        MISSED,
        /** No run fails from here. */
        SETTLED,
        OPEN
    }

    /** Judges the state with a number, after so many good rounds. */
    interface Judge {
        Judgement of(int state, int done);
    }

    /** The condition on one good round. */
    static final class GoodRound {
        private final IntFunction<List<Product>> hearing;
        private final Map<Integer, int[]> successors = new HashMap<>();

        /** @param hearing by the number of a state, the assignments that keep the condition and the assumptions */
        GoodRound(IntFunction<List<Product>> hearing) {
            this.hearing = hearing;
        }
    }

    /** A run that fails: the numbers of its states from the start of the good rounds. */
    record Miss(List<Integer> states, List<GoodRound> rounds) {
        int start() {
            return states.get(0);
        }

        /** The number of good rounds that are over when it fails. */
        int done() {
            return states.size() - 1;
        }
    }

    private final Prefixes<P> prefixes;

    GoodRoundFilter(Prefixes<P> prefixes) {
        this.prefixes = prefixes;
    }

    /** An executed run against the termination of the prefixes as it is stated, after the shortest prefixes first. */
    Optional<Trace> againstStated() {
        GoodPhases<P> phases = prefixes.phases;
        List<GoodRound> rounds = IntStream.range(0, phases.links().size())
                .mapToObj(link -> new HeardOfAssignments<>(prefixes.plan, prefixes.conditions(link)))
                .map(allowed -> new GoodRound(state -> allowed.of(prefixes.state(state))))
                .toList();
        Judge judge = (state, done) ->
                done == 0 || prefixes.holds(done - 1, prefixes.state(state)) ? Judgement.OPEN : Judgement.MISSED;
        return against(prefixes.starts(), rounds, judge, Long.MAX_VALUE).flatMap(miss -> {
            String claim = phases.nameOf(phases.links().get(miss.done() - 1));
            return Optional.of(Trace.execute(prefixes.plan.setup().protocol(), schedule(miss), claim))
                    .filter(run -> run.violation()
                            .filter(it -> it.claim().equals(claim))
                            .isPresent());
        });
    }

    /**
     * The first run that fails, from these starts in their order.
     *
     * @param steps the new successors that it may list, within the budget of the prefixes
     */
    Optional<Miss> against(int[] starts, List<GoodRound> rounds, Judge judge, long steps) {
        Walk walk = new Walk(rounds, judge, steps);
        for (int start : starts) {
            if (walk.failsFrom(start)) {
                return Optional.of(new Miss(List.copyOf(walk.path), rounds));
            }
        }
        return Optional.empty();
    }

    /** The whole run, from an initial state. */
    Schedule schedule(Miss miss) {
        List<RoundGraph.Step> good = new ArrayList<>();
        for (int round = 0; round < miss.done(); round++) {
            int from = miss.states().get(round);
            good.add(new RoundGraph.Step(
                    prefixes.state(from),
                    miss.rounds().get(round).hearing.apply(from),
                    prefixes.state(miss.states().get(round + 1))));
        }
        return prefixes.runFrom(miss.start(), good);
    }

    /** One depth-first search. */
    private final class Walk {
        private final List<GoodRound> rounds;
        private final Judge judge;
        private final long budget;
        private final int statesAtFirst = prefixes.size();
        private final long stepsAtFirst = prefixes.steps();
        private final List<Integer> path = new ArrayList<>();

        /** The states that were met, by the number of good rounds before them. */
        private final List<BitSet> visited;

        Walk(List<GoodRound> rounds, Judge judge, long budget) {
            this.rounds = rounds;
            this.judge = judge;
            this.budget = budget;
            this.visited =
                    Stream.generate(BitSet::new).limit(rounds.size() + 1L).toList();
        }

        /** Whether a run fails from the state that follows the path. If so, the path is that run. */
        boolean failsFrom(int state) {
            int done = path.size();
            if (visited.get(done).get(state)) {
                return false;
            }
            visited.get(done).set(state);
            Judgement judgement = judge.of(state, done);
            path.add(state);
            if (judgement == Judgement.MISSED) {
                return true;
            }
            if (judgement == Judgement.OPEN && done < rounds.size()) {
                for (int next : successors(rounds.get(done), state)) {
                    if (failsFrom(next)) {
                        return true;
                    }
                }
            }
            path.remove(done);
            return false;
        }

        /** None if they are not known, and the budget is spent. */
        private int[] successors(GoodRound round, int state) {
            int[] known = round.successors.get(state);
            if (known != null) {
                return known;
            }
            long steps = prefixes.steps() - stepsAtFirst;
            if (steps > budget || prefixes.isSpent(prefixes.size() - statesAtFirst, steps)) {
                return new int[0];
            }
            int[] found = prefixes.successors(state, round.hearing.apply(state));
            round.successors.put(state, found);
            return found;
        }
    }
}
