package dev.earshot.runtime.sideline;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.Spec;
import dev.earshot.specs.lockstep.Protocol;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Recognises the algorithms that may do without a member. They claim that all decide the same input. So a smaller heard-of set
 * only chooses among values that some process has proposed. A commit protocol cannot claim that: it aborts if it misses a vote,
 * although all have voted yes. They also claim to decide after good rounds from any state, so a later phase can do what a
 * skipped one would have done.
 */
public final class ConsensusOnInputs {
    /** The answers by n. Finding one takes n phases in lock-step, and each process of each run of a study asks. */
    private static final Map<Protocol<?>, Map<Integer, Boolean>> ANSWERS =
            Collections.synchronizedMap(new WeakHashMap<>());

    private ConsensusOnInputs() {}

    /** Whether the protocol claims agreement, {@link Consensus#validity}, and a {@link LaterDecision} in a group of n. */
    public static boolean isClaimedBy(Protocol<?> protocol, int n) {
        return ANSWERS.computeIfAbsent(protocol, it -> new ConcurrentHashMap<>())
                .computeIfAbsent(n, size -> hasClaims(protocol, size));
    }

    private static boolean hasClaims(Protocol<?> protocol, int n) {
        return claimsSafety(protocol.spec()) && LaterDecision.isClaimedBy(protocol, n);
    }

    /** Whether it claims agreement and {@link Consensus#validity}. */
    public static boolean claimsSafety(Spec<?> spec) {
        return spec.agreesOnOutput()
                && spec.claims().stream()
                        .anyMatch(claim -> claim instanceof Spec.Claim.OfPair<?> pair
                                && (pair.kind() == Spec.Claim.Kind.INVARIANT || pair.kind() == Spec.Claim.Kind.PROPERTY)
                                && pair.after().isEmpty()
                                && isValidity(pair.claim()));
    }

    /** The name of a claim is the author's, and says nothing. Its serialised form names the method that has made it. */
    private static boolean isValidity(Object claim) {
        if (claim.getClass().getNestHost() != Consensus.class
                || !claim.getClass().isSynthetic()) {
            return false;
        }
        try {
            Method form = claim.getClass().getDeclaredMethod("writeReplace");
            form.setAccessible(true);
            return ((SerializedLambda) form.invoke(claim)).getImplMethodName().startsWith("lambda$validity$");
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("the claims of Consensus are not serialisable", e);
        }
    }
}
