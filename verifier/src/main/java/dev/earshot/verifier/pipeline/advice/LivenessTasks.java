package dev.earshot.verifier.pipeline.advice;

import dev.earshot.verifier.LivenessRequirements;
import dev.earshot.verifier.Report.ClaimReport;
import dev.earshot.verifier.Verdict;
import dev.earshot.verifier.bytecode.ClosingRule;
import dev.earshot.verifier.logic.transition.GoodRoundChain;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.liveness.LivenessBudget;
import dev.earshot.verifier.pipeline.liveness.LivenessCheck;
import dev.earshot.verifier.pipeline.proof.ObligationDecisions;
import dev.earshot.verifier.pipeline.proof.ProofProblem;
import dev.earshot.verifier.pipeline.setup.VerificationServices;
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
public final class LivenessTasks {
    private final ProofProblem<?> problem;
    private final VerificationServices services;
    private final RoundSystem system;
    private final List<ClosingRule> rules;
    private final LivenessCheck check;
    private final Set<ProofObligation> composed;
    private final boolean hasInferredGoals;

    /** Tasks for the system of the problem, with the lemmas that were inferred. They have not begun. */
    public LivenessTasks(
            ProofProblem<?> problem,
            VerificationServices services,
            ObligationDecisions decisions,
            List<ClosingRule> rules) {
        this.composed = decisions.composed().keySet();
        this.problem = problem;
        this.services = services;
        this.system = problem.system();
        this.rules = rules;
        this.hasInferredGoals = !problem.lemmas().steps().isEmpty();
        this.check = new LivenessCheck(system, rules, problem.protocol().spec().synchrony());
    }

    /** Runs the tasks; nothing if the verification is cancelled meanwhile. */
    public List<LivenessRequirements> of(List<ClaimReport> claims) {
        long budget = LivenessBudget.of(claims, services.options().proving());
        List<Future<LivenessRequirements>> tasks = system.terminations().stream()
                .filter(chain -> claims.stream()
                        .anyMatch(it -> it.name().equals(chain.name()) && it.verdict() instanceof Verdict.Proved))
                .map(chain -> services.scheduler().workers().start(() -> of(chain, budget)))
                .toList();
        List<LivenessRequirements> found = tasks.stream().map(Workers::result).toList();
        return services.scheduler().isCancelled() ? List.of() : found;
    }

    private LivenessRequirements of(GoodRoundChain chain, long budget) {
        Settings settings = LivenessCheck.limited(services.options().proving());
        int lastComposed = composed.stream()
                .filter(each -> each.claim().equals(chain.name()))
                .flatMapToInt(each -> each.link().stream())
                .max()
                .orElse(-1);
        try {
            Counterexamples<?> real = new Counterexamples<>(problem.instances().loader(), system);
            LivenessCheck.Findings findings = services.results()
                    .of(
                            LivenessCheck.Findings.class,
                            () -> List.of(
                                    problem.code().ofAll(),
                                    system,
                                    chain.name(),
                                    lastComposed,
                                    rules,
                                    settings,
                                    budget))
                    .orElse(() -> check.examine(
                            chain,
                            lastComposed,
                            services.scheduler().prover(settings, Attempt.Stage.LIVENESS, budget),
                            hasInferredGoals ? real.withInferredGoals() : real));
            return check.described(chain, findings, problem.className());
        } catch (RuntimeException | AssertionError | StackOverflowError e) {
            // the verdicts stand without this check, so its failure must not change the exit code
            return LivenessCheck.failed(chain, e);
        }
    }
}
