package dev.earshot.verifier.explore.search;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StateKey;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.explore.independence.CodeFacts;
import dev.earshot.verifier.explore.independence.GrowingNumbers;
import dev.earshot.verifier.explore.independence.Phases;
import dev.earshot.verifier.explore.question.BareTermination;
import dev.earshot.verifier.explore.question.Deadline;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.state.Kept;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.StateLayout;
import dev.earshot.verifier.explore.symmetry.PhaseClocks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Judges the loop of a stored lasso by the code as it is now.
 *
 * <p>Equal states at both ends of the loop do not suffice, since code such as {@code phase() >= 50} acts differently in a
 * later lap. So the loop is executed until two laps end in states that the code cannot tell apart, by the analysis of phase
 * numbers that the searches use. All later laps then repeat one that was executed, also if
 * {@link GrowingNumbers} grow in them.
 *
 * @param <P> the process
 */
@NullMarked
public final class LassoCheck<P extends RoundProcess<?, ?>> {
    /** The analysis tells apart at most 64 early phases, 64 recent ones, and a period of 64. */
    private static final int MOST_LAPS = 256;

    /** How often a loop must fit into a run to be taken for its loop. */
    private static final int LEAST_LAPS = 8;

    /**
     * What is known of a loop.
     *
     * @param missed the terminations whose goal is false in every lap, forever
     * @param doubt why there is no such termination; empty if there is one
     */
    public record Result(List<String> missed, Optional<String> doubt) {
        private static Result doubted(String why) {
            return new Result(List.of(), Optional.of(why));
        }

        /** Whether the loop can repeat forever without reaching a goal. */
        public boolean holds() {
            return doubt.isEmpty();
        }

        /** The missed goals, as in {@code the goal of "all decide"}. */
        public String goals() {
            return "the goal of \"" + String.join("\" or \"", missed) + '"';
        }
    }

    private final Setup<P> setup;
    private final GoodPhases<P> termination;
    private final StateClaim<P> goal;
    private final Schedule schedule;
    private final CodeFacts code;
    private final Kept kept;
    private final Phases phases;
    private final GrowingNumbers growing;

    private LassoCheck(Protocol<P> protocol, GoodPhases<P> termination, Schedule schedule) {
        this.setup = Setup.of(protocol, ExplorationOptions.of(schedule.n()).withClaims(termination.name()));
        this.termination = termination;
        this.goal = termination.links().get(termination.links().size() - 1).claim();
        this.schedule = schedule;
        this.code = Searches.facts(setup);
        Refiner refiner = new Refiner(setup, code, true, new Deadline(setup.options()));
        refiner.tolerateCounters();
        refiner.watch(protocol, goal);
        this.kept = refiner.firstOfRuns(Kept.nothing(false));
        this.phases = kept.roundNumber() ? refiner.phases() : Phases.unused(Phases.Numbering.CONSTANT);
        this.growing = GrowingNumbers.of(protocol, schedule.n(), setup.names(), phases.clocks());
    }

    /**
     * Whether the last rounds can repeat forever, within the assumptions, without reaching the goal of some termination.
     * Where agreement is claimed and no termination is, the goal is that all decide.
     *
     * @param start the index of the first round that repeats
     */
    public static <P extends RoundProcess<?, ?>> Result of(Protocol<P> protocol, Schedule schedule, int start) {
        if (protocol.spec().terminations().isEmpty()
                && !protocol.spec().agreements().isEmpty()) {
            return of(BareTermination.ofDeciding(protocol).protocol(), schedule, start);
        }
        RoundOrder order = protocol.roundOrder();
        if (schedule.start().isPresent()) {
            return Result.doubted("the run does not begin in an initial state");
        }
        if (order.place(start) != order.place(schedule.rounds().size())) {
            return Result.doubted("it does not consist of whole phases");
        }
        List<String> missed = new ArrayList<>();
        List<String> doubts = new ArrayList<>();
        for (GoodPhases<P> termination : protocol.spec().terminations()) {
            doubt(protocol, termination, schedule, start)
                    .ifPresentOrElse(doubts::add, () -> missed.add(termination.name()));
        }
        return missed.isEmpty()
                ? Result.doubted(doubts.isEmpty() ? "no termination is claimed" : doubts.get(0))
                : new Result(List.copyOf(missed), Optional.empty());
    }

    /**
     * The shortest lasso of which a long run consists, if its loop can repeat forever without reaching the goal.
     *
     * @param first the index of a round that starts a phase; the loop does not begin before it
     */
    static <P extends RoundProcess<?, ?>> Optional<Trace> within(
            Protocol<P> protocol, GoodPhases<P> termination, Schedule run, int first) {
        try {
            return new LassoCheck<>(protocol, termination, run).shortest(first);
        } catch (StepException | ProtocolException | IllegalArgumentException | PhaseClocks.NotAClock e) {
            return Optional.empty();
        }
    }

    private Optional<Trace> shortest(int first) {
        int perPhase = setup.roundsPerPhase();
        List<List<?>> seen = phasesFrom(first);
        for (int length = 1; length <= seen.size() / LEAST_LAPS; length++) {
            int stem = seen.size() - length;
            while (stem > 0 && seen.get(stem - 1).equals(seen.get(stem - 1 + length))) {
                stem--;
            }
            if (stem <= seen.size() / 2) {
                int start = first + stem * perPhase;
                Schedule lasso = schedule.first(start + length * perPhase);
                // only laps of the run count, since the caller has judged the goal of the live processes in those
                return doubt(lasso, start, (seen.size() - stem) / length).isPresent()
                        ? Optional.empty()
                        : Optional.of(Trace.execute(setup.protocol(), lasso, "").withLoop(start));
            }
        }
        return Optional.empty();
    }

