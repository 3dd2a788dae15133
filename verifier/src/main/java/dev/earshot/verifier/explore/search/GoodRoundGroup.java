package dev.earshot.verifier.explore.search;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.explore.question.Deadline;
import dev.earshot.verifier.explore.question.ExplorationOptions;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.explore.state.BeyondLimits;
import dev.earshot.verifier.explore.state.Product;
import dev.earshot.verifier.explore.state.Refinement;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.symmetry.PhaseClocks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One group that is asked about many candidates for good rounds, and about a stable network. All questions share the
 * states that were found. The conditions of the termination are ignored; only its start and its goal count.
 *
 * @param <P> the process
 */
@NullMarked
public final class GoodRoundGroup<P extends RoundProcess<?, ?>> {
    /** The successors that the search of prefixes may list, and then each candidate. */
    private static final int STEPS = 40_000;

    /** In a larger group, that many do not cover the first phase, so only random runs find starts. */
    private static final int LARGEST_SEARCHED = 3;

    private final Setup<P> setup;
    private final GoodPhases<P> phases;
    private final Function<P, Pid> coordinator;
    private final boolean isGoalFinal;
    private final List<Schedule> leads = new ArrayList<>();
    private boolean isThorough;
    private @Nullable States states;
    private Optional<String> stopped = Optional.empty();

    /**
     * Searches nothing yet.
     *
     * @param termination the name of a {@link BareTermination}
     * @param coordinator called only for demands that speak of it
     * @param isGoalFinal whether to take it that the goal, once reached, is never lost
     */
    public GoodRoundGroup(
            Protocol<P> protocol,
            ExplorationOptions options,
            String termination,
            Function<P, Pid> coordinator,
            boolean isGoalFinal) {
        this.setup = Setup.of(protocol, options.withClaims(termination));
        this.phases = setup.terminations().get(0);
        this.coordinator = coordinator;
        this.isGoalFinal = isGoalFinal;
    }

    /** The algorithm, with the parameters of this group. */
    public Protocol<P> protocol() {
        return setup.protocol();
    }

    /** The size, the input values and the budget. */
    public ExplorationOptions options() {
        return setup.options();
    }

    /** Why the group cannot be searched, if a question has shown that. */
    public Optional<String> stopped() {
        return stopped;
    }

    /** A run that misses the goal after these good rounds, if one is found. It is executed when it is asked for. */
    public Optional<Supplier<Trace>> against(List<HearingDemand> rounds) {
        return ask(it -> it.against(rounds)).flatMap(run -> run);
    }

    /** Some states in which these good rounds begin, and those after each of them; empty if the search has stopped. */
    public Optional<List<GroupStates>> statesAlong(List<HearingDemand> rounds) {
        return ask(it -> it.along(rounds));
    }

    /** What becomes of the runs on a stable network, with at least so many live processes. */
    public StableRuns stable(int leastLive) {
        return ask(it -> new StableNetworkSearch<>(it.prefixes, leastLive).run())
                .orElseGet(() -> new StableRuns.Unknown(stopped.orElseThrow()));
    }

    /** Whether the prefixes that were searched lead to all reachable states. */
    public boolean hasEveryState() {
        return states != null && states.prefixes.areAll();
    }

    /** From now on, the prefixes of a small group get the whole budget of the options. False if that adds none. */
    public boolean deepen() {
        if (isThorough || setup.n() > LARGEST_SEARCHED || hasEveryState()) {
            return false;
        }
        isThorough = true;
        states = null;
        return true;
    }

    /** From now on, the good rounds may also begin where the heard-of sets of this run lead. */
    public void follow(Schedule run) {
        leads.add(run);
        states = null;
    }

    /** Empty if the search has stopped. */
    private <T> Optional<T> ask(Function<States, T> question) {
        if (states != null) {
            try {
                return Optional.of(question.apply(states));
            } catch (Refinement | BeyondLimits | Deadline.Passed | PhaseClocks.NotAClock e) {
                // the new search meets the same again, and knows what to do about it
                states = null;
            }
        }
        if (stopped.isPresent()) {
            return Optional.empty();
        }
        Function<SearchSpace<P>, Optional<T>> search = plan -> {
            if (plan.doubt().isPresent()) {
                return stop(SearchSpace.DOUBTED + plan.doubt().get());
            }
            States found = new States(plan);
            T answer = question.apply(found);
            states = found;
            return Optional.of(answer);
        };
        return new Searches<>(setup, Searches.facts(setup), true)
                .toleratingCounters()
                .walkedTowards(phases, search, this::stop);
    }

    private <T> Optional<T> stop(String why) {
        stopped = Optional.of(why);
        return Optional.empty();
    }

    /** What is known for one way to tell states apart. */
    private final class States {
        private final Prefixes<P> prefixes;
        private final GoodRoundFilter<P> filter;
        private final Map<HearingDemand, GoodRoundFilter.GoodRound> conditions = new HashMap<>();
        private final Map<Integer, Boolean> goals = new HashMap<>();
        private final Map<Integer, List<Pid>> coordinators = new HashMap<>();
        private int[] starts;

