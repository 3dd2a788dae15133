package dev.earshot.verifier.explore.search;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Content;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.StepException;
import dev.earshot.verifier.explore.independence.CodeFacts;
import dev.earshot.verifier.explore.independence.Phases;
import dev.earshot.verifier.explore.independence.TimestampAbstraction;
import dev.earshot.verifier.explore.question.Deadline;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.state.Kept;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.state.StateLayout;
import dev.earshot.verifier.explore.symmetry.PhaseClocks;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Judges the loop of a stored lasso by the code as it is now.
 *
 * <p>Equal states at both ends of the loop do not suffice, since code such as {@code phase() >= 50} acts differently in a
 * later lap. So the loop is executed until two laps end in states that the code cannot tell apart, by the analysis of phase
 * numbers that the searches use. All later laps then repeat one that was executed.
 *
 * @param <P> the process
 */
@NullMarked
public final class LassoCheck<P extends RoundProcess<?, ?>> {
    /** The analysis tells apart at most 64 early phases, 64 recent ones, and a period of 64. */
    private static final int MOST_LAPS = 256;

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
    private final int start;

    private LassoCheck(Protocol<P> protocol, GoodPhases<P> termination, Schedule schedule, int start) {
        this.setup = Setup.of(protocol, ExplorationOptions.of(schedule.n()).withClaims(termination.name()));
        this.termination = termination;
        this.goal = termination.links().get(termination.links().size() - 1).claim();
        this.schedule = schedule;
        this.start = start;
    }

    /**
     * Whether the last rounds can repeat forever, within the assumptions, without reaching the goal of some termination.
     *
     * @param start the index of the first round that repeats
     */
    public static <P extends RoundProcess<?, ?>> Result of(Protocol<P> protocol, Schedule schedule, int start) {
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

    private static <P extends RoundProcess<?, ?>> Optional<String> doubt(
            Protocol<P> protocol, GoodPhases<P> termination, Schedule schedule, int start) {
        try {
            return schedule.brokenAssumption(protocol, protocol.spec().assumptions())
                    .or(() -> new LassoCheck<>(protocol, termination, schedule, start).doubt());
        } catch (StepException | ProtocolException | IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } catch (PhaseClocks.NotAClock e) {
            return Optional.of("a field holds a number that is not that of a phase");
        }
    }

    private Optional<String> doubt() {
        CodeFacts code = Searches.facts(setup);
        if (code.doubt().isPresent()) {
            return Optional.of(SearchSpace.DOUBTED + code.doubt().get());
        }
        Refiner refiner = new Refiner(setup, code, true, new Deadline(setup.options()));
        refiner.tolerateCounters();
        refiner.watch(setup.protocol(), goal);
        Kept kept = refiner.firstOfRuns(Kept.nothing(false));
        Phases phases = kept.roundNumber() ? refiner.phases() : Phases.unused(Phases.Numbering.CONSTANT);
        if (phases.kind() == Phases.Kind.ANYTHING) {
            return Optional.of("later laps may differ, since they have other round numbers: " + phases.obstacle());
        }
        return doubtOfLaps(new Searches<>(setup, code, true).plan(kept), phases);
    }

    private Optional<String> doubtOfLaps(SearchSpace<P> plan, Phases phases) {
        RepeatedLoop<P> loop = new RepeatedLoop<>(setup.protocol(), schedule, start);
        List<?> first = withoutTimestamps(loop, phases.clocks());
        Set<List<Integer>> ends = new HashSet<>();
        for (int lap = 1; lap <= MOST_LAPS; lap++) {
            for (int i = start; i < schedule.rounds().size(); i++) {
                loop.step();
                Optional<String> end = brokenAssumption(loop).or(() -> reachedGoal(loop));
                if (end.isPresent()) {
                    return end;
                }
            }
            if (!withoutTimestamps(loop, phases.clocks()).equals(first)) {
                return Optional.of("after round " + loop.run().round() + " the state is not the one in which it began");
            }
            // the coordinators and coins of the first lap need not be those of the later ones
            if (lap > 1 && !ends.add(normalForm(loop, plan, phases))) {
                return Optional.empty();
            }
        }
        return Optional.of("no state comes back within " + MOST_LAPS + " laps");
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

    private static List<?> withoutTimestamps(RepeatedLoop<?> loop, TimestampAbstraction clocks) {
        return Stream.of(loop.run().values())
                .map(fields -> {
                    clocks.fields().keySet().forEach(timestamp -> fields[timestamp] = 0);
                    return Content.keys(fields);
                })
                .toList();
    }

    /** The state as a search holds it. Who is alive is settled after the first lap. */
    private List<Integer> normalForm(RepeatedLoop<P> loop, SearchSpace<P> plan, Phases phases) {
        int[] state = new int[plan.layout().width()];
        Object[][] values = loop.run().values();
        for (int p = 0; p < values.length; p++) {
            state[plan.layout().locals() + p] = plan.locals().id(values[p]);
        }
        if (phases.kind() == Phases.Kind.CLOCKS) {
            state[StateLayout.ROUND] = loop.run().round();
            new PhaseClocks<>(plan, phases.clocks()).normalise(state);
        }
        return Arrays.stream(state).boxed().toList();
    }
}
