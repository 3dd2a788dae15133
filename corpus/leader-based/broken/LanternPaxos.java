import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;

/** Three-round Paxos: acceptors tell all learners. */
public final class LanternPaxos extends DecidingProcess<Integer, Integer> {
    record Promise(int ballot, Integer value) {}
    Integer estimate;
    int acceptedIn;
    Optional<Integer> proposal = Optional.empty();
    Pid leader() { return rotating(phase()); }
    int ballot() { return phase() + 1; }

    @Override protected void init(Integer input) { estimate = input; }
    @Override protected List<Round<?>> rounds() { return List.of(new Prepare(), new Accept(), new Learn()); }

    final class Prepare extends Round<Promise> {
        @Override public void send(Outbox<Promise> out) {
            out.send(leader(), new Promise(acceptedIn, estimate));
        }
        @Override public void update(Mailbox<Promise> in) {
            proposal = Optional.empty();
            if (!in.isMajority()) return;
            Promise best = in.stream().min(Comparator.comparingInt(Promise::ballot)).orElseThrow();
            proposal = Optional.of(best.value());
        }
    }

    final class Accept extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            if (proposal.isPresent()) out.broadcast(proposal.get());
        }
        @Override public void update(Mailbox<Integer> in) {
            if (!in.has(leader())) return;
            estimate = in.from(leader());
            acceptedIn = ballot();
        }
    }

    final class Learn extends Round<Integer> {
        @Override public void send(Outbox<Integer> out) {
            if (acceptedIn == ballot()) out.broadcast(estimate);
        }
        @Override public void update(Mailbox<Integer> in) {
            if (in.isMajority()) decide(in.any());
        }
    }

    static final class Claims implements Specification<LanternPaxos> {
        @Override public void specify(Spec<LanternPaxos> spec) {
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.property("validity", Consensus.validity(p -> p.estimate));
        }
    }
}
