package dev.earshot.verifier.explore.claims;

import dev.earshot.specs.Global;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Telling;
import dev.earshot.specs.lockstep.ToldResults;
import dev.earshot.specs.lockstep.ToldResults.ClaimInState;
import dev.earshot.verifier.explore.question.Setup;
import dev.earshot.verifier.independence.ConditionFacts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The claims and goals of a search that are also checked on {@linkplain ToldResults told results}: those whose
 * instructions may read a result.
 *
 * <p>Telling changes no field, so it adds no states to the search. It treats all processes and all values alike, and a
 * claim reads no more of a told process than its instructions allow. So the reductions stay valid, but for
 * two cases of an {@code output()} that the author has written: {@link #areTraceable} and {@link #showTheirUseOfRounds}.
 *
 * @param <P> the process
 */
@NullMarked
public final class ToldClaims<P extends RoundProcess<?, ?>> {
    private final Telling<P> telling;
    private final ConditionFacts facts;
    private final int n;
    private final Map<String, Claim<P>> byName = new LinkedHashMap<>();

    /** Selects them among those of the setup. */
    public ToldClaims(Setup<P> setup, ConditionFacts facts) {
        this.telling = setup.protocol().telling();
        this.facts = facts;
        this.n = setup.n();
        if (setup.tells()) {
            ToldResults<P> results = telling.results();
            Stream.concat(
                            setup.claims().stream().filter(results.claims()::contains),
                            setup.terminations().stream().flatMap(phases -> results.goal(phases).stream()))
                    .filter(claim -> facts.of(ToldResults.code(claim)).result())
                    .forEach(claim -> byName.put(claim.name(), claim));
        }
    }

    /** Whether the claim of this name is one of them. */
    boolean has(String name) {
        return byName.containsKey(name);
    }

    /**
     * Whether a claim that holds of computed results does so whoever is told.
     *
     * @param name that of a claim, or {@linkplain GoodPhases#nameOf of a good round}
     * @param earlier the state before the round for a step claim, else the initial state
     */
    boolean hold(String name, Global<P> earlier, Global<P> now) {
        Claim<P> claim = byName.get(name);
        if (claim == null) {
            return true;
        }
        ClaimInState<P> it = new ClaimInState<>(claim, earlier, now);
        return telling.results().breaking(it, ToldResults.choices(it)).isEmpty() || !telling.mayHappen();
    }

    /** Whether probes in the process objects of a search see all that these claims read. */
    public boolean areTraceable() {
        return byName.isEmpty() || telling.results().isInPlace();
    }

    /**
     * Whether the translated claims show how these use the round. They need not where the author has written {@code
     * output()}: {@code p.output().isEmpty() || p.done || g.round() < 6} is simply true of computed results.
     */
    public boolean showTheirUseOfRounds() {
        return areTraceable()
                || byName.values().stream()
                        .noneMatch(claim -> facts.of(ToldResults.code(claim)).round());
    }

    /** What a search has left out of told results. */
    public List<String> gaps() {
        List<String> gaps = new ArrayList<>();
        if (byName.values().stream().anyMatch(claim -> !ToldResults.hasEveryChoice(claim, n))) {
            gaps.add("where many processes have no result, each one alone and all together were told it, and no other"
                    + " sets of them");
        }
        if (!byName.isEmpty()) {
            telling.results().gap().ifPresent(gaps::add);
        }
        return gaps.isEmpty() || telling.mayHappen() ? gaps : List.of();
    }
}
