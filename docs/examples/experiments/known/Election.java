import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import java.util.List;

/**
 * The timing of a term of Raft's leader election, for {@code catch-up: first}. A server that times out votes for
 * itself, and one that is asked before that votes for whoever asked.
 */
public final class Election extends DecidingProcess<Integer, Pid> {
    private Pid vote;

    @Override
    protected void init(Integer input) {
        vote = id();
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Wait(), new Ask(), new Count());
    }

    /** Ends at the timeout, or when a request of the next round arrives. */
    final class Wait extends Round<Pid> {
        @Override
        public void send(Outbox<Pid> out) {}

        @Override
        public void update(Mailbox<Pid> in) {}
    }

    /** Ends at once, so it hears only the request that ended the wait. */
    final class Ask extends Round<Pid> {
        @Override
        public void send(Outbox<Pid> out) {
            out.broadcast(id());
        }

        @Override
        public boolean enough(Mailbox<Pid> in) {
            return true;
        }

        @Override
        public void update(Mailbox<Pid> in) {
            Mailbox<Pid> others = in.where(sender -> !sender.equals(id()));
            vote = others.isEmpty() ? id() : others.any();
        }
    }

    final class Count extends Round<Pid> {
        @Override
        public void send(Outbox<Pid> out) {
            out.broadcast(vote);
        }

        @Override
        public boolean enough(Mailbox<Pid> in) {
            return in.exists(candidate -> 2 * in.countOf(candidate) > n());
        }

        @Override
        public void update(Mailbox<Pid> in) {
            if (enough(in) && !decided()) {
                decide(in.any(candidate -> 2 * in.countOf(candidate) > n()));
            }
        }
    }
}
