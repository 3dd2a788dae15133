package dev.earshot.verifier.pipeline.proof;

import dev.earshot.specs.Global;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.verifier.logic.formula.structure.Evaluator;
import dev.earshot.verifier.logic.formula.structure.Structure;
import dev.earshot.verifier.logic.formula.structure.Value;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.logic.transition.Tense;
import dev.earshot.verifier.logic.transition.Vocabulary;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
import dev.earshot.verifier.validation.ExecutedStructure;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Evaluates inferred invariants on random runs of the real code. They have no code that the explorer could run. */
public final class LemmaSampling {
    private static final int GROUPS = 4;
    private static final int RUNS = 12;
    private static final int VALUES = 3;

    private LemmaSampling() {}

    /** The names of the invariants that are false in an executed state. */
    public static <P extends RoundProcess<?, ?>> Set<String> broken(
            ProofProblem<P> problem, VerificationServices services, List<GuidedClaim> invariants) {
        Set<String> broken = new LinkedHashSet<>();
        for (int n : problem.session().groups().allowed().stream().limit(GROUPS).toList()) {
            List<Protocol<P>> allowed = problem.instances().among(n);
            if (allowed.isEmpty() || !problem.protocol().inputs().isKnown()) {
                continue;
            }
            try {
                Sampler.of(allowed.get(allowed.size() - 1), n)
                        .withoutTelling()
                        .values(VALUES)
                        .runs(RUNS)
                        .seed(~services.options().validationSeed())
                        .sample(done -> !services.scheduler().isCancelled(), run -> {
                            Structure state = state(problem.system(), run);
                            invariants.forEach(
                                    each -> each.at(problem.system().places().place(run.round()))
                                            .filter(at -> !Evaluator.holds(at.formula(), state))
                                            .ifPresent(at -> broken.add(each.name())));
                        });
            } catch (ProtocolException | IllegalArgumentException | ArithmeticException e) {
                // no run can be made up, or a term has no value here; the proof does not rest on runs
            }
        }
        services.scheduler()
                .attempts()
                .add(
                        Attempt.Kind.SEARCH,
                        "lemmas/sampling",
                        String.join("; ", broken),
                        broken.isEmpty() ? Attempt.Result.NONE : Attempt.Result.FOUND,
                        0);
        return broken;
    }

    private static <P extends RoundProcess<?, ?>> Structure state(RoundSystem system, Lockstep<P> run) {
        List<P> processes = run.now().processes();
        Map<Tense, List<List<Object>>> fields = new EnumMap<>(Tense.class);
        fields.put(Tense.NOW, fields(run, run.now()));
        fields.put(Tense.INITIAL, fields(run, run.initial()));
        PidSet alive = PidSet.of(
                processes.stream().filter(run.now()::alive).map(p -> p.id()).toArray(Pid[]::new));
        P any = processes.get(0);
        ExecutedStructure.Executed executed = new ExecutedStructure.Executed(
                run.protocol().parameters(),
                run.now().phase(),
                any::rotating,
                alive,
                HeardOfSets.silent(run.n()),
                fields);
        return ExecutedStructure.of(system, executed).toBuilder()
                .computed(
                        Vocabulary.COORDINATOR,
                        at -> new Value.Process(any.rotating(Math.toIntExact(((Value.Int) at.get(0)).value()))
                                .index()))
                .build();
    }

    private static <P extends RoundProcess<?, ?>> List<List<Object>> fields(Lockstep<P> run, Global<P> state) {
        return run.now().processes().stream()
                .map(p -> Arrays.asList(run.protocol().fields().values(state.at(p))))
                .toList();
    }
}
