package dev.earshot.experiments.worker;

import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.heardof.PredicateNames;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sampling.Sampler;
import java.util.Optional;

/**
 * A sampler in the form that is sent to another JVM.
 *
 * @param rounds of each run
 * @param under the name of a predicate, instead of the assumptions
 */
public record SamplerText(int values, int rounds, long seed, Optional<String> under) {
    /** The sampler, for n processes of the algorithm. */
    public <P extends RoundProcess<?, ?>> Sampler<P> read(Protocol<P> protocol, int n) {
        Sampler<P> sampler =
                Sampler.of(protocol, n).values(values).rounds(rounds).seed(seed);
        return under.map(name -> sampler.under(PredicateNames.predicate(name))).orElse(sampler);
    }
}
