package dev.earshot.cli.project;

import dev.earshot.protocols.Entry;
import dev.earshot.runtime.node.ReadQuorum;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The smallest read quorum that is proved right for each algorithm of the catalogue. */
@NullMarked
final class CatalogueReadQuorums {
    /** CatalogueReadQuorumsTest proves these, so that making a project needs no solver. */
    private static final Set<String> DECIDING_BY_MAJORITY = Set.of(
            "OneThirdRule",
            "LastVoting",
            "ShortLastVoting",
            "ChandraToueg",
            "NewAlgorithm",
            "BenOr",
            "Paxos",
            "LatticeAgreement",
            "Renaming",
            "UniformReliableBroadcast",
            "LeaderLease",
            "ZabDiscovery",
            "ViewChange",
            "GossipCounter",
            "GossipRegister");

    private CatalogueReadQuorums() {}

    static ReadQuorum of(Entry entry) {
        return DECIDING_BY_MAJORITY.contains(entry.name()) ? ReadQuorum.MAJORITY : ReadQuorum.ALL;
    }
}
