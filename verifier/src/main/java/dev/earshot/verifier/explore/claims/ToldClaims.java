package dev.earshot.verifier.explore.claims;

import dev.earshot.specs.Global;
import dev.earshot.specs.GoodPhases;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.lockstep.Telling;
import dev.earshot.specs.lockstep.ToldResults;
import dev.earshot.specs.lockstep.ToldResults.ClaimInState;
import dev.earshot.verifier.explore.independence.ConditionFacts;
import dev.earshot.verifier.explore.question.Setup;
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
 * <p>Telling changes no field, so it adds no states to the search. But a reduction must not merge states that these claims
 * tell apart only once a process is told. Each kind of reduction sees told results in its own way:
 *
 * <ul>
 *   <li>One that is tried by running the claims runs them on told results too.
 *   <li>One that follows from instructions has all of them, whichever results there are.
 *   <li>One that follows from the translation has these claims also as they read if a result is told.
 *   <li>Two look at computed results only, and are not used where that matters: see {@link #areTraceable} and {@link
 *       #readInitialState}.
 * </ul>
 *
 * @param <P> the process
 */
@NullMarked
public final class ToldClaims<P extends RoundProcess<?, ?>> {
    private final Telling<P> telling;
    private final int n;
    private final Map<String, Claim<P>> byName = new LinkedHashMap<>();

    /** Selects them among those of the setup. */
    public ToldClaims(Setup<P> setup, ConditionFacts facts) {
        this.telling = setup.protocol().telling();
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

    /** Whether one of these claims looks back to the initial state, so that no two initial states may be merged. */
    public boolean readInitialState() {
        return byName.values().stream()
                .anyMatch(claim -> claim instanceof Claim.OfPair<P> && claim.kind() != Claim.Kind.STEP);
    }

    /** What a search has left out of told results. */
    public List<String> gaps() {
        List<String> gaps = new ArrayList<>();
        if (byName.values().stream().anyMatch(claim -> !ToldResults.hasEveryChoice(claim, n))) {
            gaps.add("where many processes have no result, each one alone and all together took the forwarded"
                    + " decision, and no other sets of them");
        }
        if (!byName.isEmpty()) {
            telling.results().gap().ifPresent(gaps::add);
        }
        return gaps.isEmpty() || telling.mayHappen() ? gaps : List.of();
    }
}
