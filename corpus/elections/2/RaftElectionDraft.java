import dev.earshot.specs.Consensus;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import java.util.Optional;

/**
 * The leader election of Raft (Ongaro and Ousterhout, "In Search of an Understandable Consensus Algorithm", USENIX ATC
 * 2014). A coin stands for the randomized election timeout.
 */
public final class RaftElectionDraft extends RoundProcess<Integer, Integer> {
    enum Role { FOLLOWER, CANDIDATE, LEADER }

    record Request(int term, Pid candidate) {}

    int currentTerm;
    Pid votedFor;
    Role role = Role.FOLLOWER;

    @Override
    protected void init(Integer input) {}

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Heartbeat(), new RequestVote(), new GrantVote());
    }

    private void observe(int term) {
        if (term > currentTerm) {
            currentTerm = term;
            votedFor = null;
            role = Role.FOLLOWER;
        }
    }

    final class Heartbeat extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (role == Role.LEADER) {
                out.broadcast(currentTerm);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.exists(term -> term >= currentTerm)) {
                observe(in.max());
                if (role == Role.CANDIDATE) {
                    role = Role.FOLLOWER;
                }
            } else if (role != Role.LEADER && coin()) {
                currentTerm++;
                role = Role.CANDIDATE;
                votedFor = id();
            }
        }
    }

    final class RequestVote extends Round<Request> {
        @Override
        public void send(Outbox<Request> out) {
            if (role == Role.CANDIDATE) {
                out.broadcast(new Request(currentTerm, id()));
            }
        }

        @Override
        public void update(Mailbox<Request> in) {
            if (in.isEmpty()) {
                return;
            }
            Request request = in.maxBy(Request::term);
            observe(request.term());
            if (request.term() == currentTerm && votedFor == null) {
                votedFor = request.candidate();
            }
        }
    }

    final class GrantVote extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (votedFor != null) {
                out.send(votedFor, currentTerm);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (role == Role.CANDIDATE && 2 * in.countOf(currentTerm) > n()) {
                role = Role.LEADER;
            }
        }
    }

    static final class Claims implements Specification<RaftElectionDraft> {
        @Override
        public void specify(Spec<RaftElectionDraft> spec) {
            spec.property("election safety", g -> g.forAll(p -> g.forAll(q ->
                    p.role != Role.LEADER || q.role != Role.LEADER || p.currentTerm != q.currentTerm
                            || p.id().equals(q.id()))));
            spec.reachable("a leader is elected", g -> g.exists(p -> p.role == Role.LEADER));
        }
    }
}
