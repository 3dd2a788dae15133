package dev.earshot.verifier.explore;

import dev.earshot.specs.Global;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.PairClaim;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.StateClaim;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sampling.Sampler;
import dev.earshot.verifier.independence.CodeFacts;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * How many input values it takes for claims that count values to be put to the test. In the states of a few random runs
 * each claim is told that there are 3, 4, … values, until it changes its answer. This only chooses a default.
 */
final class ValuesNeeded {
    private static final int USUAL = 2;
    private static final int RUNS = 20;

    private ValuesNeeded() {}

    static <P extends RoundProcess<?, ?>> int of(Protocol<P> protocol, int n, Set<String> names) {
        List<Object> claims = new ArrayList<>();
        for (Claim<P> claim : protocol.spec().claims()) {
            if (names.isEmpty() || names.contains(claim.name())) {
                claims.add(claim instanceof Claim.OfState<P> state ? state.claim() : ((Claim.OfPair<P>) claim).claim());
            }
        }
        for (GoodPhases<P> phases : protocol.spec().terminations()) {
            if (names.isEmpty() || names.contains(phases.name())) {
                phases.links().forEach(link -> claims.add(link.claim()));
            }
        }
        if (n <= USUAL || !CodeFacts.countsValues(protocol, claims)) {
            return USUAL;
        }
        Map<Object, Integer> least = new HashMap<>();
        try {
            Sampler.of(protocol, n)
                    .runs(RUNS)
                    .sample(
                            done -> true,
                            run -> claims.forEach(claim -> IntStream.rangeClosed(USUAL + 1, n)
                                    .filter(values -> answer(claim, run, values).isPresent()
                                            && !answer(claim, run, values).equals(answer(claim, run, values - 1)))
                                    .findFirst()
                                    .ifPresent(values -> least.merge(claim, values, Math::min))));
        } catch (ProtocolException | IllegalArgumentException e) {
            // the search meets the same, and reports it
        }
        return least.values().stream().reduce(USUAL, Math::max);
    }

    /** Empty if the claim throws. */
    @SuppressWarnings("unchecked")
    private static <P extends RoundProcess<?, ?>> Optional<Boolean> answer(Object claim, Lockstep<P> run, int values) {
        try {
            return Optional.of(
                    claim instanceof PairClaim<?> pair
                            ? ((PairClaim<P>) pair).holds(run.initial(), counting(run.now(), values))
                            : ((StateClaim<P>) claim).holds(counting(run.now(), values)));
        } catch (RuntimeException | AssertionError e) {
            return Optional.empty();
        }
    }

    @SuppressWarnings("unchecked")
    private static <P> Global<P> counting(Global<P> state, int values) {
        return (Global<P>) Proxy.newProxyInstance(
                Global.class.getClassLoader(),
                new Class<?>[] {Global.class},
                (proxy, method, arguments) ->
                        method.getName().equals("distinct") ? values : method.invoke(state, arguments));
    }
}
