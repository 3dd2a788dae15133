package dev.earshot.verifier.pipeline.runs;

import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.refute.OutageRuns;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** Random runs with long outages. It has bounds and a budget of its own, and takes only the claims of a query. */
record OutageEngine(Protocol<?> protocol, OutageRuns.Extent extent, BooleanSupplier cancelled)
        implements RunSearchEngine {
    @Override
    public Coverage search(RunSearchQuery query, BiConsumer<String, Trace> found) {
        if (query.goal() != RunSearchQuery.Goal.BREAK) {
            throw new IllegalArgumentException("the search among outages has no goal " + query.goal());
        }
        OutageRuns.search(protocol, query.claims(), extent, cancelled, found);
        return Coverage.NONE;
    }
}
