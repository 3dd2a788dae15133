package dev.earshot.experiments;

import dev.earshot.specs.lockstep.Protocol;

/** Where algorithms come from. */
@FunctionalInterface
public interface ProtocolSource {
    /**
     * The algorithm with this name, perhaps with parameters, for a group of n.
     *
     * @throws IllegalArgumentException if there is none, listing the known names
     */
    Protocol<?> find(String text, int n);
}
