package dev.earshot.verifier.pipeline.runs;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.refute.SampledRuns;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** Random runs, in larger groups and with more rounds than the other engines cover. */
record RandomSamplingEngine(Protocol<?> protocol, RunSearchFindings findings, BooleanSupplier cancelled)
        implements RunSearchEngine {
    @Override
    public Coverage search(RunSearchQuery query, BiConsumer<String, Trace> found) {
        if (query.goal() == RunSearchQuery.Goal.START || query.goal() == RunSearchQuery.Goal.ESCAPE) {
            throw new IllegalArgumentException("sampling has no goal " + query.goal());
        }
        RunSearchQuery.Bounds bounds = query.bounds();
        SampledRuns.Result result = SampledRuns.search(
                protocol,
                query.claims(),
                SampledRuns.Stage.within(query.budget().effort()),
                new SampledRuns.SamplingFocus(
                        bounds.fewest(),
                        bounds.most(),
                        bounds.longest(),
                        query.hints().suspect(),
                        query.hints().minor()),
                cancelled);
        result.runs().forEach(found);
        result.errors().forEach(findings::addError);
        return new Coverage(0, OptionalInt.empty(), List.of(result.searched()));
    }
}
