package dev.earshot.protocols.simulation;

import dev.earshot.protocols.consensus.OneThirdRule;
import dev.earshot.runtime.node.GroupDefinition;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.PairClaim;
import dev.earshot.specs.Spec;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import java.util.HashMap;
import java.util.Map;

/**
 * The settings of a group that only some {@linkplain Story stories} vary.
 *
 * @param sharing whether members share their inputs
 * @param keepsAll whether members have a folder, and keep all results
 */
record Deployment(boolean sharing, Trust trust, boolean keepsAll) {
    static final Deployment USUAL = new Deployment(false, Trust.ONE_WORD);

    Deployment(boolean sharing, Trust trust) {
        this(sharing, trust, false);
    }

    /** Whose word a member may take for a result. With the last two, the algorithm is OneThirdRule with other claims. */
    enum Trust {
        ONE_WORD,
        TELLING_IS_FORBIDDEN,
        ONE_MAY_LIE
    }

    private record Key(Trust trust, int n, int groups) {}

    private static final Map<Key, GroupDefinition<?>> BLUEPRINTS = new HashMap<>();

    boolean claimsMajority(Scenario scenario) {
        return trust == Trust.ONE_WORD && scenario.algorithm().claimsMajority();
    }

    GroupDefinition<?> blueprint(Scenario scenario) {
        if (trust == Trust.ONE_WORD) {
            return scenario.algorithm().blueprint(scenario.n(), scenario.groups(), scenario.values());
        }
        return BLUEPRINTS.computeIfAbsent(
                new Key(trust, scenario.n(), scenario.groups()),
                key -> new GroupDefinition<>("simulated", key.n(), key.groups(), distrustful(), Integer.class, false));
    }

    /** Shared inputs need this claim. It reads a field that only the algorithm's package sees. */
    private static PairClaim<OneThirdRule<Integer>> validity() {
        for (var claim : Protocol.of(OneThirdRule<Integer>::new).spec().claims()) {
            if (claim instanceof Spec.Claim.OfPair<OneThirdRule<Integer>> pair
                    && pair.name().equals("validity")) {
                return pair.claim();
            }
        }
        throw new AssertionError("OneThirdRule claims no validity");
    }

    private Protocol<OneThirdRule<Integer>> distrustful() {
        return Protocol.of(OneThirdRule<Integer>::new, spec -> {
            spec.property("agreement", Consensus.agreement());
            spec.invariant("validity", validity());
            spec.step("irrevocability", Consensus.irrevocability());
            if (trust == Trust.ONE_MAY_LIE) {
                spec.assume(ValueFaults.onlyFirstLie(p -> 1));
                spec.allowTelling();
            } else {
                spec.forbidTelling();
            }
        });
    }
}
