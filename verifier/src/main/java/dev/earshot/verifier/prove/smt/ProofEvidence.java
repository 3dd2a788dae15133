package dev.earshot.verifier.prove.smt;

import dev.earshot.verifier.logic.formula.Literal;
import dev.earshot.verifier.prove.reduction.Clause;
import dev.earshot.verifier.prove.reduction.Clauses;
import dev.earshot.verifier.prove.reduction.derivation.DerivationTrail;
import dev.earshot.verifier.prove.reduction.schemes.Instance;
import dev.earshot.verifier.prove.reduction.schemes.Scheme;
import dev.earshot.verifier.prove.smt.script.ClauseDerivation;
import dev.earshot.verifier.prove.smt.script.ClauseInstance;
import dev.earshot.verifier.prove.smt.script.Script;
import dev.earshot.verifier.prove.smt.script.SmtLibWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A proof as a second solver checks it.
 *
 * @param parts the refutations of its leaves
 * @param derivations one for each clause that they use
 */
@NullMarked
public record ProofEvidence(List<Script> parts, List<ClauseDerivation> derivations) {
    /** The evidence for a proof that this prover found. */
    public static ProofEvidence of(Prover prover, Certificate certificate) {
        return of(prover, certificate, UnaryOperator.identity());
    }

    /** The evidence that the proof would have if the reduction had made each clause with this change. */
    static ProofEvidence of(Prover prover, Certificate certificate, UnaryOperator<Clause> change) {
        List<Script> parts = new ArrayList<>();
        List<ClauseDerivation> derivations = new ArrayList<>();
        for (Certificate.Step step : certificate.steps()) {
            if (step.refutation().isPresent()) {
                ProofEvidence ofInstances;
                // the proof of a law of quorums is a part of many certificates
                synchronized (step.refutation().get().search()) {
                    ofInstances = ofInstances(prover, step, step.refutation().get(), change);
                }
                parts.addAll(ofInstances.parts());
                derivations.addAll(ofInstances.derivations());
                continue;
            }
            DerivationTrail trail = new DerivationTrail();
            List<Clause> clauses = Clauses.of(step.leaf(), step.guidance().encoding(), trail).stream()
                    .map(change)
                    .toList();
            // a false clause leaves nothing to solve, but must be derived like any other
            List<Clause> used = clauses.stream()
                    .filter(it -> it.matrix().equals(Literal.FALSE))
                    .limit(1)
                    .toList();
            if (used.isEmpty()) {
                String title = GuidedSolver.title(step.leaf());
                Optional<Set<ClauseInstance>> core = prover.guided().instances(clauses, step.guidance(), step.units());
                used = core.map(it -> clausesOf(it, clauses)).orElse(clauses);
                parts.add(
                        core.isPresent()
                                ? SmtLibWriter.ground(title, used, core.get())
                                : SmtLibWriter.quantified(
                                        title, used, "as the instances could not be taken from Z3's proof"));
            }
            derivations.addAll(ClauseDerivation.of(step.leaf(), trail, used));
        }
        return new ProofEvidence(List.copyOf(parts), List.copyOf(derivations));
    }

    private static ProofEvidence ofInstances(
            Prover prover, Certificate.Step step, InstanceSolver.Refutation refutation, UnaryOperator<Clause> change) {
        Map<Scheme, Clause> used = new LinkedHashMap<>();
        List<ClauseInstance> instances = new ArrayList<>();
        for (Instance instance : prover.guided().byModels().needed(refutation, step.units())) {
            Clause clause = used.computeIfAbsent(instance.scheme(), it -> change.apply(it.clause()));
            instances.add(new ClauseInstance(clause, instance.values()));
        }
        Script script = SmtLibWriter.ground(GuidedSolver.title(step.leaf()), List.copyOf(used.values()), instances);
        return new ProofEvidence(
                List.of(script), ClauseDerivation.of(refutation.search().deriver(), used));
    }

    /** All that must be unsatisfiable, each once: the parts, then the ground steps. */
    public List<String> scripts() {
        Stream<String> steps = derivations.stream()
                .flatMap(
                        it -> it instanceof ClauseDerivation.Steps ground ? ground.scripts().stream() : Stream.empty());
        return Stream.concat(parts.stream().map(Script::text), steps).distinct().toList();
    }

    private static List<Clause> clausesOf(Set<ClauseInstance> core, List<Clause> all) {
        Set<Clause> used = core.stream().map(ClauseInstance::clause).collect(Collectors.toSet());
        return all.stream().filter(used::contains).distinct().toList();
    }
}
