package dev.earshot.verifier.pipeline.runs;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.sampling.Shrinker;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.RoundSystem;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.refute.blocks.BlockBounds;
import dev.earshot.verifier.refute.blocks.BlockSearch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;

/**
 * Runs among a few blocks of equal processes, for all group sizes at once. It finds the smallest group in which any claim
 * breaks, and then the other claims that break in a group of that size.
 *
 * @param <P> the processes
 */
record BlockSearchEngine<P extends RoundProcess<?, ?>>(
        Prover prover, Protocol<P> protocol, RoundSystem system, int blocks, BlockBounds.Restriction restriction)
        implements RunSearchEngine {
    /** Shrinking message by message would take long in a larger group, and break up its blocks. */
    private static final int LARGEST_SHRUNK = 5;

    @Override
    public Coverage search(RunSearchQuery query, BiConsumer<String, Trace> found) {
        if (query.goal() != RunSearchQuery.Goal.BREAK) {
            throw new IllegalArgumentException("the search among blocks has no goal " + query.goal());
        }
        BlockBounds bounds = new BlockBounds(
                blocks,
                query.bounds().longest(),
                query.bounds().most(),
                query.budget().effort(),
                restriction);
        try (BlockSearch<P> search = new BlockSearch<>(prover, protocol, system, query.claims(), bounds)) {
            Map<String, Trace> runs = new HashMap<>();
            Optional<BlockSearch.Refutation> next = search.smallest();
            while (next.isPresent()) {
                Trace run = next.get().run();
                runs.put(next.get().claim(), shrunk(search.instanceFor(run.schedule()), run));
                search.drop(next.get().claim());
                next = search.smallest(
                        Terms.eq(Terms.n(), Terms.integer(run.schedule().n())));
            }
            query.claims().stream().filter(runs::containsKey).forEach(claim -> found.accept(claim, runs.get(claim)));
            return search.hasLeftOut()
                    ? Coverage.INEXPRESSIBLE
                    : new Coverage(search.effort(), OptionalInt.empty(), List.of());
        }
    }

    private static Trace shrunk(Protocol<?> instance, Trace run) {
        return run.schedule().n() > LARGEST_SHRUNK ? run : Shrinker.of(instance).shrink(run);
    }
}
