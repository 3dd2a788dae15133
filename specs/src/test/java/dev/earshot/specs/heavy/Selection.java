package dev.earshot.specs.heavy;

import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;

/**
 * The parts that fit into a budget of recorded seconds: first those that concern the changes, then those of the rotation.
 *
 * <p>The concerns take one part each, again and again, so that a package with many tests does not crowd out the others.
 * The turn says with which of its parts a concern begins, and with which slice the rotation does.
 */
final class Selection {
    /** So many turns without a change run every part. */
    static final int SLICES = 40;

    /** What a method may take. A new test must not make a run much longer than its budget. */
    private static final long UNMEASURED_SECONDS = 120;

    private final Slices times;
    private final long budget;
    private final Map<HeavyPart, String> reasons = new LinkedHashMap<>();
    private final long concerned;
    private final int chosenForChanges;
    private long seconds;

    Selection(List<HeavyPart> all, List<Concern> concerns, Slices times, long budget, int turn) {
        this.times = times;
        this.budget = budget;
        this.concerned =
                concerns.stream().flatMap(it -> it.parts().stream()).distinct().count();
        takeInTurns(concerns, turn);
        this.chosenForChanges = reasons.size();
        List<List<HeavyPart>> slices = times.divide(all, SLICES);
        for (int i = 0; i < SLICES; i++) {
            int slice = (turn + i) % SLICES;
            slices.get(slice).forEach(part -> take(part, "rotation, slice " + slice + "/" + SLICES));
        }
    }

    private void takeInTurns(List<Concern> concerns, int turn) {
        Map<String, Queue<HeavyPart>> waiting = new LinkedHashMap<>();
        for (Concern concern : concerns) {
            List<HeavyPart> parts = new ArrayList<>(concern.parts());
            Collections.rotate(parts, -turn);
            waiting.put(concern.reason(), new ArrayDeque<>(parts));
        }
        while (!waiting.isEmpty()) {
            waiting.forEach(this::takeNext);
            waiting.values().removeIf(Queue::isEmpty);
        }
    }

    private void takeNext(String reason, Queue<HeavyPart> parts) {
        boolean isTaken = false;
        while (!isTaken && !parts.isEmpty()) {
            isTaken = take(parts.remove(), reason);
        }
    }

    private boolean take(HeavyPart part, String reason) {
        if (reasons.containsKey(part) || seconds + seconds(part) > budget) {
            return false;
        }
        reasons.put(part, reason);
        seconds += seconds(part);
        return true;
    }

    private long seconds(HeavyPart part) {
        return times.seconds(part).orElse(UNMEASURED_SECONDS);
    }

    /** The longest first, so that the workers end at about the same time. */
    List<HeavyPart> parts() {
        return reasons.keySet().stream()
                .sorted(Comparator.comparingLong(part -> -seconds(part)))
                .toList();
    }

    /** Prints the parts in the order in which they were chosen, each with its reason. */
    void print(PrintStream out) {
        reasons.forEach((part, reason) -> out.printf("CHOSEN  %4d s  %s: %s%n", seconds(part), part.name(), reason));
        out.println(chosenForChanges + " of the " + concerned + " parts that concern the changes, and "
                + (reasons.size() - chosenForChanges) + " by rotation: " + seconds + " of " + budget
                + " recorded seconds");
    }
}
