package dev.earshot.verifier.pipeline.derivation.search;

import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.RecordedCoins;
import dev.earshot.verifier.explore.state.MaskSet;
import dev.earshot.verifier.infer.clauses.JavaClaimPrinter;
import dev.earshot.verifier.infer.clauses.StateAccessPaths;
import dev.earshot.verifier.logic.formula.structure.EvaluationMeter;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.quorums.QuorumGuard;
import dev.earshot.verifier.logic.quorums.QuorumSystem;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * That a set is a quorum of a system that the guards test, such as a row of a grid. Its tables only guide the search: what is
 * proved is its Java.
 *
 * @param words as in "a quorum"
 * @param template Java in which {@code g} is the state, {@code p} a process, and {@link #SET} stands for the set
 * @param tables its quorums, in each group that can be searched
 */
@NullMarked
record QuorumThreshold(String words, String template, Map<GroupSize, MaskSet> tables) implements Threshold {
    private static final String SET = "#";

    /**
     * One for each system of the guards that reads positions, grows with the set, and can be written as Java.
     *
     * @param instances the algorithm in each small group that its constraints allow
     */
    static List<QuorumThreshold> ofGuards(RoundSystem system, Map<GroupSize, ? extends Protocol<?>> instances) {
        Map<GroupSize, Protocol<?>> searched = new LinkedHashMap<>(instances);
        searched.keySet().removeIf(size -> size.n() > FilterGroups.LARGEST);
        Map<Map<GroupSize, MaskSet>, QuorumGuard> guards = new LinkedHashMap<>();
        for (QuorumGuard guard : QuorumGuard.in(system)) {
            Map<GroupSize, MaskSet> tables = new LinkedHashMap<>();
            if (guard.system().readsPositions()) {
                searched.keySet().forEach(size -> tables.put(size, quorums(guard.system(), system, size)));
            }
            if (!tables.isEmpty() && tables.entrySet().stream().allMatch(it -> grows(it.getValue(), it.getKey()))) {
                guards.putIfAbsent(tables, guard);
            }
        }
        List<QuorumThreshold> thresholds = new ArrayList<>();
        guards.forEach((tables, guard) -> {
            Protocol<?> any = searched.values().iterator().next();
            call(any.type(), tables, searched)
                    .or(() -> JavaClaimPrinter.ofQuorum(guard.system(), SET, new StateAccessPaths(any, system)))
                    .ifPresent(java -> thresholds.add(
                            new QuorumThreshold(words(guard, List.copyOf(guards.values())), java, tables)));
        });
        return thresholds;
    }

    private static String words(QuorumGuard guard, List<QuorumGuard> all) {
        List<QuorumGuard> ofRound =
                all.stream().filter(it -> it.round().equals(guard.round())).toList();
        return (ofRound.size() == 1 ? "a quorum" : "quorum " + (ofRound.indexOf(guard) + 1))
                + (all.size() == 1 ? "" : " of " + guard.round());
    }

    private static MaskSet quorums(QuorumSystem quorums, RoundSystem system, GroupSize size) {
        Structure.Builder group =
                Structure.of(size.n()).metered(new EvaluationMeter()).integers(-1, size.n() + 1L);
        system.parameters()
                .forEach(it -> group.set(
                        it,
                        new Value.Int(Objects.requireNonNull(size.parameters().get(Vocabulary.fieldOf(it))))));
        Structure empty = group.build();
        return MaskSet.of(size.n(), set -> quorums.accepts(set, empty));
    }

    /** Whether the whole group is a quorum, the empty set is none, and a quorum stays one with a further member. */
    private static boolean grows(MaskSet quorums, GroupSize size) {
        return quorums.contains((1 << size.n()) - 1)
                && !quorums.contains(0)
                && IntStream.range(0, 1 << size.n())
                        .filter(quorums::contains)
                        .allMatch(set -> IntStream.range(0, size.n()).allMatch(q -> quorums.contains(set | (1 << q))));
    }

    /** The call of the author's own method for these quorums, if there is one that claims can call. */
    private static Optional<String> call(
            Class<?> type, Map<GroupSize, MaskSet> tables, Map<GroupSize, Protocol<?>> instances) {
        return Stream.<Class<?>>iterate(type, it -> it != RoundProcess.class, Class::getSuperclass)
                .flatMap(it -> Stream.of(it.getDeclaredMethods()))
                .filter(it -> it.getReturnType() == boolean.class
                        && List.of(it.getParameterTypes()).equals(List.of(PidSet.class))
                        && !it.isSynthetic()
                        && !Modifier.isPrivate(it.getModifiers())
                        && (Modifier.isPublic(it.getModifiers())
                                || it.getDeclaringClass().getPackageName().equals(type.getPackageName())))
                .sorted(Comparator.comparing(Method::getName))
                .filter(method -> instances.entrySet().stream()
                        .allMatch(it -> accepted(
                                        method, it.getValue(), it.getKey().n())
                                .equals(Optional.ofNullable(tables.get(it.getKey())))))
                .findFirst()
                .map(method -> "p." + method.getName() + "(" + SET + ")");
    }

    /** The sets that the method accepts after {@code init}; empty if it throws. */
    private static Optional<MaskSet> accepted(Method method, Protocol<?> protocol, int n) {
        try {
            Object process = Lockstep.start(
                            protocol, protocol.someInputs(n), Coordinators.rotating(n), RecordedCoins.seeded(0))
                    .now()
                    .processes()
                    .get(0);
            method.setAccessible(true);
            return Optional.of(MaskSet.of(n, set -> accepts(method, process, set)));
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    private static boolean accepts(Method method, Object process, int set) {
        try {
            return (Boolean) method.invoke(process, PidSet.ofBits(set));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** That the set is a quorum, as Java. */
    String java(String set) {
        return template.replace(SET, set);
    }

    @Override
    public int least(GroupSize size) {
        return tables.containsKey(size) ? sizes(size, true).min().orElseThrow() : 1;
    }

    @Override
    public int sufficient(GroupSize size) {
        return tables.containsKey(size) ? sizes(size, false).max().orElseThrow() + 1 : size.n();
    }

    private IntStream sizes(GroupSize size, boolean ofQuorums) {
        MaskSet quorums = sets(size);
        return IntStream.range(0, 1 << size.n())
                .filter(set -> quorums.contains(set) == ofQuorums)
                .map(Integer::bitCount);
    }

    @Override
    public MaskSet sets(GroupSize size) {
        return Objects.requireNonNull(tables.get(size));
    }

    @Override
    public String toString() {
        return template;
    }
}
