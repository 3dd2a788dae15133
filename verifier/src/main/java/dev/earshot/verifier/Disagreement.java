package dev.earshot.verifier;

import dev.earshot.specs.api.Internal;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;

/** A claim was proved, and a run that the real code executed breaks it: one of the two is an error of Earshot. */
public final class Disagreement extends AssertionError {
    private static final long serialVersionUID = 1L;

    private final transient Protocol<?> protocol;
    private final String claim;
    private final transient Trace trace;

    /**
     * @param protocol as it ran, with its parameters
     * @param claim the name of the claim, as reports show it
     * @param trace an executed run from an initial state in which it is false
     * @hidden
     */
    @Internal
    public Disagreement(Protocol<?> protocol, String claim, Trace trace) {
        super("\"" + claim + "\" of " + protocol.name() + " is proved for all n, but a run of the code among "
                + trace.schedule().n() + " processes, executed in lock-step, breaks it;"
                + " this is a bug in Earshot, so rely on neither result; please report it with the run\n"
                + trace.table());
        this.protocol = protocol;
        this.claim = claim;
        this.trace = trace;
    }

    /** The protocol as it ran, with its parameters. */
    public Protocol<?> protocol() {
        return protocol;
    }

    /** The name of the claim, as reports show it. */
    public String claim() {
        return claim;
    }

    /** The run that breaks it. */
    public Trace trace() {
        return trace;
    }
}
