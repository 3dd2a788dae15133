package dev.earshot.runtime.node;

import dev.earshot.runtime.identity.Identity;
import dev.earshot.runtime.journal.JournalCodecs;
import dev.earshot.runtime.wire.Wire;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.sampling.PartitionedRuns;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What all members of a group have in common, with everything that is costly to derive from the algorithm. Machines
 * that share a blueprint must run on one thread.
 *
 * @param <P> the process
 * @hidden
 */
@Internal
@NullMarked
public final class GroupDefinition<P extends RoundProcess<?, ?>> {
    final int n;
    final int groups;
    final Protocol<P> protocol;
    final Wire wire;

    /** Null if the program states none. */
    final @Nullable ReadQuorum readQuorum;

    private final Class<?> values;
    private @Nullable JournalCodecs codecs;
    private @Nullable Boolean hasMinorityRun;

    /**
     * For this many groups of the same n members.
     *
     * @param values what the type parameter of the algorithm stands for
     * @param delays whether messages carry injected delays, as between members with a {@link Probe}
     * @throws dev.earshot.specs.ProtocolException if inputs, messages or results cannot be written as bytes
     */
    public GroupDefinition(String name, int n, int groups, Protocol<P> protocol, Class<?> values, boolean delays) {
        this(Identity.of(name, n, groups, protocol, values), n, groups, protocol, values, delays);
    }

    /** For this many groups of the same n members, with an identity that is made already. */
    public GroupDefinition(
            Identity identity, int n, int groups, Protocol<P> protocol, Class<?> values, boolean delays) {
        this.n = n;
        this.groups = groups;
        this.protocol = protocol;
        this.wire = new Wire(identity, n, groups, protocol, values, delays);
        this.values = values;
        this.readQuorum = null;
    }

    private GroupDefinition(GroupDefinition<P> other, @Nullable ReadQuorum readQuorum) {
        this.n = other.n;
        this.groups = other.groups;
        this.protocol = other.protocol;
        this.wire = other.wire;
        this.values = other.values;
        this.readQuorum = readQuorum;
    }

    /** A copy for members with this setting; with null, the claims of the algorithm decide. */
    public GroupDefinition<P> withReadQuorum(@Nullable ReadQuorum quorum) {
        return new GroupDefinition<>(this, quorum);
    }

    /** Made on demand, since a member without a journal may have states that cannot be stored. */
    JournalCodecs codecs() {
        if (codecs == null) {
            codecs = JournalCodecs.of(protocol, values);
        }
        return codecs;
    }

    /** Whether some partitioned run of this group gives a minority a result. All members execute the same runs. */
    boolean hasMinorityRun() {
        if (hasMinorityRun == null) {
            Protocol<P> claiming = protocol.withClaims(spec -> {
                spec.include(protocol.spec(), any -> true);
                spec.decidesByMajority();
            });
            // without that entry, the algorithm may hang on made-up inputs
            hasMinorityRun = wire.own().hasBehaviour()
                    && PartitionedRuns.search(size -> size == n ? List.of(claiming) : List.of(), () -> false)
                            .isPresent();
        }
        return hasMinorityRun;
    }

    /** The binary form of frames, requests and replies. */
    public Wire wire() {
        return wire;
    }
}
