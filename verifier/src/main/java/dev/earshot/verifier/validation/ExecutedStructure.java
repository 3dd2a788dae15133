package dev.earshot.verifier.validation;

import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProcessHost.Coordinators;
import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Sort;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.StateVariable;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What was executed as a structure in which formulas can be evaluated. Values of an ordered type become elements in
 * their order; what stands behind null is false, 0 or the first of its kind.
 */
public final class ExecutedStructure implements JavaValues.Filling {
    /** How far from the phase at hand the coordinators are told. */
    private static final int AROUND = 8;

    private final Executed executed;
    private final boolean marksGaps;
    private final Map<Sort.Values, TreeSet<Object>> met;
    private final Map<Sort.Values, List<Object>> elements = new LinkedHashMap<>();

    /**
     * A place in a run.
     *
     * @param phase the number of the phase
     * @param alive the processes heard of by all in every earlier round
     * @param hearing who hears of whom in the round at hand
     * @param states by moment, process and field
     */
    public record Executed(
            Map<String, Integer> parameters,
            int phase,
            Coordinators coordinators,
            PidSet alive,
            HeardOfSets hearing,
            Map<Tense, List<List<Object>>> states) {}

    private ExecutedStructure(Executed executed, Map<Sort.Values, TreeSet<Object>> met, boolean marksGaps) {
        this.met = met;
        this.marksGaps = marksGaps;
        this.executed = executed;
    }

    /** The structure. */
    public static Structure of(RoundSystem system, Executed executed) {
        return of(system, new ExecutedStructure(executed, new LinkedHashMap<>(), false));
    }

    private static Structure of(RoundSystem system, ExecutedStructure encoding) {
        // once to meet all values, and once more when their order is known
        encoding.write(system, Structure.of(encoding.n()));
        encoding.met.forEach((sort, values) -> encoding.elements.put(sort, List.copyOf(values)));
        Structure.Builder builder = Structure.of(encoding.n()).integers(0, encoding.n());
        encoding.sizes(system, builder);
        encoding.environment(system, builder);
        encoding.write(system, builder);
        return builder.build();
    }

    /** Structures for the places of one run, which number values alike and say nothing of what stands behind null. */
    public static List<Structure> ofRun(RoundSystem system, List<Executed> run) {
        Map<Sort.Values, TreeSet<Object>> met = new LinkedHashMap<>();
        run.forEach(place -> of(system, new ExecutedStructure(place, met, false)));
        return run.stream()
                .map(place -> common(
                        of(system, new ExecutedStructure(place, met, false)),
                        of(system, new ExecutedStructure(place, met, true))))
                .toList();
    }

    private static Structure common(Structure one, Structure other) {
        Structure.Builder both = one.withoutFunctions();
        one.functions()
                .forEach(function -> one.table(function)
                        .forEach((at, value) -> other.valueOf(function, at)
                                .filter(value::equals)
                                .ifPresent(same -> both.set(function, at, same))));
        return both.build();
    }

    private void sizes(RoundSystem system, Structure.Builder builder) {
        system.variables().stream()
                .map(StateVariable::functions)
                .flatMap(Collection::stream)
                .flatMap(function -> Stream.concat(Stream.of(function.result()), function.parameters().stream()))
                .forEach(sort -> {
                    if (sort instanceof Sort.Values values) {
                        builder.values(
                                values,
                                Math.max(
                                        1,
                                        elements.getOrDefault(values, List.of()).size()));
                    }
                });
    }

    private void environment(RoundSystem system, Structure.Builder builder) {
        system.parameters()
                .forEach(it ->
                        builder.set(it, new Value.Int(executed.parameters().get(Vocabulary.fieldOf(it)))));
        builder.set(Vocabulary.PHASE, new Value.Int(executed.phase()));
        for (int k = Math.max(0, executed.phase() - AROUND); k <= executed.phase() + AROUND; k++) {
            Value process = new Value.Process(executed.coordinators().of(k).index());
            builder.set(Vocabulary.COORDINATOR, List.of(new Value.Int(k)), process);
        }
        PidSet kernel = executed.hearing().safeKernel();
        for (int p = 0; p < n(); p++) {
            Value process = new Value.Process(p);
            boolean lives = executed.alive().contains(p);
            builder.set(Function.NUMBER, List.of(process), new Value.Int(p));
            builder.set(Vocabulary.ALIVE, List.of(process), new Value.Truth(lives));
            builder.set(Vocabulary.ALIVE_AFTER, List.of(process), new Value.Truth(lives && kernel.contains(p)));
            for (int q = 0; q < n(); q++) {
                boolean heard = executed.hearing().heard(Pid.of(p), Pid.of(q));
                boolean safely = executed.hearing().safelyHeard(Pid.of(p)).contains(q);
                builder.set(Vocabulary.HEARD, List.of(process, new Value.Process(q)), new Value.Truth(heard));
                builder.set(Vocabulary.SAFELY_HEARD, List.of(process, new Value.Process(q)), new Value.Truth(safely));
            }
        }
    }

    private void write(RoundSystem system, Structure.Builder builder) {
        executed.states().forEach((moment, state) -> {
            for (int p = 0; p < state.size(); p++) {
                for (int i = 0; i < state.get(p).size(); i++) {
                    JavaValues.write(
                            system.variables().get(i).layout(), state.get(p).get(i), p, moment, this, builder);
                }
            }
        });
    }

    @Override
    public int n() {
        return executed.states().get(Tense.NOW).size();
    }

    @Override
    public Value value(Object object, Sort sort) {
        if (!(sort instanceof Sort.Values values)) {
            return JavaValues.value(object, sort);
        }
        met.computeIfAbsent(values, it -> new TreeSet<>()).add(object);
        return new Value.Element(
                values, Math.max(0, new ArrayList<>(elements.getOrDefault(values, List.of())).indexOf(object)));
    }

    @Override
    public Value random(Sort sort, Class<?> type) {
        return marksGaps ? new Value.Int(-1) : Value.defaultOf(sort);
    }

    @Override
    public boolean coin() {
        return marksGaps;
    }
}
