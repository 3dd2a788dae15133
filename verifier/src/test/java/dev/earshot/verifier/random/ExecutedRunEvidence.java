package dev.earshot.verifier.random;

import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.ProtocolException;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.ClaimWatch;
import dev.earshot.specs.lockstep.Lockstep;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.lockstep.Violation;
import dev.earshot.specs.sampling.Sampler;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What executed runs of one group show: for each claim, the fewest rounds after which it was false, or reached. */
final class ExecutedRunEvidence {
    private final Map<String, Integer> rounds = new TreeMap<>();

    /** By claim, the fewest rounds. A reachable claim is here if it was true, any other if it was false. */
    Map<String, Integer> rounds() {
        return rounds;
    }

    /** Adds a run that breaks a claim. The claims of good phases count as their termination. */
    void add(Protocol<?> protocol, Trace trace) {
        String broken = trace.violation().orElseThrow().claim();
        add(
                protocol.spec().terminations().stream()
                        .filter(phases -> links(phases).contains(broken))
                        .map(GoodPhases::name)
                        .findFirst()
                        .orElse(broken),
                trace.schedule().rounds().size());
    }

    private static <P> List<String> links(GoodPhases<P> phases) {
        return phases.links().stream().map(phases::nameOf).toList();
    }

    void add(String claim, int after) {
        rounds.merge(claim, after, Math::min);
    }

    /**
     * Adds random lock-step runs under the assumptions, which go on past false claims.
     *
     * @throws ProtocolException if no inputs or heard-of sets are found
     */
    <P extends RoundProcess<?, ?>> void sample(Protocol<P> protocol, int n, int values, int runs, long seed) {
        Spec<P> stated = protocol.spec();
        Set<String> claimed = new HashSet<>();
        stated.claims().forEach(claim -> claimed.add(claim.name()));
        Protocol<P> unclaimed = protocol.withClaims(spec -> spec.include(stated, name -> !claimed.contains(name)));
        ClaimWatch<P> watch = new ClaimWatch<>(protocol);
        Sampler.of(unclaimed, n)
                .values(values)
                .rounds(5)
                .runs(runs)
                .seed(seed)
                .sample(done -> true, run -> stated.claims().forEach(claim -> check(watch, claim, run)))
                .failure()
                .ifPresent(trace -> add(protocol, trace));
    }

    private <P extends RoundProcess<?, ?>> void check(ClaimWatch<P> watch, Claim<P> claim, Lockstep<P> run) {
        try {
            if (watch.check(claim, run).isPresent() != (claim.kind() == Claim.Kind.REACHABLE)) {
                add(claim.name(), run.round());
            }
        } catch (ProtocolException threw) {
            add(Violation.DEFINEDNESS, run.round());
        }
    }
}
