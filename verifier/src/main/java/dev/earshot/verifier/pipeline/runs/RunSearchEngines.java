package dev.earshot.verifier.pipeline.runs;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.pipeline.runs.RunSearchEngine.Coverage;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.refute.Instances;
import dev.earshot.verifier.refute.OutageRuns;
import dev.earshot.verifier.refute.blocks.BlockBounds.Restriction;
import dev.earshot.verifier.verdict.attempts.AttemptTrace;
import java.util.function.BooleanSupplier;

/**
 * The engines that search the runs of one system, and what they have found. For one thread at a time.
 *
 * @param <P> the processes
 */
final class RunSearchEngines<P extends RoundProcess<?, ?>> {
    final RunSearchFindings findings;
    final RunSearchEngine explicit;
    final RunSearchEngine lateStalls;
    final BoundedModelChecking<P> bounded;
    final RunSearchEngine sampling;
    final RunSearchEngine briefOutages;
    final RunSearchEngine outages;
    final RunSearchEngine disjointQuorums;

    private final Protocol<P> protocol;
    private final RoundSystem system;
    private final Prover searcher;
    private final AttemptTrace attempts;

    RunSearchEngines(
            Protocol<P> protocol,
            Instances<P> instances,
            RoundSystem system,
            Prover searcher,
            BooleanSupplier cancelled,
            RunSearchFindings findings) {
        this.protocol = protocol;
        this.system = system;
        this.searcher = searcher;
        this.findings = findings;
        this.attempts = searcher.attempts().cancelledBy(cancelled);
        this.explicit = new ExplicitStateSearch<>(instances, system.initial().input(), findings, cancelled);
        this.bounded = new BoundedModelChecking<>(searcher, findings, protocol, instances.loader(), system);
        this.sampling = new RandomSamplingEngine(protocol, findings, cancelled);
        this.briefOutages = new OutageEngine(protocol, OutageRuns.Extent.BRIEF, cancelled);
        this.outages = new OutageEngine(protocol, OutageRuns.Extent.THOROUGH, cancelled);
        this.disjointQuorums = new DisjointQuorumEngine<>(system, instances, cancelled);
        this.lateStalls = new LateStallEngine<>(instances, cancelled);
    }

    RunSearchEngine blocks(int count, Restriction restriction) {
        return new BlockSearchEngine<>(searcher, protocol, system, count, restriction);
    }

    /** Makes a search, which is traced under this name, and adds its runs to the findings. */
    Coverage search(String name, RunSearchEngine engine, RunSearchQuery query, RunSearchFindings.Quality quality) {
        return engine.traced(attempts, name, query, (claim, run) -> findings.add(quality, claim, run));
    }
}
