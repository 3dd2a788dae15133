package dev.earshot.cli.ui.worker;

import java.io.Serializable;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.IntUnaryOperator;

/**
 * The presets of a run that go on to its end, and so into the rounds and processes that are added later.
 *
 * @param presets in the order in which they were applied
 */
public record OnwardPresets(List<Preset> presets) implements Serializable {
    static final OnwardPresets NONE = new OnwardPresets(List.of());

    /** A cut lasts until {@code ALL} ends all presets. A split and random rounds replace each other. */
    public enum Kind {
        ALL,
        CUT,
        SPLIT,
        RANDOM;

        private boolean ends(Kind earlier) {
            return this == ALL || (shapesNetwork() && earlier.shapesNetwork());
        }

        private boolean shapesNetwork() {
            return this == SPLIT || this == RANDOM;
        }
    }

    /**
     * One preset.
     *
     * @param from the index of its first round
     * @param number the process that is cut off, the first one of a split's second side, or the seed of random rounds
     * @param predicate what random rounds satisfy; empty for the other kinds
     */
    public record Preset(Kind kind, int from, int number, String predicate) implements Serializable {
        boolean lets(int receiver, int sender) {
            return switch (kind) {
                case ALL, RANDOM -> true;
                case CUT -> (receiver == number) == (sender == number);
                case SPLIT -> (receiver < number) == (sender < number);
            };
        }

        private String text() {
            return switch (kind) {
                case ALL -> "";
                case CUT -> "p" + number + " is cut off";
                case SPLIT -> "the group is split before p" + number;
                case RANDOM -> "messages are lost at random, within " + predicate;
            };
        }
    }

    /** Copies the list. */
    public OnwardPresets {
        presets = List.copyOf(presets);
    }

    OnwardPresets and(Preset next) {
        List<Preset> all = new ArrayList<>(presets);
        all.removeIf(it -> it.equals(next) || (next.kind().ends(it.kind()) && it.from() >= next.from()));
        if (next.kind() != Kind.ALL || !all.isEmpty()) {
            all.add(next);
        }
        return new OnwardPresets(all);
    }

    /**
     * The same after rounds were removed.
     *
     * @param index gives the new index of a preset's first round
     */
    OnwardPresets moved(IntUnaryOperator index) {
        return new OnwardPresets(presets.stream()
                .map(it -> new Preset(it.kind(), index.applyAsInt(it.from()), it.number(), it.predicate()))
                .toList());
    }

    /** Those that begin within so many rounds. */
    OnwardPresets within(int rounds) {
        return new OnwardPresets(
                presets.stream().filter(it -> it.from() < rounds).toList());
    }

    /** The same in a group of n, without the cuts of processes that are gone. */
    OnwardPresets among(int n) {
        return new OnwardPresets(presets.stream()
                .filter(it -> it.kind() != Kind.CUT || it.number() < n)
                .toList());
    }

    /** Only the cuts, and what ends them. */
    OnwardPresets cuts() {
        return new OnwardPresets(
                presets.stream().filter(it -> !it.kind().shapesNetwork()).toList());
    }

    /** The round with this index, without the messages that they do not let through. */
    ScheduleDraft.Round limit(int index, ScheduleDraft.Round round, int n) {
        List<Preset> inForce = in(index);
        return round.within(n, (p, q) -> inForce.stream().allMatch(it -> it.lets(p, q)));
    }

    /** Whether they let the receiver hear of the sender in the round with this index. */
    boolean let(int round, int receiver, int sender) {
        return in(round).stream().allMatch(it -> it.lets(receiver, sender));
    }

    /** Whether one of them cuts the process off in the round with this index. */
    boolean cutsOff(int round, int process) {
        return in(round).stream().anyMatch(it -> it.kind() == Kind.CUT && it.number() == process);
    }

    /** The preset that draws the round with this index, if that is random. */
    Optional<Preset> random(int round) {
        return in(round).stream().filter(it -> it.kind() == Kind.RANDOM).findFirst();
    }

    /** A clause for each preset that changes the round with this index. */
    List<String> texts(int round) {
        return in(round).stream()
                .filter(it -> it.kind() != Kind.ALL)
                .map(Preset::text)
                .distinct()
                .toList();
    }

    private List<Preset> in(int round) {
        List<Preset> inForce = new ArrayList<>();
        for (Preset preset : presets) {
            if (preset.from() <= round) {
                inForce.removeIf(earlier -> preset.kind().ends(earlier.kind()));
                inForce.add(preset);
            }
        }
        return inForce;
    }
}
