package dev.earshot.verifier.explore;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.verifier.explore.answer.Counterexample;
import dev.earshot.verifier.explore.question.Deadline;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.search.AgainstClaim;
import dev.earshot.verifier.explore.search.GoodPhaseSearch;
import dev.earshot.verifier.explore.search.Searches;
import dev.earshot.verifier.explore.search.Shortest;
import dev.earshot.verifier.explore.state.BeyondLimits;
import dev.earshot.verifier.explore.state.Kept;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.SearchSpace;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the best run against each claim that a search found false, and executes it. If the run does not reproduce the
 * finding, this package has a bug.
 *
 * @param <P> the process
 */
final class Refutations<P extends RoundProcess<?, ?>> {
    private final Searches<P> searches;
    private final Searches.Done<P> done;
    private final Setup<P> setup;
    private final List<String> unshown = new ArrayList<>();
    private Kept kept;

    Refutations(Searches<P> searches, Searches.Done<P> done) {
        this.searches = searches;
        this.done = done;
        this.kept = done.plan().kept();
        this.setup = searches.setup();
        searches.startAgain();
    }

    /** What this search gives; empty if it takes longer, or more memory, than it may, which is noted. */
    <T> Optional<T> shown(String claim, Function<Refutations<P>, T> search) {
        return attempt(search, why -> unshown.add(unshown(claim, why)));
    }

    private <T> Optional<T> attempt(Function<Refutations<P>, T> search, Consumer<String> givenUp) {
        try {
            return Optional.of(search.apply(this));
        } catch (Refinement need) {
            // the search did not ask a claim again once it was false
            kept = searches.and(kept, need);
            return attempt(search, givenUp);
        } catch (BeyondLimits | Deadline.Passed e) {
            givenUp.accept(e.getMessage());
        } catch (OutOfMemoryError e) {
            givenUp.accept(Searches.outOfMemory());
        }
        return Optional.empty();
    }

    private static String unshown(String claim, String why) {
        return "\"" + claim + "\" was found false, but the search for a run that shows it was given up: " + why;
    }

    /** Which claims were found false and are not shown to be, and why. */
    List<String> unshown() {
        return unshown;
    }

    /**
     * A run in which the claim with this index is false after this many rounds. Empty if the search for it is given up,
     * or if the finding was tentative and no run confirms it.
     */
    Optional<Counterexample> ofClaim(int claim, int rounds) {
        String name = setup.claims().get(claim).name();
        if (!done.search().isTentative(claim)) {
            return shown(name, it -> shown(name, rounds, against(claim, rounds)));
        }
        return attempt(it -> against(claim, rounds).map(run -> shown(name, rounds, Optional.of(run))), why -> {})
                .flatMap(found -> found);
    }

    /** A run whose code throws in the last of this many rounds. */
    Counterexample ofDefinedness(int rounds) {
        return shown(Violation.DEFINEDNESS, rounds, against(-1, rounds));
    }

    /**
     * The best run of this many rounds against the claim with this index, or in which code throws if that is -1, with
     * each coordinator that may follow; none is executed. Empty if it takes longer than it may.
     */
    List<Schedule> schedules(int claim, int rounds) {
        return shown("", it -> against(claim, rounds)).flatMap(found -> found).stream()
                .flatMap(moves -> Stream.concat(Stream.of(moves), ends(moves)))
                .toList();
    }

    private Optional<Schedule> against(int claim, int rounds) {
        SearchSpace<P> plan = searches.plan(kept);
        return new Shortest<>(plan).run(rounds, r -> setup.assumptions(), new AgainstClaim<>(plan, claim));
    }

    /** A run in which good phases do not lead to the claim. */
    Counterexample ofGoodPhases(GoodPhaseSearch.Found<P> searched) {
        // the search may have run on a copy of the classes
        GoodPhases<P> phases =
                setup.terminations().get(done.plan().setup().terminations().indexOf(searched.phases()));
        GoodPhaseSearch.Found<P> found = new GoodPhaseSearch.Found<>(
                phases, searched.link(), searched.holds(), searched.met(), searched.threw());
        int most = done.search().rounds();
        for (int start = setup.order().opening(); start <= most; start += setup.roundsPerPhase()) {
            SearchSpace<P> plan = searches.plan(kept);
            GoodPhaseSearch<P> search = new GoodPhaseSearch<>(plan);
            int first = start;
            int rounds = start + found.link() + 1;
            Optional<Schedule> schedule = new Shortest<>(plan)
                    .run(
                            rounds,
                            r -> r < first ? setup.assumptions() : search.conditions(phases, r - first),
                            search.against(found, start));
            if (schedule.isPresent()) {
                return shown(found.name(), rounds, schedule);
            }
        }
        done.plan().refuseDoubtful("claim \"" + found.name() + "\" was found false, and was not in the same run again");
        throw new AssertionError(
                "\"" + found.name() + "\" was found false, but no run of up to " + most + " rounds before shows it");
    }

    private Counterexample shown(String claim, int rounds, Optional<Schedule> schedule) {
        Schedule moves = schedule.orElseThrow(() -> notFound(claim, rounds));
        return Stream.concat(Stream.of(moves), ends(moves))
                .flatMap(each -> setup.tells() ? Stream.of(each, each.observed()) : Stream.of(each))
                .map(each -> Trace.execute(setup.protocol(), each, claim))
                .filter(trace -> trace.violation()
                        .filter(violation -> violation.claim().equals(claim) && violation.round() == rounds)
                        .isPresent())
                .filter(trace -> trace.schedule()
                        .brokenAssumption(setup.protocol(), setup.assumptions())
                        .isEmpty())
                .findFirst()
                .map(trace -> new Counterexample(claim, trace))
                .orElseThrow(() -> notShown(claim, rounds, moves));
    }

    private AssertionError notFound(String claim, int rounds) {
        refuseDoubtful(claim, rounds);
        return new AssertionError("claim \"" + claim + "\" was found false after " + rounds
                + " rounds, but no run of that length shows it");
    }

    private void refuseDoubtful(String claim, int rounds) {
        done.plan()
                .refuseDoubtful("claim \"" + claim + "\" was found false after " + rounds
                        + " rounds, and was not in the same run again");
    }

    private AssertionError notShown(String claim, int rounds, Schedule moves) {
        refuseDoubtful(claim, rounds);
        return new AssertionError("claim \"" + claim + "\" was found false after " + rounds
                + " rounds, but executing the run does not show it under the assumptions:\n"
                + Trace.execute(setup.protocol(), moves, claim).table());
    }

    /** The run with each coordinator of the phase that would begin where it ends: a claim may ask for that one. */
    private Stream<Schedule> ends(Schedule moves) {
        int last = done.plan()
                .rounds()
                .phase(setup.firstRound() + Math.max(0, moves.rounds().size() - 1));
        return kept.several()
                .map(table -> table.continued(last, moves.coordinators()))
                .orElseGet(() -> IntStream.range(0, moves.n())
                        .mapToObj(p -> Stream.concat(moves.coordinators().stream(), Stream.of(Pid.of(p)))
                                .toList()))
                .map(coordinators -> new Schedule(
                        moves.protocol(),
                        moves.parameters(),
                        moves.inputs(),
                        coordinators,
                        moves.coins(),
                        moves.rounds(),
                        moves.start()));
    }
}
