package dev.earshot.protocols.simulation;

import dev.earshot.protocols.Catalog;
import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.node.GroupDefinition;
import dev.earshot.specs.lockstep.Protocol;
import java.util.HashMap;
import java.util.Map;

/** The algorithms that are simulated: with and without a coordinator, waiting or not, and one that tosses coins. */
@SuppressWarnings("ImmutableEnumChecker")
enum Algorithm {
    LAST_VOTING("LastVoting", false),
    ONE_THIRD_RULE("OneThirdRule", false),
    PAXOS("Paxos", false),
    UNIFORM_VOTING("UniformVoting", true),
    CHANDRA_TOUEG("ChandraToueg", true),
    BEN_OR("BenOr", true);

    private record Key(int n, int groups, Class<?> values) {}

    /** Each of these costs more than many runs. They belong to one thread. */
    private final Map<Key, GroupDefinition<?>> blueprints = new HashMap<>();

    private Protocol<?> protocol;
    /** Members only compare it, so one serves all groups. */
    private Identity identity;

    final String title;
    /** Whether a round stays open until enough processes are heard. */
    final boolean waits;

    Algorithm(String title, boolean waits) {
        this.title = title;
        this.waits = waits;
    }

    /** Whether it decides among n processes of which one is silent. */
    boolean toleratesACrash(int n) {
        return n > (this == ONE_THIRD_RULE ? 3 : 2);
    }

    /** Ask for a blueprint first. */
    boolean claimsMajority() {
        return protocol.spec().claimsMajority();
    }

    GroupDefinition<?> blueprint(int n, int groups, Class<?> values) {
        if (protocol == null) {
            protocol = Catalog.find(title).orElseThrow().load(3, Map.of());
            identity = Identity.of("simulated", 5, 3, protocol, Integer.class);
        }
        return blueprints.computeIfAbsent(
                new Key(n, groups, values), key -> new GroupDefinition<>(identity, n, groups, protocol, values, false));
    }
}
