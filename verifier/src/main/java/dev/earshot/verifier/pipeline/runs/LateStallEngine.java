package dev.earshot.verifier.pipeline.runs;

import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.verifier.explore.search.GoodRoundSearches;
import dev.earshot.verifier.explore.termination.SmallGroups;
import dev.earshot.verifier.refute.Instances;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * Searches runs against a termination after prefixes of any length. A second refusal of a proposal, for example, takes
 * several bad phases to prepare.
 *
 * @param <P> the processes
 */
final class LateStallEngine<P extends RoundProcess<?, ?>> implements RunSearchEngine {
    private final Instances<P> instances;
    private final BooleanSupplier cancelled;

    LateStallEngine(Instances<P> instances, BooleanSupplier cancelled) {
        this.instances = instances;
        this.cancelled = cancelled;
    }

    @Override
    public Coverage search(RunSearchQuery query, BiConsumer<String, Trace> found) {
        for (int n = query.bounds().fewest(); n <= query.bounds().most() && !cancelled.getAsBoolean(); n++) {
            Optional<Trace> run = among(n, query);
            if (run.isPresent()) {
                found.accept(query.claim(), run.get());
                break;
            }
        }
        return Coverage.NONE;
    }

    private Optional<Trace> among(int n, RunSearchQuery query) {
        List<Protocol<P>> allowed = instances.among(n);
        var options = SmallGroups.options(n, query.budget().effort(), allowed.size(), cancelled);
        try {
            return allowed.stream()
                    .filter(protocol -> protocol.inputs().isKnown())
                    .flatMap(protocol -> GoodRoundSearches.refutation(protocol, options, query.claim()).stream())
                    .findFirst();
        } catch (ProtocolException | IllegalArgumentException e) {
            // as in any exploration, a condition that throws ends the search
            return Optional.empty();
        }
    }
}
