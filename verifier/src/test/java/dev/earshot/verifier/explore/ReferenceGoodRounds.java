package dev.earshot.verifier.explore;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Assumption;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Moment;
import dev.earshot.specs.lockstep.Protocol;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The reference for the searches of good rounds and of stable networks: sets of states of two real processes, with every
 * heard-of assignment and no reduction. It is for algorithms whose goal is that all decide, that use the phase only for their
 * coordinator, and that toss at most one coin in a round.
 */
final class ReferenceGoodRounds<P extends RoundProcess<?, ?>> {
    private static final int N = 2;
    private static final int EVERYBODY = 3;

    /** @param place that of the next round in its phase */
    private record State(int place, int coordinator, List<List<Object>> locals, List<Boolean> decided) {}

    private record Move(HeardOfSets heard, Set<Integer> goodAs, State to) {}

    private final Protocol<P> protocol;
    private final List<GoodPhases.Link<P>> links;
    private final int perPhase;
    private final Map<State, List<Move>> moves = new HashMap<>();
    private final Set<State> starts;

    ReferenceGoodRounds(Protocol<P> protocol) {
        this.protocol = protocol;
        this.links = protocol.spec().terminations().get(0).links();
        this.perPhase = protocol.rounds().size();
        Set<State> initial = new HashSet<>();
        for (int inputs = 0; inputs < 4; inputs++) {
            Lockstep<P> run = Lockstep.start(protocol, List.of(inputs / 2, inputs % 2));
            initial.addAll(List.of(state(run, 0, 0), state(run, 0, 1)));
        }
        this.starts = closure(
                        initial, from -> moves(from).stream().map(Move::to).toList())
                .stream()
                .filter(state -> state.place() == 0)
                .collect(Collectors.toSet());
    }

    private State state(Lockstep<P> run, int place, int coordinator) {
        return new State(
                place,
                coordinator,
                Arrays.stream(run.values()).map(Arrays::asList).toList(),
                List.of(run.output(Pid.of(0)).isPresent(), run.output(Pid.of(1)).isPresent()));
    }

    private List<Move> moves(State from) {
        return moves.computeIfAbsent(from, this::executed);
    }

    private List<Move> executed(State from) {
        List<Move> all = new ArrayList<>();
        for (int choice = 0; choice < 64; choice++) {
            int coins = choice >> 4;
            HeardOfSets heard = HeardOfSets.of(List.of(PidSet.ofBits(choice & 3), PidSet.ofBits(choice >> 2 & 3)));
            Lockstep<P> run = Lockstep.resume(
                    protocol,
                    new Moment(from.place(), PidSet.all(N), from.locals(), from.locals()),
                    number -> Pid.of(from.coordinator()),
                    (p, round) -> (coins >> p.index() & 1) == 1);
            run.step(heard);
            Set<Integer> goodAs = new HashSet<>();
            for (int link = from.place(); link < links.size(); link += perPhase) {
                List<Assumption<P>> conditions = links.get(link).conditions();
                if (conditions.stream().allMatch(run::keeps)) {
                    goodAs.add(link);
                }
            }
            int place = (from.place() + 1) % perPhase;
            for (int next : place == 0 ? List.of(0, 1) : List.of(from.coordinator())) {
                all.add(new Move(heard, goodAs, state(run, place, next)));
            }
        }
        return all;
    }

    private static Set<State> closure(Set<State> from, Function<State, List<State>> successors) {
        Set<State> all = new HashSet<>(from);
        List<State> open = new ArrayList<>(from);
        while (!open.isEmpty()) {
            successors.apply(open.remove(open.size() - 1)).stream()
                    .filter(all::add)
                    .forEach(open::add);
        }
        return all;
    }

    /** The least number of times that suffices; empty if none does. */
    OptionalInt times() {
        Set<Set<State>> seen = new HashSet<>();
        Set<State> level = starts;
        for (int times = 1; seen.add(level); times++) {
            for (int link = 0; link < links.size() || link % perPhase != 0; link++) {
                level = after(level, link);
                if (link == links.size() - 1 && level.stream().allMatch(state -> haveDecided(state, EVERYBODY))) {
                    return OptionalInt.of(times);
                }
            }
        }
        return OptionalInt.empty();
    }

    private Set<State> after(Set<State> level, int link) {
        return level.stream()
                .flatMap(state -> moves(state).stream())
                .filter(move -> link >= links.size() || move.goodAs().contains(link))
                .map(Move::to)
                .collect(Collectors.toSet());
    }

    private static boolean haveDecided(State state, int live) {
        return ((live & 1) == 0 || state.decided().get(0))
                && ((live & 2) == 0 || state.decided().get(1));
    }

    /** The fewest crashes with which a stable network can be kept from the goal for sure; empty if it cannot. */
    Optional<Integer> crashesThatBlock() {
        return List.of(EVERYBODY, 1, 2).stream()
                .filter(live -> live == EVERYBODY || isTolerated(live))
                .filter(this::blocks)
                .map(live -> N - Integer.bitCount(live))
                .findFirst();
    }

    private boolean isTolerated(int live) {
        Set<Integer> met = new HashSet<>();
        moves.values().stream()
                .flatMap(List::stream)
                .filter(move -> isStable(move, live))
                .forEach(move -> met.addAll(move.goodAs()));
        return met.size() == links.size();
    }

    private static boolean isStable(Move move, int live) {
        return move.heard().equals(HeardOfSets.of(List.of(PidSet.ofBits(live), PidSet.ofBits(live))));
    }

    private boolean blocks(int live) {
        Function<State, List<State>> successors = from -> moves(from).stream()
                .filter(move -> isStable(move, live))
                .map(Move::to)
                .filter(to -> to.place() != 0 || to.coordinator() != from.coordinator())
                .toList();
        return starts.stream()
                .anyMatch(start ->
                        closure(Set.of(start), successors).stream().noneMatch(state -> haveDecided(state, live)));
    }
}
