package dev.earshot.verifier.family;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/**
 * Decides by brute force whether a shape can decide two values within three phases. It has its own model of the rounds and
 * does not use Earshot. Processes have no names: a state is a sorted list, and any message may win a tie.
 */
record ExhaustiveOracle(VariantShape shape, int n, int pick, int decide) {
    private static final int PHASES = 3;
    private static final int NONE = -1;

    /** @param vote the value picked in this phase, if any */
    private record Local(int x, int ts, int vote) {}

    /** @param decided has a bit for each value that was decided */
    private record State(List<Local> processes, int decided) {}

    private static final Comparator<Local> ORDER =
            Comparator.comparingInt(Local::x).thenComparingInt(Local::ts).thenComparingInt(Local::vote);

    boolean isUnsafe() {
        Set<State> states = new HashSet<>();
        for (int ones = 0; ones <= n; ones++) {
            List<Local> processes = new ArrayList<>();
            for (int p = 0; p < n; p++) {
                processes.add(new Local(p < n - ones ? 0 : 1, 0, NONE));
            }
            states.add(new State(processes, 0));
        }
        for (int phase = 1; phase <= PHASES; phase++) {
            Set<State> next = new HashSet<>();
            for (State state : states) {
                next.addAll(successors(state, phase));
            }
            states = next;
        }
        return states.stream().anyMatch(state -> state.decided() == 0b11);
    }

    private Set<State> successors(State state, int phase) {
        List<Local> before = state.processes();
        Set<List<Local>> adopted = new HashSet<>();
        switch (shape) {
            case ONE_THIRD_RULE, ADOPT_THEN_DECIDE, SAME_OR_MOST, LATEST_MOST ->
                adopted.addAll(adopting(before, picked(before), phase));
            // the coordinator picks one value
            case SHORT_LAST_VOTING, LAST_VOTING, FAST_THEN_CLASSIC -> {
                adopted.add(before);
                picked(before).forEach(value -> adopted.addAll(adopting(before, Set.of(value), phase)));
            }
            case NEW_ALGORITHM -> {
                for (List<Local> voters : picking(before)) {
                    adopted.addAll(adopting(before, heldBy(voters, Local::vote, n / 2 + 1), phase));
                }
            }
        }
        Set<State> successors = new HashSet<>();
        for (List<Local> after : adopted) {
            List<Local> voters = shape == VariantShape.ONE_THIRD_RULE ? before : those(after, it -> it.ts() == phase);
            int decided = state.decided();
            boolean hasFastRound = shape == VariantShape.FAST_THEN_CLASSIC;
            Set<Integer> values = heldBy(voters, Local::x, hasFastRound ? n - pick + 1 : decide);
            if (hasFastRound && phase == 1) {
                values.addAll(heldBy(before, Local::x, decide));
            }
            for (int value : values) {
                decided |= 1 << value;
            }
            successors.add(new State(after, decided));
        }
        return successors;
    }

    /** The values that a process can pick from some quorum. */
    private Set<Integer> picked(List<Local> senders) {
        Set<Integer> values = new HashSet<>();
        for (int heard = 0; heard < 1 << n; heard++) {
            List<Local> mailbox = new ArrayList<>();
            for (int q = 0; q < n; q++) {
                if ((heard >> q & 1) == 1) {
                    mailbox.add(senders.get(q));
                }
            }
            if (shape == VariantShape.SAME_OR_MOST && mailbox.size() > n - decide) {
                values.addAll(heldBy(mailbox, Local::x, mailbox.size()));
            }
            if (mailbox.size() >= pick) {
                values.addAll(pickedFrom(mailbox));
            }
        }
        return values;
    }

    private List<Integer> pickedFrom(List<Local> mailbox) {
        int latest = mailbox.stream().mapToInt(Local::ts).max().orElseThrow();
        List<Local> recent = those(mailbox, it -> it.ts() == latest);
        return switch (shape) {
            case ONE_THIRD_RULE, ADOPT_THEN_DECIDE, SAME_OR_MOST -> List.of(mostFrequent(mailbox));
            case LATEST_MOST, FAST_THEN_CLASSIC -> List.of(mostFrequent(recent));
            case SHORT_LAST_VOTING, LAST_VOTING, NEW_ALGORITHM ->
                recent.stream().map(Local::x).toList();
        };
    }

    private static int mostFrequent(List<Local> messages) {
        return 2 * those(messages, it -> it.x() == 1).size() > messages.size() ? 1 : 0;
    }

    private Set<List<Local>> picking(List<Local> processes) {
        return each(processes, picked(processes), (it, value) -> new Local(it.x(), it.ts(), value));
    }

    private static Set<List<Local>> adopting(List<Local> processes, Set<Integer> values, int phase) {
        return each(processes, values, (it, value) -> new Local(value, phase, NONE));
    }

    /** All outcomes if each process either stays as it is, or takes one of the values. */
    private static Set<List<Local>> each(
            List<Local> processes, Set<Integer> values, BiFunction<Local, Integer, Local> taking) {
        Set<List<Local>> outcomes = Set.of(List.of());
        for (Local process : processes) {
            List<Local> options = new ArrayList<>(List.of(process));
            values.forEach(value -> options.add(taking.apply(process, value)));
            Set<List<Local>> longer = new HashSet<>();
            for (List<Local> outcome : outcomes) {
                for (Local option : options) {
                    List<Local> more = new ArrayList<>(outcome);
                    more.add(option);
                    more.sort(ORDER);
                    longer.add(more);
                }
            }
            outcomes = longer;
        }
        return outcomes;
    }

    private static Set<Integer> heldBy(List<Local> processes, ToIntFunction<Local> field, int quorum) {
        Set<Integer> values = new HashSet<>(Set.of(0, 1));
        values.removeIf(value ->
                those(processes, it -> field.applyAsInt(it) == value).size() < quorum);
        return values;
    }

    private static List<Local> those(List<Local> processes, Predicate<Local> test) {
        return processes.stream().filter(test).toList();
    }
}
