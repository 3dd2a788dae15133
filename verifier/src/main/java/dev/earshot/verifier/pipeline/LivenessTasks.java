package dev.earshot.verifier.pipeline;

import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.bytecode.ClosingRule;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.liveness.LivenessBudget;
import dev.earshot.verifier.pipeline.liveness.LivenessCheck;
import dev.earshot.verifier.pipeline.proof.ObligationContext;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.prove.obligation.ProofObligation;
import dev.earshot.verifier.prove.session.Workers;
import dev.earshot.verifier.prove.smt.Settings;
import dev.earshot.verifier.refute.Counterexamples;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import org.jspecify.annotations.NullMarked;

/** A task for each proved termination claim. They start when all verdicts are final, so they change none. */
@NullMarked
final class LivenessTasks {
    private final ObligationContext<?> context;
    private final RoundSystem system;
    private final List<ClosingRule> rules;
    private final LivenessCheck check;
    private final Set<ProofObligation> composed;
    private final boolean hasInferredGoals;

    /** Tasks for the system of the context, with the lemmas that were inferred. They have not begun. */
    LivenessTasks(ObligationContext<?> context, ObligationDecisions decisions, List<ClosingRule> rules) {
        this.composed = decisions.composed().keySet();
        this.context = context;
        this.system = context.system;
        this.rules = rules;
        this.hasInferredGoals = !context.lemmas.steps().isEmpty();
        this.check = new LivenessCheck(system, rules, context.protocol.spec().synchrony());
    }

    /** Runs the tasks; nothing if the verification is cancelled meanwhile. */
    List<LivenessRequirements> of(List<ClaimReport> claims, String className) {
        long budget = LivenessBudget.of(claims, context.options.proving());
        List<Future<LivenessRequirements>> tasks = system.terminations().stream()
                .filter(chain -> claims.stream()
                        .anyMatch(it -> it.name().equals(chain.name()) && it.verdict() instanceof Verdict.Proved))
                .map(chain -> context.scheduler.workers().start(() -> of(chain, className, budget)))
                .toList();
        List<LivenessRequirements> found = tasks.stream().map(Workers::result).toList();
        return context.scheduler.isCancelled() ? List.of() : found;
    }

    private LivenessRequirements of(GoodRoundChain chain, String className, long budget) {
        Settings settings = LivenessCheck.limited(context.options.proving());
        int lastComposed = composed.stream()
                .filter(each -> each.claim().equals(chain.name()))
                .flatMapToInt(each -> each.link().stream())
                .max()
                .orElse(-1);
        try {
            Counterexamples<?> real = new Counterexamples<>(context.instances.loader(), system);
            LivenessCheck.Findings findings = context.results
                    .of(
                            LivenessCheck.Findings.class,
                            () -> List.of(
                                    context.code.ofAll(), system, chain.name(), lastComposed, rules, settings, budget))
                    .orElse(() -> check.examine(
                            chain,
                            lastComposed,
                            context.scheduler.prover(settings, Attempt.Stage.LIVENESS, budget),
                            hasInferredGoals ? real.withInferredGoals() : real));
            return check.described(chain, findings, className);
        } catch (RuntimeException | AssertionError | StackOverflowError e) {
            // the verdicts stand without this check, so its failure must not change the exit code
            return LivenessCheck.failed(chain, e);
        }
    }
}
