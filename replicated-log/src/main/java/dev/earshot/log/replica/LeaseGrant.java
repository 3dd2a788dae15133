package dev.earshot.log.replica;

import org.jspecify.annotations.Nullable;

/**
 * A member's side of a lease: for a while, it takes part in slots only at the word of the holder. The protocol sees
 * that as lost messages, so a broken promise could make a read stale, but could not split the log.
 */
final class LeaseGrant {
    private final ReplicaHost host;
    private final ReplicatedState state;
    private boolean isGiven;
    private @Nullable String holder;
    private long until;
    private long foundingTicket;

    LeaseGrant(ReplicaHost host, ReplicatedState state) {
        this.host = host;
        this.state = state;
    }

    /** Promises are not stored, so after a restart the member follows nobody until any of them is over. */
    void restarted() {
        isGiven = true;
        until = host.now() + host.settings.promise();
    }

    /** Until this ticket is durable, a restart would leave the member blank, and it would not wait for its promise. */
    void founded(long ticket) {
        foundingTicket = ticket;
    }

    /** Gives or renews the promise if it can, and returns its length or 0. */
    long give(String to) {
        if (!allows(to) || foundingTicket > host.synced()) {
            return 0;
        }
        isGiven = true;
        holder = to;
        until = host.now() + host.settings.promise();
        return host.settings.promise();
    }

    /** Whether this member may act in a slot at the word of that one, which may be itself. */
    boolean allows(String name) {
        isGiven &= host.now() - until < 0;
        return !isGiven || name.equals(holder) || (holder == null && isAlone());
    }

    private boolean isAlone() {
        return state.membership.eras().stream().allMatch(era -> era.voters().size() == 1);
    }
}