    /** What must come back of each whole phase: its first state, its coordinator and its heard-of sets. */
    private List<List<?>> phasesFrom(int first) {
        int perPhase = setup.roundsPerPhase();
        List<List<?>> seen = new ArrayList<>();
        Lockstep<P> run = schedule.first(first).execute(setup.protocol());
        while (run.round() + perPhase <= schedule.rounds().size()) {
            List<HeardOfSets> rounds = schedule.rounds().subList(run.round(), run.round() + perPhase);
            Optional<Pid> coordinator = Optional.of(
                            schedule.coordination().of(setup.order().phase(run.round())))
                    .filter(any -> !schedule.coordinators().isEmpty());
            seen.add(List.of(withoutNumbers(run), coordinator, rounds));
            rounds.forEach(run::step);
        }
        return seen;
    }

    private static <P extends RoundProcess<?, ?>> Optional<String> doubt(
            Protocol<P> protocol, GoodPhases<P> termination, Schedule schedule, int start) {
        try {
            return schedule.brokenAssumption(protocol, protocol.spec().assumptions())
                    .or(() -> new LassoCheck<>(protocol, termination, schedule).doubt(schedule, start, MOST_LAPS));
        } catch (StepException | ProtocolException | IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } catch (PhaseClocks.NotAClock e) {
            return Optional.of("a field holds a number that is not that of a phase");
        }
    }

    private Optional<String> doubt(Schedule lasso, int start, int laps) {
        if (code.doubt().isPresent()) {
            return Optional.of(SearchSpace.DOUBTED + code.doubt().get());
        }
        if (phases.kind() == Phases.Kind.ANYTHING) {
            return Optional.of("later laps may differ, since they have other round numbers: " + phases.obstacle());
        }
        return doubtOfLaps(lasso, start, laps, new Searches<>(setup, code, true).plan(kept));
    }

    private Optional<String> doubtOfLaps(Schedule lasso, int start, int laps, SearchSpace<P> plan) {
        RepeatedLoop<P> loop = new RepeatedLoop<>(setup.protocol(), lasso, start);
        List<?> first = withoutNumbers(loop.run());
        Map<List<Integer>, GrowingNumbers.Snapshot> ends = new HashMap<>();
        Map<List<Integer>, Integer> returns = new HashMap<>();
        for (int lap = 1; lap <= laps; lap++) {
            for (int i = start; i < lasso.rounds().size(); i++) {
                loop.step();
                Optional<String> end = brokenAssumption(loop).or(() -> reachedGoal(loop));
                if (end.isPresent()) {
                    return end;
                }
            }
            if (!withoutNumbers(loop.run()).equals(first)) {
                return Optional.of("after round " + loop.run().round() + " the state is not the one in which it began");
            }
            // the coordinators and coins of the first lap need not be those of the later ones
            if (lap > 1) {
                GrowingNumbers.Snapshot now = growing.of(loop.run());
                List<Integer> end = normalForm(loop, plan);
                GrowingNumbers.Snapshot before = ends.put(end, now);
                // the turn is no part of the state, but after n returns it has come back too
                if (before != null
                        && growing.goOnAlike(before, now)
                        && returns.merge(end, 1, Integer::sum) >= (loop.takesTurns() ? lasso.n() : 1)) {
                    return Optional.empty();
                }
            }
        }
        return Optional.of("no state comes back within " + laps + " laps");
    }

    private Optional<String> brokenAssumption(RepeatedLoop<P> loop) {
        return setup.assumptions().stream()
                .filter(assumption -> !loop.run().keeps(assumption))
                .findFirst()
                .map(broken -> "round " + loop.run().round() + " breaks the assumption \"" + broken.name() + '"');
    }

    private Optional<String> reachedGoal(RepeatedLoop<P> loop) {
        return ExecutedLasso.isAtGoal(goal, loop.run())
                ? Optional.of("it reaches the goal of \"" + termination.name() + "\" in round "
                        + loop.run().round())
                : Optional.empty();
    }

    /** The fields of all processes, but for timestamps and growing numbers. */
    private List<?> withoutNumbers(Lockstep<P> run) {
        return Stream.of(run.values())
                .map(growing::leftOut)
                .map(fields -> {
                    phases.clocks().fields().keySet().forEach(timestamp -> fields[timestamp] = 0);
                    return StateKey.of(fields);
                })
                .toList();
    }

    /** The state as a search holds it. Who is alive is settled after the first lap. */
    private List<Integer> normalForm(RepeatedLoop<P> loop, SearchSpace<P> plan) {
        int[] state = new int[plan.layout().width()];
        Object[][] values = loop.run().values();
        for (int p = 0; p < values.length; p++) {
            state[plan.layout().locals() + p] = plan.locals().id(growing.leftOut(values[p]));
        }
        if (phases.kind() == Phases.Kind.CLOCKS) {
            state[StateLayout.ROUND] = loop.run().round();
            new PhaseClocks<>(plan, phases.clocks()).normalise(state);
        }
        return Arrays.stream(state).boxed().toList();
    }
}
