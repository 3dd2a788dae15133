package dev.earshot.verifier.explore.state;

import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * What a search keeps in a state besides the fields of the processes, and why.
 *
 * @param why by each thing kept or not used, who asked for it
 * @param initial whether the initial states are kept, for claims that relate them to later ones
 * @param onlyCoordinator the only number under which a coordinator is asked for, if that is not the number of the phase
 * @param roundsAlike whether it is shown that nothing depends on the numbers of phases, so that code may ask for them
 * @param several the coordinators that are kept, if one at a time is not enough; a state then holds a choice of them
 */
public record Kept(
        Map<Refinement.What, String> why,
        boolean initial,
        OptionalInt onlyCoordinator,
        boolean roundsAlike,
        Optional<CoordinatorTable> several) {
    public Kept {
        why = why.isEmpty() ? new EnumMap<>(Refinement.What.class) : new EnumMap<>(why);
    }

    public static Kept nothing(boolean initial) {
        return new Kept(new EnumMap<>(Refinement.What.class), initial, OptionalInt.empty(), false, Optional.empty());
    }

    public Kept and(Refinement need) {
        Kept more = new Kept(
                why, initial, onlyCoordinator, roundsAlike && need.what() != Refinement.What.ROUND_NUMBER, several);
        if (more.why.putIfAbsent(need.what(), need.getMessage()) != null) {
            throw new AssertionError("asked twice for " + need.what() + ": " + need.getMessage());
        }
        return more;
    }

    /** The same, where numbers of phases are irrelevant. */
    public Kept withRoundsAlike() {
        return new Kept(why, initial, onlyCoordinator, true, several);
    }

    /** Whether code may ask for the round or the phase. */
    public boolean knowsRound() {
        return roundsAlike || roundNumber();
    }

    /** The same with this coordinator for all phases. */
    public Kept withOnly(Refinement.Coordinator asked) {
        Kept more = new Kept(why, initial, OptionalInt.of(asked.number()), roundsAlike, several);
        more.why.put(Refinement.What.ONE_COORDINATOR, asked.getMessage());
        return more;
    }

    /** The same with these coordinators in place of those so far. */
    public Kept with(CoordinatorTable table) {
        Kept more = new Kept(why, initial, OptionalInt.empty(), roundsAlike, Optional.of(table));
        more.why.remove(Refinement.What.ONE_COORDINATOR);
        more.why.put(Refinement.What.SEVERAL_COORDINATORS, "code asks for more than that of the phase");
        return more;
    }

    /** The same as if nobody had asked for a coordinator. */
    public Kept withoutCoordinators() {
        Kept less = new Kept(why, initial, OptionalInt.empty(), roundsAlike, Optional.empty());
        less.why.remove(Refinement.What.COORDINATOR);
        less.why.remove(Refinement.What.ONE_COORDINATOR);
        less.why.remove(Refinement.What.SEVERAL_COORDINATORS);
        return less;
    }

    /** Whether states hold the same in both, whichever states are explored as one. */
    public boolean holdsTheSame(Kept other) {
        return held().equals(other.held())
                && onlyCoordinator.equals(other.onlyCoordinator)
                && roundsAlike == other.roundsAlike
                && several.equals(other.several);
    }

    private List<Refinement.What> held() {
        return why.keySet().stream().filter(what -> !what.isAboutReduction()).toList();
    }

    public boolean hasOneCoordinator() {
        return onlyCoordinator.isPresent();
    }

    public boolean alive() {
        return why.containsKey(Refinement.What.ALIVE);
    }

    public boolean coordinator() {
        return why.containsKey(Refinement.What.COORDINATOR);
    }

    public boolean roundNumber() {
        return why.containsKey(Refinement.What.ROUND_NUMBER);
    }

    public boolean heard() {
        return why.containsKey(Refinement.What.HEARD);
    }

    boolean symmetric() {
        return !why.containsKey(Refinement.What.NO_SYMMETRY) && several.isEmpty();
    }

    boolean anyOrder() {
        return why.containsKey(Refinement.What.ANY_ORDER);
    }

    boolean senders() {
        return why.containsKey(Refinement.What.SENDERS);
    }

    boolean valuesAlike() {
        return !why.containsKey(Refinement.What.NO_VALUE_SYMMETRY);
    }
}
