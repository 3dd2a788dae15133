package dev.earshot.runtime.node;

import dev.earshot.runtime.wire.Wire;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import org.jspecify.annotations.NullMarked;

/**
 * What all members of a group have in common, with everything that is costly to derive from the algorithm. Machines
 * that share a blueprint must run on one thread.
 *
 * @param <P> the process
 * @hidden
 */
@Internal
@NullMarked
public final class Blueprint<P extends RoundProcess<?, ?>> {
    final int n;
    final int groups;
    final Protocol<P> protocol;
    final Class<?> values;
    final Wire wire;

    /**
     * For this many groups of the same n members.
     *
     * @param values what the type parameter of the algorithm stands for
     * @param delays whether messages carry injected delays, as between members with a {@link Probe}
     * @throws dev.earshot.specs.ProtocolException if inputs, messages or results cannot be written as bytes
     */
    public Blueprint(String name, int n, int groups, Protocol<P> protocol, Class<?> values, boolean delays) {
        this.n = n;
        this.groups = groups;
        this.protocol = protocol;
        this.values = values;
        this.wire = new Wire(name, n, groups, protocol, values, delays);
    }

    /** The binary form of frames, requests and replies. */
    public Wire wire() {
        return wire;
    }
}
