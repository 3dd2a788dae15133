package dev.earshot.runtime.core;

import dev.earshot.runtime.policy.Closing;
import dev.earshot.runtime.progress.LiveSets;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.Spec;
import org.jspecify.annotations.NullMarked;

/**
 * Whether a process may stop waiting for those that it suspects. All its instances share one. That only makes heard-of
 * sets smaller, so it is safe for an algorithm that allows any.
 */
@NullMarked
final class SuspicionPolicy {
    private final int n;
    private final int self;
    private final LiveSets liveSets;

    /**
     * Only rounds below this one close on suspicion: a phase for each process. Later ones run as if nobody were
     * suspected. So wrong suspicions cannot spoil every phase, and nobody spins through rounds.
     */
    final long horizon;

    SuspicionPolicy(ProcessContext<?> context) {
        this.n = context.n;
        this.self = context.self.index();
        this.liveSets = context.liveSets;
        boolean allowed = context.protocol.spec().synchrony() == Spec.Synchrony.SAFE_ALWAYS
                && context.enforced == null
                && context.script == null
                && context.synchroniser == null
                && context.policy.closing().rule() != Closing.Rule.TIMEOUT_ONLY;
        RoundOrder order = context.protocol.roundOrder();
        this.horizon = allowed ? order.opening() + (long) n * order.perPhase() : 0;
    }

    /** A process that suspects too many is probably cut off itself, and gains nothing by haste. */
    boolean applies(PidSet suspected) {
        return !suspected.isEmpty() && horizon > 0 && !liveSets.isCutOff(suspected);
    }

    /**
     * Whether each other process is suspected, or has said what it has to say in the round. A message of a later round
     * does not show that, since it may have overtaken the one of this round.
     */
    boolean awaitsOnlySuspects(PidSet suspected, Peers others, Inbox inbox, int round) {
        for (int q = 0; q < n; q++) {
            if (q != self && others.reached(q) != round && !inbox.has(q) && !suspected.contains(q)) {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether nothing has come in the round, and this process has sent to suspects at most. If the coordinator is
     * suspected too, the others presumably have nothing to send either. Asking them would cost a message delay and a sync
     * in each round, and would make a live coordinator catch up before it has its quorum.
     */
    boolean isIdle(PidSet suspected, Inbox inbox, Outbound outbound) {
        return inbox.isIdle() && outbound.isOnlyFor(suspected);
    }

    /** Whether each other process is suspected or has its result. */
    boolean areOthersDone(PidSet suspected, Peers others) {
        for (int q = 0; q < n; q++) {
            if (q != self && !others.isDone(q) && !suspected.contains(q)) {
                return false;
            }
        }
        return true;
    }
}
