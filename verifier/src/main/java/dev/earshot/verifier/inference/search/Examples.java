package dev.earshot.verifier.inference.search;

import dev.earshot.specs.Global;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.verifier.formula.Apply;
import dev.earshot.verifier.formula.Term;
import dev.earshot.verifier.formula.structure.Evaluator;
import dev.earshot.verifier.formula.structure.Structure;
import dev.earshot.verifier.formula.structure.Value;
import dev.earshot.verifier.transition.Tense;
import dev.earshot.verifier.transition.TransitionSystem;
import dev.earshot.verifier.transition.Vocabulary;
import dev.earshot.verifier.validation.ExecutedStructure;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** States of executed runs: every invariant holds of them. */
final class Examples {
    /** Runs in each group, for a whole search. */
    static final int MANY = 150;
    /** The same for a short one. */
    static final int FEW = 40;

    private static final int VALUES = 3;
    /** Groups of more processes are sampled only where the constraints exclude the smaller ones. */
    private static final int LARGEST = 5;

    private final TransitionSystem system;
    private final Budget budget;
    /** By the place of the round that starts there. */
    private final List<List<Structure>> states = new ArrayList<>();

    private final Set<Candidate> tested = new HashSet<>();
    private final Set<Term> coordinators = new LinkedHashSet<>();
    private boolean isRefuted;

    /** @param groups the smallest that the constraints allow */
    <P extends RoundProcess<?, ?>> Examples(
            Protocol<P> protocol,
            IntFunction<List<Protocol<P>>> among,
            TransitionSystem system,
            List<Integer> groups,
            int runs,
            Budget budget) {
        this.system = system;
        this.budget = budget;
        new Landmarks(protocol, system)
                .coordinators.forEach(each -> coordinators.add(((Apply) each.term()).argument(0)));
        system.rounds().forEach(round -> states.add(new ArrayList<>()));
        Set<Integer> sizes = new TreeSet<>(groups);
        sizes.add(LARGEST);
        for (int n : sizes) {
            List<Protocol<P>> instances = among.apply(n);
            instances.forEach(instance -> sample(instance, n, 1 + runs / instances.size()));
        }
        states.forEach(each -> Collections.shuffle(each, new Random(0)));
    }

    private <P extends RoundProcess<?, ?>> void sample(Protocol<P> protocol, int n, int runs) {
        Set<String> seen = new HashSet<>();
        try {
            isRefuted |= Sampler.of(protocol, n)
                    .values(VALUES)
                    .runs(runs)
                    .sample(done -> true, run -> {
                        if (seen.add(run.round() + Arrays.deepToString(run.values()))) {
                            states.get(run.round() % states.size()).add(structure(run));
                        }
                    })
                    .failure()
                    .isPresent();
        } catch (ProtocolException | IllegalArgumentException | ArithmeticException e) {
            // where runs cannot be made up, the solver's counterexamples do the same work more slowly
        }
    }

    /** Whether one of the runs breaks a claim, which no invariant can mend. */
    boolean isRefuted() {
        return isRefuted;
    }

    int size() {
        return states.stream().mapToInt(List::size).sum();
    }

    /** Whether the candidate may hold at the start of the round; it loses the rounds at which an example breaks it. */
    boolean allow(Candidate candidate, int round) {
        if (!tested.contains(candidate)) {
            if (!allow(candidate.term(), round)) {
                candidate.rounds.clear(round);
                return false;
            }
            tested.add(candidate);
            IntStream.of(candidate.rounds.stream().toArray())
                    .filter(other -> other != round && !allow(candidate.term(), other))
                    .forEach(candidate.rounds::clear);
        }
        return candidate.rounds.get(round);
    }

    /** A state that breaks one formula breaks many like it, so it moves to the front. */
    private boolean allow(Term formula, int round) {
        List<Structure> all = states.get(round);
        for (int i = 0; i < all.size(); i++) {
            budget.spend(Budget.EVALUATION);
            if (!Evaluator.holds(formula, all.get(i))) {
                all.add(0, all.remove(i));
                return false;
            }
        }
        return true;
    }

    private <P extends RoundProcess<?, ?>> Structure structure(Lockstep<P> run) {
        List<P> processes = run.now().processes();
        Map<Tense, List<List<Object>>> fields = new EnumMap<>(Tense.class);
        fields.put(Tense.NOW, fields(run, run.now()));
        fields.put(Tense.INITIAL, fields(run, run.initial()));
        PidSet alive = PidSet.of(
                processes.stream().filter(run.now()::alive).map(p -> p.id()).toArray(Pid[]::new));
        Structure state = ExecutedStructure.of(
                system,
                new ExecutedStructure.Executed(
                        run.protocol().parameters(),
                        run.now().phase(),
                        processes.get(0)::rotating,
                        alive,
                        HeardOfSets.silent(run.n()),
                        fields));
        Structure.Builder builder = state.toBuilder();
        for (Term term : coordinators) {
            Value.Int number = (Value.Int) Evaluator.evaluate(term, state);
            Pid coordinator = processes.get(0).rotating((int) number.value());
            builder.set(Vocabulary.COORDINATOR, List.of(number), new Value.Process(coordinator.index()));
        }
        return builder.build();
    }

    private static <P extends RoundProcess<?, ?>> List<List<Object>> fields(Lockstep<P> run, Global<P> state) {
        return run.now().processes().stream()
                .map(p -> Arrays.asList(run.protocol().fields().values(state.at(p))))
                .toList();
    }
}