        States(SearchSpace<P> plan) {
            this.prefixes = new Prefixes<>(
                    plan, phases, setup.n() > LARGEST_SEARCHED ? 0 : isThorough ? Long.MAX_VALUE : STEPS);
            this.filter = new GoodRoundFilter<>(prefixes);
            SampledStarts sample = new SampledStarts(prefixes);
            this.starts = IntStream.concat(
                            leads.stream().flatMapToInt(run -> IntStream.of(sample.along(run, this::isSettled))),
                            IntStream.of(sample.chosen(this::isSettled)))
                    .distinct()
                    .toArray();
            prefixes.prefer(starts);
        }

        Optional<Supplier<Trace>> against(List<HearingDemand> rounds) {
            GoodRoundFilter.Judge judge = (state, done) -> {
                if (done == rounds.size() && !isGoal(state)) {
                    return GoodRoundFilter.Judgement.MISSED;
                }
                return isSettled(state) ? GoodRoundFilter.Judgement.SETTLED : GoodRoundFilter.Judgement.OPEN;
            };
            Optional<GoodRoundFilter.Miss> found = filter.against(starts, goodRounds(rounds), judge, STEPS);
            // a start that has failed once is the likeliest to fail again, also on a stable network
            found.filter(miss -> miss.start() != starts[0]).ifPresent(miss -> {
                starts = IntStream.concat(IntStream.of(miss.start()), IntStream.of(starts))
                        .distinct()
                        .toArray();
                prefixes.prefer(miss.start());
            });
            return found.map(miss -> () -> executed(filter.schedule(miss), rounds));
        }

        List<GroupStates> along(List<HearingDemand> rounds) {
            List<List<List<Object[]>>> levels = Stream.<List<List<Object[]>>>generate(ArrayList::new)
                    .limit(rounds.size() + 1L)
                    .toList();
            SearchSpace<P> plan = prefixes.plan;
            GoodRoundFilter.Judge recording = (state, done) -> {
                levels.get(done)
                        .add(IntStream.of(prefixes.state(state))
                                .skip(plan.layout().locals())
                                .limit(setup.n())
                                .mapToObj(plan.locals()::values)
                                .toList());
                return GoodRoundFilter.Judgement.OPEN;
            };
            filter.against(starts, goodRounds(rounds), recording, STEPS);
            Set<Integer> timestamps =
                    plan.clocks() == null ? Set.of() : plan.clocks().fields().keySet();
            return levels.stream()
                    .map(level -> new GroupStates(level, timestamps))
                    .toList();
        }

        private List<GoodRoundFilter.GoodRound> goodRounds(List<HearingDemand> rounds) {
            return rounds.stream()
                    .map(demand -> conditions.computeIfAbsent(demand, this::goodRound))
                    .toList();
        }

        private GoodRoundFilter.GoodRound goodRound(HearingDemand demand) {
            Map<List<Pid>, List<Product>> products = new HashMap<>();
            return new GoodRoundFilter.GoodRound(state -> {
                List<Pid> leaders = demand.speaksOfCoordinators() ? coordinatorsIn(state) : List.of();
                return prefixes.assumedAmong(
                        state, products.computeIfAbsent(leaders, any -> demand.products(setup.n(), leaders)));
            });
        }

        private List<Pid> coordinatorsIn(int state) {
            return coordinators.computeIfAbsent(state, any -> prefixes.ofEach(prefixes.state(state), coordinator));
        }

        private boolean isGoal(int state) {
            return goals.computeIfAbsent(state, any -> prefixes.isGoal(prefixes.state(state)));
        }

        private boolean isSettled(int state) {
            return isGoalFinal && isGoal(state);
        }
    }

    /**
     * Checks in the reference semantics that the run ends with such good rounds, and misses the goal.
     *
     * @throws AssertionError if it does not
     */
    private Trace executed(Schedule schedule, List<HearingDemand> rounds) {
        int first = schedule.rounds().size() - rounds.size();
        Lockstep<P> run = schedule.first(first).execute(protocol());
        boolean isGood = protocol().roundOrder().startsPhase(first)
                && schedule.brokenAssumption(protocol(), setup.assumptions()).isEmpty();
        for (HearingDemand demand : rounds) {
            HeardOfSets heard = schedule.rounds().get(run.round());
            List<Pid> leaders = demand.speaksOfCoordinators()
                    ? run.now().processes().stream().map(coordinator).toList()
                    : List.of();
            isGood &= demand.isMetBy(heard, leaders);
            run.step(heard);
        }
        Trace trace = Trace.execute(protocol(), schedule, "");
        if (!isGood || ExecutedLasso.isAtGoal(phases.links().get(0).claim(), run)) {
            throw new AssertionError("a run against " + rounds + " is none when it is executed:\n" + trace.table());
        }
        return trace;
    }
}
