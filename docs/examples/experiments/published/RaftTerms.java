import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import java.util.List;

/**
 * The timing of Raft's leader election, for {@code catch-up: first} and {@code order: fifo}. A server that times out
 * begins the next term and votes for itself. One that is asked before that votes for whoever asked. Both restart their
 * timers. A result is the first leader that the server learns of; later terms may have other leaders.
 */
public final class RaftTerms extends CoordinatedProcess<Integer, Pid> {
    private Pid candidate;

    @Override
    protected void init(Integer input) {
        candidate = id();
    }

    /** The candidate for which this server votes; in phase 0, the old leader. */
    @Override
    public Pid coord() {
        return phase() == 0 ? inTurn(n() - 1) : candidate;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Term(), new RequestVote());
    }

    /** Its timeout is the election timeout. Phase 0 is the term of the old leader, in which nobody votes. */
    final class Term extends Round<Pid> {
        @Override
        public void send(Outbox<Pid> out) {
            if (phase() > 0) {
                out.broadcast(candidate);
            }
        }

        @Override
        public boolean enough(Mailbox<Pid> in) {
            return in.exists(vote -> 2 * in.countOf(vote) > n());
        }

        @Override
        public void update(Mailbox<Pid> in) {
            if (!decided() && enough(in)) {
                decide(in.any(vote -> 2 * in.countOf(vote) > n()));
            }
        }
    }

    /** Takes no time, so a server hears another one only if that server's request has ended its term. */
    final class RequestVote extends Round<Pid> {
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
            Mailbox<Pid> requests = in.where(sender -> !sender.equals(id()));
            candidate = requests.isEmpty() ? id() : requests.any();
        }
    }
}
