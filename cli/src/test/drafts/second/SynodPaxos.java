import dev.earshot.specs.*;
import dev.earshot.specs.heardof.PerRound;
import java.util.*;
import java.util.function.*;
import java.util.stream.*;

public class SynodPaxos extends DecidingProcess<Integer, Integer> {
    record Proposal(long ballot, int value) {}
    record Promise(long ballot, Proposal accepted) {}
    static class Acceptor {
        long promised = -1;
        Proposal accepted;
        void prepare(long ballot) { promised = Math.max(promised, ballot); }
        void accept(Proposal p) {
            if (p.ballot() >= promised) { promised = p.ballot(); accepted = p; }
        }
    }
    final Acceptor acceptor = new Acceptor();
    int input;
    Proposal proposal;
    @Override protected void init(Integer v) { input = v; }
    Pid leader() { return Pid.of(phase() % n()); }
    @Override protected List<Round<?>> rounds() { return List.of(new Prepare(), new Reply(), new Accept(), new Learn()); }
    class Prepare extends Round<Long> {
        @Override public void send(Outbox<Long> out) { if (leader().equals(id())) out.broadcast((long) phase()); }
        @Override public void update(Mailbox<Long> in) { proposal = null; in.forEach(acceptor::prepare); }
    }
    class Reply extends Round<Promise> {
        @Override public void send(Outbox<Promise> out) { if (acceptor.promised == phase()) out.send(leader(), new Promise(acceptor.promised, acceptor.accepted)); }
        @Override public void update(Mailbox<Promise> in) {
            if (in.size() < n() / 2 + 1) return;
            long highest = -1;
            int value = input;
            for (Promise p : in) {
                if (p.accepted() == null) continue;
                if (p.accepted().ballot() > highest) { highest = p.accepted().ballot(); value = p.accepted().value(); }
            }
            proposal = new Proposal(phase(), value);
        }
    }
    class Accept extends Round<Proposal> {
        @Override public void send(Outbox<Proposal> out) { if (proposal != null) out.broadcast(proposal); }
        @Override public void update(Mailbox<Proposal> in) { for (Proposal p : in) acceptor.accept(p); }
    }
    class Learn extends Round<Proposal> {
        @Override public void send(Outbox<Proposal> out) { if (acceptor.accepted != null) out.broadcast(acceptor.accepted); }
        @Override public void update(Mailbox<Proposal> in) {
            for (Proposal p : in) {
                if (in.countOf(p) > n() / 2) { decide(p.value()); break; }
            }
        }
    }
    static final class Claims implements Specification<SynodPaxos> {
        @Override public void specify(Spec<SynodPaxos> spec) {
            Consensus.claim(spec, p -> p.input);
        }
    }
}
