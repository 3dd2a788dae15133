package dev.earshot.runtime.node;

import dev.earshot.runtime.wire.InstanceSet;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** What must hold at the steps of a member. Each check is always on, and takes a few comparisons. */
@NullMarked
final class NodeAssertions {
    private final int self;
    private final BooleanSupplier synced;

    /** @param synced whether all that may be relied on is durable */
    NodeAssertions(int self, BooleanSupplier synced) {
        this.self = self;
        this.synced = synced;
    }

    private void require(boolean holds, String invariant, long witness) {
        if (!holds) {
            throw new InvariantViolation(self, invariant, witness);
        }
    }

    void timePasses(long nanos) {
        require(nanos >= 0, "the clock never goes back", nanos);
    }

    void starts(long instance, InstanceSet barred) {
        require(!barred.contains(instance, instance), "no instance starts in which it may have voted before", instance);
    }

    void messagesLeave(int to) {
        require(synced.getAsBoolean(), "no message leaves before the journal is synced", to);
    }

    void hellosLeave(boolean admissionSynced, long position) {
        require(admissionSynced, "no hello leaves before the admission state is synced", position);
    }

    void resultLeaves(long instance) {
        require(synced.getAsBoolean(), "no result leaves before the journal is synced", instance);
    }

    void hasOutcome(long instance, boolean wasUndecided) {
        require(wasUndecided, "an instance has one outcome", instance);
    }

    void proposalOpens(int undecided, long most) {
        require(undecided <= most, "the undecided instances are bounded", undecided);
    }

    void groupHolds(int live, long mostLive, int early, long mostEarly) {
        require(live <= mostLive, "the live instances of a group are bounded", live);
        require(early <= mostEarly, "the early messages of a group are bounded", early);
    }

    void turnEnds(int undecided, int live) {
        require(undecided <= live, "every undecided instance is running", undecided);
    }
}
