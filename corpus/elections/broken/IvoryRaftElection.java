import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;

/** Raft election (Ongaro and Ousterhout); a phase is a term. */
public final class IvoryRaftElection extends RoundProcess<Integer, Integer> {
    enum Role { FOLLOWER, CANDIDATE, LEADER }
    Role role = Role.FOLLOWER;
    Optional<Pid> votedFor = Optional.empty();
    @Override protected Optional<Integer> output() { return Optional.empty(); }

    @Override protected void init(Integer input) {  }
    @Override protected List<Round<?>> rounds() { return List.of(new Timeout(), new Request(), new Grant()); }

    final class Timeout extends Round<Boolean> {
        @Override public void send(Outbox<Boolean> out) {

        }
        @Override public void update(Mailbox<Boolean> in) {
            role = coin() ? Role.CANDIDATE : Role.FOLLOWER;
            votedFor = Optional.empty();
        }
    }

    final class Request extends Round<Pid> {
        @Override public void send(Outbox<Pid> out) {
            if (role == Role.CANDIDATE) out.broadcast(id());
        }
        @Override public void update(Mailbox<Pid> in) {
            if (role == Role.CANDIDATE) votedFor = Optional.of(id());
            else if (!in.isEmpty()) votedFor = Optional.of(in.any());
        }
    }

    final class Grant extends Round<Boolean> {
        @Override public void send(Outbox<Boolean> out) {
            if (votedFor.isPresent()) out.send(votedFor.get(), true);
        }
        @Override public void update(Mailbox<Boolean> in) {
            if (role == Role.CANDIDATE && 2 * in.size() >= n()) role = Role.LEADER;
        }
    }

    static final class Claims implements Specification<IvoryRaftElection> {
        @Override public void specify(Spec<IvoryRaftElection> spec) {
            spec.property("election safety", g -> g.count(p -> p.role == Role.LEADER) <= 1);
        }
    }
}
