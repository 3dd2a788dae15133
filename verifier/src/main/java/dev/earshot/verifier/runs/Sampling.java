package dev.earshot.verifier.runs;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.counterexample.SampledRuns;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** Random runs, in larger groups and with more rounds than the other engines cover. */
record Sampling(Protocol<?> protocol, BooleanSupplier cancelled) implements Engine {
    @Override
    public Coverage search(Query query, BiConsumer<String, Trace> found) {
        if (query.goal() == Query.Goal.START || query.goal() == Query.Goal.ESCAPE) {
            throw new IllegalArgumentException("sampling has no goal " + query.goal());
        }
        Query.Bounds bounds = query.bounds();
        SampledRuns.Result result = SampledRuns.search(
                protocol,
                query.claims(),
                SampledRuns.Stage.within(query.budget().effort()),
                new SampledRuns.Aim(
                        bounds.fewest(),
                        bounds.most(),
                        bounds.longest(),
                        query.hints().suspect(),
                        query.hints().minor()),
                cancelled);
        result.runs().forEach(found);
        return new Coverage(0, OptionalInt.empty(), List.of(result.searched()));
    }
}
