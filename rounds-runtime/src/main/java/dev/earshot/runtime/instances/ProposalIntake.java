package dev.earshot.runtime.instances;

import dev.earshot.runtime.instances.WaitingProposals.Proposal;
import dev.earshot.runtime.wire.Reply;
import dev.earshot.specs.Pid;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** What becomes of a proposal that a member cannot take at once: a client's waits for its turn, and any other is refused. */
public final class ProposalIntake {
    /** The member that runs the instances. */
    public interface Host {
        /** Whether it will not start the instance any more. */
        boolean isOver(InstanceId name);

        /** Whether further gaps above this number could soon make it close the lowest gap. */
        boolean hasManyGapsAbove(int group, long number);

        /** Returns false, and does nothing, if it has no room for the proposal. */
        boolean take(InstanceId name, Object input, @Nullable Consumer<Reply> asker);
    }

    private final Host host;
    private final OpenInstances<?> undecided;
    private final WaitingProposals waiting;
    private final RefusedProposals refused;
    private final ProposerPositions positions;

    public ProposalIntake(Host host, OpenInstances<?> undecided, int most, long now) {
        this.host = host;
        this.undecided = undecided;
        this.waiting = new WaitingProposals(most);
        this.refused = new RefusedProposals(now);
        this.positions = new ProposerPositions(now);
    }

    /** A proposal on the connection of a client. */
    public void ofClient(InstanceId name, Object input, Consumer<Reply> client, long now) {
        enqueue(new Proposal(name, input, client), client, now);
    }

    /** A proposal of a client that does not reach this member. */
    public void forwarded(InstanceId name, Object input, Pid through, long now) {
        enqueue(new Proposal(name, input, null), through, now);
    }

    private void enqueue(Proposal it, Object proposer, long now) {
        if (!host.isOver(it.name())) {
            positions.proposed(proposer, it.name(), now);
        }
        boolean overtakes = !waiting.isEmpty() && wouldOpen(it.name());
        if ((overtakes || !take(it)) && !waiting.add(it)) {
            refuse(it.name(), it.client());
        }
    }

    private boolean take(Proposal it) {
        int group = it.name().group();
        long slowest = positions.lowest(group);
        boolean isFarAhead =
                it.name().instance() > slowest && wouldOpen(it.name()) && host.hasManyGapsAbove(group, slowest);
        return !isFarAhead && host.take(it.name(), it.input(), it.client());
    }

    private boolean wouldOpen(InstanceId name) {
        return undecided.get(name) == null && !host.isOver(name);
    }

    /** Answers that the member is full. */
    public void refuse(InstanceId name, @Nullable Consumer<Reply> asker) {
        refused.add(name);
        if (asker != null) {
            asker.accept(new Reply(name.group(), name.instance(), Reply.Kind.BUSY, 0, null));
        }
    }

    /** Whether only a lack of room has kept the member out of the instance. */
    public boolean awaitsRoom(InstanceId name) {
        return waiting.has(name) || refused.has(name);
    }

    public boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    /** The client is gone. */
    public void forget(Consumer<Reply> client) {
        waiting.forget(client);
        positions.forget(client);
    }

    /** Lets the member take the waiting proposals whose turn has come. */
    public void tick(long now) {
        refused.tick(now);
        positions.tick(now);
        waiting.offer(this::take);
    }
}
