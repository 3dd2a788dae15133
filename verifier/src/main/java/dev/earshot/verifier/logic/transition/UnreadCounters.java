package dev.earshot.verifier.logic.transition;

import dev.earshot.verifier.logic.formula.Function;
import dev.earshot.verifier.logic.formula.Rewriting;
import dev.earshot.verifier.logic.formula.Term;
import dev.earshot.verifier.logic.formula.Terms;
import dev.earshot.verifier.logic.transition.SequentialCompositionFacts.Site;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The operations that add to a field which nothing else reads, such as a count of lost messages.
 *
 * <p>The relation describes the program in which these fields are unbounded integers, and that agrees with the real one on all
 * other fields. So proofs do not rest on these operations, provided that none assumes that such a field fits its type, and
 * no invariant speaks of it.
 *
 * @param byOperation the field to which each adds; it has all operations on these fields
 */
@NullMarked
public record UnreadCounters(Map<Site, Function> byOperation) {
    public static final UnreadCounters NONE = new UnreadCounters(Map.of());

    /** Copies the map. */
    public UnreadCounters {
        byOperation = Collections.unmodifiableMap(new LinkedHashMap<>(byOperation));
    }

    /** Those of the system of which no auxiliary or inferred invariant speaks either. */
    public static UnreadCounters outsideClaims(RoundSystem system) {
        Map<Site, Function> rest = new LinkedHashMap<>(system.counters().byOperation);
        List<GuidedClaim> claims = new ArrayList<>(system.presence());
        claims.addAll(system.claims());
        system.terminations().forEach(chain -> chain.links().forEach(link -> claims.add(link.reached())));
        rest.values().removeIf(field -> claims.stream().anyMatch(claim -> speaksOf(claim, field)));
        return new UnreadCounters(rest);
    }

    private static boolean speaksOf(GuidedClaim claim, Function field) {
        List<Function> tenses =
                Stream.of(Tense.values()).map(it -> it.of(field)).toList();
        return claim.at().stream().anyMatch(at -> !Collections.disjoint(Rewriting.functions(at.formula()), tenses));
    }

    /** Whether the field is such a counter. */
    public boolean has(Function field) {
        return byOperation.containsValue(field);
    }

    /** Whether the condition is that such an operation does not overflow. */
    public boolean covers(Definedness operation) {
        return operation.isInRange() && byOperation.containsKey(Site.of(operation));
    }

    /**
     * The condition of another operation, with 0 for each counter. It has them only in its premise that all fields fit their types.
     */
    public Term leftOutOf(Term condition) {
        return byOperation.isEmpty()
                ? condition
                : Rewriting.replace(
                        condition, (function, at) -> has(function) ? Terms.integer(0) : Terms.apply(function, at));
    }
}
