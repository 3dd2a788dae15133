package dev.earshot.verifier.pipeline.derivation.search;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.explore.search.GroupStates;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What the counters of an algorithm were seen to do in good rounds, as Java. Inference rarely samples so many good rounds in
 * a row, so it would not find that a confidence is at least 2 after the third. The facts are proved like any claim.
 *
 * @param invariants statements that bound the counters
 * @param afterRound the arguments of {@code then}, by the number of a good round that ends a phase, counted from 1
 */
public record CounterFacts(List<String> invariants, Map<Integer, String> afterRound) {
    /** No facts. */
    public static final CounterFacts NONE = new CounterFacts(List.of(), Map.of());

    /**
     * The facts that hold in all samples; empty unless the good rounds narrow the range of a counter.
     *
     * @param groups for each group, its states before the good rounds and after each of them
     */
    static Optional<CounterFacts> of(Protocol<?> protocol, List<List<GroupStates>> groups) {
        List<Field> fields = protocol.fields().fields();
        int decision = fields.stream().map(Field::getDeclaringClass).toList().indexOf(DecidingProcess.class);
        List<String> invariants = new ArrayList<>();
        Map<Integer, List<String>> counted = new TreeMap<>();
        Map<Integer, List<String>> agreed = new TreeMap<>();
        int perPhase = protocol.roundOrder().perPhase();
        for (int f = 0; f < fields.size(); f++) {
            Samples samples = new Samples(groups, f, fields.get(f).getName());
            boolean isCounter = fields.get(f).getType() == int.class && samples.isExact();
            for (int round = perPhase; round < groups.get(0).size() - 1 && f != decision; round += perPhase) {
                Map<Integer, List<String>> facts = isCounter ? counted : agreed;
                for (String fact : isCounter ? samples.narrowed(round, decision) : samples.agreed(round)) {
                    facts.computeIfAbsent(round, any -> new ArrayList<>()).add(fact);
                }
            }
            if (isCounter) {
                invariants.add(samples.invariant());
            }
        }
        Map<Integer, String> afterRound = new TreeMap<>();
        for (int round = perPhase; round < groups.get(0).size() - 1; round += perPhase) {
            List<String> parts = new ArrayList<>(agreed.getOrDefault(round, List.of()));
            Optional.ofNullable(counted.get(round))
                    .map(bounds -> "g.forAll(p -> " + (decision < 0 ? "" : "p.decided() || ")
                            + String.join(" && ", bounds) + ")")
                    .ifPresent(parts::add);
            if (!parts.isEmpty()) {
                afterRound.put(
                        round, "\"good phase " + round / perPhase + " counts\", g -> " + String.join(" && ", parts));
            }
        }
        return counted.isEmpty() ? Optional.empty() : Optional.of(new CounterFacts(invariants, afterRound));
    }

    /** The values of the field with an index and a name. */
    private record Samples(List<List<GroupStates>> groups, int field, String name) {
        /** Whether the states hold its values, and not only their order. */
        boolean isExact() {
            return groups.stream().noneMatch(group -> group.get(0).timestamps().contains(field));
        }

        private Stream<List<Object[]>> states(int round) {
            return groups.stream().flatMap(group -> group.get(round).states().stream());
        }

        private IntSummaryStatistics range(Stream<Object[]> processes) {
            return processes.mapToInt(process -> (Integer) process[field]).summaryStatistics();
        }

        private List<IntSummaryStatistics> byGroup() {
            return groups.stream()
                    .map(group -> range(group.stream()
                            .flatMap(level -> level.states().stream())
                            .flatMap(List::stream)))
                    .toList();
        }

        private int least() {
            return byGroup().stream()
                    .mapToInt(IntSummaryStatistics::getMin)
                    .min()
                    .orElseThrow();
        }

        /** Empty if the groups differ in it, as where the counter grows for ever or with n. */
        private Optional<Integer> greatest() {
            List<Integer> all = byGroup().stream()
                    .map(IntSummaryStatistics::getMax)
                    .distinct()
                    .toList();
            return all.size() == 1 ? Optional.of(all.get(0)) : Optional.empty();
        }

        String invariant() {
            return "spec.invariant(\"" + name + " stays in its range\", g -> g.forAll(p -> p." + name + " >= " + least()
                    + greatest().map(most -> " && p." + name + " <= " + most).orElse("") + "));";
        }

        /** The bounds on the undecided processes after a round that say more than the invariant. */
        List<String> narrowed(int round, int decision) {
            IntSummaryStatistics range = range(states(round)
                    .flatMap(List::stream)
                    .filter(it -> decision < 0 || Optional.empty().equals(it[decision])));
            List<String> bounds = new ArrayList<>();
            if (range.getCount() > 0 && range.getMin() > least()) {
                bounds.add("p." + name + " >= " + range.getMin());
            }
            if (range.getCount() > 0
                    && greatest().filter(most -> range.getMax() < most).isPresent()) {
                bounds.add("p." + name + " <= " + range.getMax());
            }
            return bounds;
        }

        /** That all processes hold the same object after a round, if they need not before the good rounds. */
        List<String> agreed(int round) {
            return isExact() && agree(round) && !agree(0)
                    ? List.of("g.forAll(p -> g.forAll(q -> java.util.Objects.equals(p." + name + ", q." + name + ")))")
                    : List.of();
        }

        private boolean agree(int round) {
            return states(round)
                    .allMatch(state -> state.stream().allMatch(it -> Objects.equals(it[field], state.get(0)[field])));
        }
    }
}
