package dev.earshot.verifier.explore.state;

import dev.earshot.specs.Pid;
import dev.earshot.specs.ProtocolException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Which coordinators a state keeps where code asks for several. A <em>choice</em> is a number whose digits to the base
 * n are the coordinators that a phase keeps. Each is chosen when the first phase that keeps it begins, and stays until
 * the last one ends. If code asks for one that is not kept, the search starts again with a larger table.
 *
 * @param spans by the number of a coordinator, the phases in which it was asked for
 */
public record CoordinatorTable(int n, Keeping keeping, SortedMap<Integer, Asked> spans) {
    /** A phase has no more choices than this. */
    public static final int MOST_CHOICES = 4096;

    /** For how long a coordinator is kept. */
    public enum Keeping {
        /** In all phases: what is asked for does not depend on the phase. */
        FOR_EVER,
        /** In the phase of its number and the one before: no others are asked for. */
        TWO_PHASES,
        /** From the first phase that asks for it to the last; states must keep the number of the round. */
        WHILE_ASKED
    }

    /** The first and the last phase. */
    public record Asked(int first, int last) {}

    public static CoordinatorTable empty(int n, Keeping keeping) {
        return new CoordinatorTable(n, keeping, new TreeMap<>());
    }

    /**
     * The table that has this coordinator in this phase, too.
     *
     * @throws ProtocolException if a phase then has too many choices
     */
    public CoordinatorTable and(int number, int phase) {
        SortedMap<Integer, Asked> more = new TreeMap<>(spans);
        Asked span = more.merge(
                number,
                new Asked(phase, phase),
                (old, it) -> new Asked(Math.min(old.first, phase), Math.max(old.last, phase)));
        if (more.equals(spans)) {
            throw new AssertionError("asked twice for coordinator number " + number + " in phase " + phase);
        }
        CoordinatorTable larger = new CoordinatorTable(n, keeping, more);
        for (int each = span.first; each <= span.last; each++) {
            if (larger.choices(each) > MOST_CHOICES) {
                throw BeyondLimits.error("the coordinators with the numbers " + larger.numbers(each)
                        + " matter at one time, and among " + n + " there are more than " + MOST_CHOICES
                        + " choices of them; explore fewer rounds, or let the coordinators take turns with --turns");
            }
        }
        return larger;
    }

    private List<Integer> numbers(int phase) {
        if (keeping == Keeping.TWO_PHASES) {
            return List.of(phase, phase + 1);
        }
        List<Integer> numbers = new ArrayList<>();
        spans.forEach((number, span) -> {
            if (keeping == Keeping.FOR_EVER || span.first <= phase && phase <= span.last) {
                numbers.add(number);
            }
        });
        return numbers;
    }

    /** How many choices the phase has. */
    public int choices(int phase) {
        return (int) Math.pow(n, numbers(phase).size());
    }

    /** The index of the coordinator with this number; -1 if the phase does not keep it, or the choice is -1. */
    int who(int number, int phase, int choice) {
        int place = numbers(phase).indexOf(number);
        return place < 0 || choice < 0 ? -1 : choice / (int) Math.pow(n, place) % n;
    }

    /** The coordinators of a choice, by their numbers. */
    public SortedMap<Integer, Pid> chosen(int phase, int choice) {
        SortedMap<Integer, Pid> chosen = new TreeMap<>();
        numbers(phase).forEach(number -> chosen.put(number, Pid.of(who(number, phase, choice))));
        return chosen;
    }

    /** The choices of the next phase that can follow this one. */
    public int[] following(int phase, int choice) {
        return agreeing(phase + 1, number -> who(number, phase, choice));
    }

    /** @param fixed from the number of a coordinator to its index, or -1 if it is free */
    private int[] agreeing(int phase, IntUnaryOperator fixed) {
        int[] choices = {0};
        List<Integer> numbers = numbers(phase);
        for (int place = numbers.size() - 1; place >= 0; place--) {
            int who = fixed.applyAsInt(numbers.get(place));
            choices = IntStream.of(choices)
                    .flatMap(high -> who < 0 ? IntStream.range(n * high, n * high + n) : IntStream.of(n * high + who))
                    .toArray();
        }
        return choices;
    }

    /** Writes a choice into the coordinators of a schedule; those that nobody asks for take turns. */
    public void write(int phase, int choice, List<Pid> coordinators) {
        chosen(phase, choice).forEach((number, who) -> {
            while (coordinators.size() <= number) {
                coordinators.add(Pid.of(coordinators.size() % n));
            }
            coordinators.set(number, who);
        });
    }

    /** The coordinators of a schedule that ends with this phase, with each choice that can follow. */
    public Stream<List<Pid>> continued(int phase, List<Pid> coordinators) {
        List<Integer> kept = numbers(phase);
        return IntStream.of(agreeing(
                        phase + 1,
                        number ->
                                kept.contains(number) ? coordinators.get(number).index() : -1))
                .mapToObj(choice -> {
                    List<Pid> more = new ArrayList<>(coordinators);
                    write(phase + 1, choice, more);
                    return more;
                });
    }
}
