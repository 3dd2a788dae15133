package dev.earshot.verifier.explore.hearing;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coins;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.RecordedCoins.Toss;
import dev.earshot.specs.lockstep.Schedule;
import dev.earshot.verifier.explore.state.SearchSpace;
import dev.earshot.verifier.explore.step.LocalMoves;
import dev.earshot.verifier.explore.step.LocalStep;
import dev.earshot.verifier.explore.symmetry.Symmetry;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Builds executable schedules from moves between states whose processes were renamed on the way.
 *
 * @param <P> the process
 */
public final class Schedules<P extends RoundProcess<?, ?>> {
    /**
     * One round.
     *
     * @param heard by process, whom it hears of
     * @param altered by process, whose messages it receives altered
     * @param moved the local states it leads to, {@link LocalStep#FAILED} where an update throws; null if a send does
     * @param names at index p the name that p has in the next state
     */
    public record Move(int[] heard, int[] altered, int[] moved, int[] names) {}

    private final SearchSpace<P> plan;
    private final LocalStep<P> step;
    private final Expander<P> expander;
    private final int n;

    public Schedules(SearchSpace<P> plan, LocalStep<P> step, Expander<P> expander) {
        this.plan = plan;
        this.step = step;
        this.expander = expander;
        this.n = plan.setup().n();
    }

    public static int[] identity(int n) {
        int[] names = new int[n];
        Arrays.setAll(names, p -> p);
        return names;
    }

    /**
     * The run that starts in the first state.
     *
     * @param states the initial state, and the state before each further move
     * @param names at index p the name that p has in the first state
     */
    public Schedule of(List<int[]> states, List<Move> moves, int[] names) {
        Optional<Schedule> origin = plan.setup().origin();
        List<Pid> staying = origin.map(Schedule::coordinators).orElse(List.of());
        int first = plan.setup().firstRound();
        List<Pid> coordinators = new ArrayList<>(staying);
        List<Toss> coins = new ArrayList<>();
        List<Object> inputs = origin.map(Schedule::inputs).orElseGet(() -> inputs(states.get(0), coins));
        List<HeardOfSets> rounds = new ArrayList<>();
        int[] places = names;
        plan.kept().several().ifPresent(table -> {
            for (int r = 0; r < states.size(); r++) {
                table.write(plan.rounds().phase(first + r), plan.layout().coordinatorOf(states.get(r)), coordinators);
            }
            // where the search chose another one, the run may not show what was found
            for (int number = 0; number < staying.size(); number++) {
                coordinators.set(number, staying.get(number));
            }
        });
        if (plan.kept().hasOneCoordinator()) {
            // also in a run without rounds
            note(Pid.of(inverse(places)[plan.layout().coordinatorOf(states.get(0))]), 0, coordinators);
        }
        for (int r = 0; r < moves.size(); r++) {
            Move move = moves.get(r);
            int[] state = states.get(r);
            int coordinator = plan.layout().coordinatorOf(state);
            if (coordinator >= 0 && plan.kept().several().isEmpty()) {
                note(Pid.of(inverse(places)[coordinator]), plan.rounds().phase(first + r), coordinators);
            }
            List<PidSet> sets = new ArrayList<>();
            List<HeardOfSets.Altered> altered = new ArrayList<>();
            int[] originals = inverse(places);
            int common = Coins.common(first + r);
            Expander<P> side = move.moved() == null
                    ? expander
                    : expander.sideOf(
                            state,
                            move.heard(),
                            move.altered(),
                            move.moved(),
                            outcome -> coins.add(new Toss(common, Pid.of(0), outcome)));
            for (int p = 0; p < n; p++) {
                Pid receiver = Pid.of(p);
                sets.add(PidSet.ofBits(Symmetry.renameSet(move.heard()[places[p]], originals)));
                if (move.moved() != null) {
                    LocalMoves.Cause cause = side.cause(
                            state, move.heard(), move.altered()[places[p]], places[p], move.moved()[places[p]]);
                    for (boolean outcome : cause.tosses()) {
                        coins.add(new Toss(first + r, receiver, outcome));
                    }
                    cause.altered()
                            .forEach((sender, message) -> altered.add(
                                    new HeardOfSets.Altered(receiver, Pid.of(originals[sender.index()]), message)));
                }
            }
            rounds.add(HeardOfSets.of(sets).altering(altered));
            int[] moved = new int[n];
            for (int p = 0; p < n; p++) {
                moved[p] = move.names()[places[p]];
            }
            places = moved;
        }
        return new Schedule(
                plan.setup().protocol().type().getName(),
                plan.setup().protocol().parameters(),
                inputs,
                coordinators,
                coins,
                rounds,
                origin.flatMap(Schedule::start));
    }

    /** Notes the coordinator of the phase, or of all, unless it is known. */
    private void note(Pid coordinator, int phase, List<Pid> coordinators) {
        while (coordinators.size() <= plan.kept().onlyCoordinator().orElse(phase)) {
            coordinators.add(coordinator);
        }
    }

    private static int[] inverse(int[] names) {
        int[] inverse = new int[names.length];
        for (int p = 0; p < names.length; p++) {
            inverse[names[p]] = p;
        }
        return inverse;
    }

    /** The inputs that give the initial state. The tosses that it takes besides are added to the coins. */
    private List<Object> inputs(int[] initial, List<Toss> coins) {
        List<Object> inputs = new ArrayList<>();
        for (int p = 0; p < n; p++) {
            int wanted = initial[plan.layout().locals() + p];
            for (Object input : plan.setup().domain()) {
                List<Boolean> tosses = step.initial(p, input, plan.layout().coordinatorOf(initial))
                        .get(wanted);
                if (tosses != null) {
                    inputs.add(input);
                    for (boolean outcome : tosses) {
                        coins.add(new Toss(Coins.INIT, Pid.of(p), outcome));
                    }
                    break;
                }
            }
        }
        return inputs;
    }
}
