package dev.earshot.runtime.node;

import dev.earshot.runtime.core.ProcessContext;
import dev.earshot.runtime.core.UnwritableValueException;
import dev.earshot.specs.PidSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Whether a member takes an instance that a majority has not started to have no result. Reads, catching up and journals
 * in doubt rely on that. A member has no verifier, so it checks the claim twice:
 *
 * <ul>
 *   <li>At its start it executes partitioned runs. If one refutes the claim, it does so at all members, and none relies on it.
 *   <li>Otherwise its peers rely on the claim, so a step that gets a result from a minority fails.
 * </ul>
 */
@NullMarked
final class MajorityReliance implements BooleanSupplier {
    private final String claim;
    private final int n;
    private final Notices notices;
    private boolean relies;

    MajorityReliance(GroupDefinition<?> group, ProcessContext<?> context, Notices notices) {
        boolean isClaimed = group.protocol.spec().claimsMajority();
        this.claim = (isClaimed ? "decidesByMajority() of " : "ReadQuorum.MAJORITY for ") + group.protocol.name();
        this.n = group.n;
        this.notices = notices;
        this.relies = group.readQuorum == null ? isClaimed : group.readQuorum == ReadQuorum.MAJORITY;
        if ((isClaimed || relies) && group.hasMinorityRun()) {
            distrust("a minority gets a result in a partitioned run");
        } else if (isClaimed || relies) {
            context.checkSources(this::requireMajority);
        }
    }

    private void requireMajority(PidSet sources) {
        if (2 * sources.size() <= n) {
            String evidence = "depends on only " + sources.size() + " of " + n + " processes";
            distrust("a result " + evidence);
            throw new UnwritableValueException(
                    "report its result",
                    "it " + evidence + ", and the other members rely on " + claim + "; remove that at all members",
                    null);
        }
    }

    private void distrust(String reason) {
        if (relies) {
            notices.warn("finds " + claim + " false, since " + reason
                    + "; its reads wait for all members, and a lost journal for the operator");
        }
        relies = false;
    }

    @Override
    public boolean getAsBoolean() {
        return relies;
    }
}
