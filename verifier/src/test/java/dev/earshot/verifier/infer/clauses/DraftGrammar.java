package dev.earshot.verifier.infer.clauses;

import dev.earshot.specs.Global;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.validation.ExecutedStructure;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The grammar of a draft, and the states of its runs. */
record DraftGrammar(Protocol<?> protocol, RoundSystem system, StateAccessPaths parts, ClauseGrammar grammar) {
    static DraftGrammar of(Protocol<?> protocol) {
        RoundSystem system = Reader.create().read(protocol).orElseThrow();
        StateAccessPaths parts = new StateAccessPaths(protocol, system);
        return new DraftGrammar(protocol, system, parts, new ClauseGrammar(system, parts));
    }

    List<CandidateClause> conjectures() {
        return new ConjectureGenerator(system, parts, grammar).invariants();
    }

    /** The names of the conjectures that hold whenever a phase starts, in so many random runs. */
    List<String> plausible(int n, int runs) {
        List<LiteralValuation> views = new ArrayList<>();
        run(protocol, n, runs, run -> {
            if (run.round() % protocol.rounds().size() == 0) {
                views.addAll(grammar.views(state(system, run)));
            }
        });
        return conjectures().stream()
                .filter(it -> !it.excludes(views))
                .map(it -> ClauseNamer.of(it.term(grammar), parts))
                .toList();
    }

    static <P extends RoundProcess<?, ?>> void run(
            Protocol<P> protocol, int n, int runs, Consumer<Lockstep<P>> observer) {
        Sampler.of(protocol, n).values(3).runs(runs).rounds(12).seed(0).sample(done -> true, observer);
    }

    static <P extends RoundProcess<?, ?>> Structure state(RoundSystem system, Lockstep<P> run) {
        P any = run.now().processes().get(0);
        return ExecutedStructure.of(
                system,
                new ExecutedStructure.Executed(
                        run.protocol().parameters(),
                        run.now().phase(),
                        any::rotating,
                        run.now().alive(),
                        HeardOfSets.silent(run.n()),
                        new TreeMap<>(
                                Map.of(Tense.NOW, fields(run, run.now()), Tense.INITIAL, fields(run, run.initial())))));
    }

    private static <P extends RoundProcess<?, ?>> List<List<Object>> fields(Lockstep<P> run, Global<P> state) {
        return run.now().processes().stream()
                .map(p -> Arrays.asList(run.protocol().fields().values(state.at(p))))
                .toList();
    }
}
