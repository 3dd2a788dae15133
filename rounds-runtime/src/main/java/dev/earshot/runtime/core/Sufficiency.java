package dev.earshot.runtime.core;

import dev.earshot.runtime.policy.Closing;
import dev.earshot.specs.LocalClaim;
import dev.earshot.specs.Pid;
import dev.earshot.specs.ProcessHost;
import dev.earshot.specs.RoundProcess;

/** Whether what was heard in the current round lets it close. All instances of a process share one. */
final class Sufficiency<P extends RoundProcess<?, ?>> {
    private final LocalClaim<P> enforced;
    private final Closing.Rule rule;
    private final int n;
    private final int needed;
    private final int self;
    private final Script script;
    private final Silence silence;

    Sufficiency(ProcessContext<P> context) {
        this.enforced = context.enforced;
        this.rule = context.policy.closing().rule();
        this.n = context.n;
        this.needed = context.policy.closing().needed(context.n);
        this.self = context.self.index();
        this.script = context.script;
        this.silence = context.silence;
    }

    /** Whether it may close at all, for whatever reason. */
    boolean isAllowed(ProcessHost<P> host, Inbox inbox) {
        return enforced == null || enforced.holds(host.process(), inbox.size());
    }

    /** The same as {@link #isEnough}, or else whether the missing messages are known not to exist. */
    boolean endsQuickRound(ProcessHost<P> host, int place, Inbox inbox) {
        return isEnough(host, inbox) || silence.completes(host, place, inbox);
    }

    /** Whether there is no use in waiting for more. */
    boolean isEnough(ProcessHost<P> host, Inbox inbox) {
        if (script != null) {
            return script.isComplete(host.round(), inbox.heard());
        }
        if (rule == Closing.Rule.ENOUGH) {
            return host.enough(inbox.mailbox()) || isComplete(inbox);
        }
        return rule != Closing.Rule.TIMEOUT_ONLY && isEnoughByNumber(host, inbox);
    }

    /** Whether a waiting algorithm has heard of all, so that no more messages can come than came. */
    private boolean isComplete(Inbox inbox) {
        return enforced != null && inbox.size() == n;
    }

    private boolean isEnoughByNumber(ProcessHost<P> host, Inbox inbox) {
        if ((enforced == null ? inbox.mailbox().size() : inbox.size()) >= needed) {
            return true;
        }
        boolean lead = false;
        if (rule == Closing.Rule.COORDINATOR) {
            Pid coordinator = host.process().rotating(host.process().phase());
            lead = coordinator.index() == self;
            if (!lead && inbox.mailbox().has(coordinator)) {
                return true;
            }
        }
        return (lead || inbox.mailbox().size() <= 1) && host.enough(inbox.mailbox());
    }
}
