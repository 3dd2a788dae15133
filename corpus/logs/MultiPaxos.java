package third;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Multi-Paxos, after the TLA+ specification of Chand, Liu and Stoller (FM 2016).
 *
 * <p>One phase 1 serves all slots, and a proposer goes on proposing in its ballot. Changed: a ballot is the number of
 * the phase in which the process in turn starts it; an acceptor keeps only its last vote in each slot; a proposer's
 * commands are all its input. Left out: preemption messages.
 */
public final class MultiPaxos extends RoundProcess<Integer, Integer> {
    record Vote(int bal, Integer val) {}

    record Votes(Map<Integer, Vote> voted) {}

    record TwoA(int bal, Map<Integer, Integer> decrees) {}

    Integer command;
    boolean ambitious = true;
    int pBal = -1;
    int nextSlot;
    Map<Integer, Integer> decrees = new HashMap<>();
    int aBal = -1;
    Map<Integer, Vote> aVoted = new HashMap<>();
    Map<Integer, Integer> chosen = new HashMap<>();

    @Override
    protected void init(Integer input) {
        command = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Phase1a(), new Phase1b(), new Phase2a(), new Phase2b());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    final class Phase1a extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (ambitious && id().equals(rotating(phase()))) {
                out.broadcast(phase());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!in.isEmpty()) {
                aBal = Math.max(aBal, in.max());
            }
        }
    }

    final class Phase1b extends Round<Votes> {
        @Override
        public void send(Outbox<Votes> out) {
            if (aBal == phase()) {
                out.send(rotating(phase()), new Votes(Map.copyOf(aVoted)));
            }
        }

        @Override
        public void update(Mailbox<Votes> in) {
            if (in.isMajority()) {
                pBal = phase();
                decrees = new HashMap<>();
                nextSlot = 0;
                for (Votes promise : in) {
                    for (int slot : promise.voted().keySet()) {
                        Vote vote = promise.voted().get(slot);
                        if (in.forAll(m -> !m.voted().containsKey(slot) || m.voted().get(slot).bal() <= vote.bal())) {
                            decrees.put(slot, vote.val());
                        }
                        nextSlot = Math.max(nextSlot, slot + 1);
                    }
                }
            }
            if (pBal >= 0 && nextSlot < Integer.MAX_VALUE && coin()) {
                decrees.put(nextSlot, command);
                nextSlot++;
            }
        }
    }

    final class Phase2a extends Round<TwoA> {
        @Override
        public void send(Outbox<TwoA> out) {
            if (pBal >= 0) {
                out.broadcast(new TwoA(pBal, Map.copyOf(decrees)));
            }
        }

        @Override
        public void update(Mailbox<TwoA> in) {
            if (in.isEmpty()) {
                return;
            }
            TwoA m = in.maxBy(TwoA::bal);
            if (m.bal() >= aBal) {
                aBal = m.bal();
                for (int slot : m.decrees().keySet()) {
                    aVoted.put(slot, new Vote(m.bal(), m.decrees().get(slot)));
                }
            }
        }
    }

    final class Phase2b extends Round<Votes> {
        @Override
        public void send(Outbox<Votes> out) {
            out.broadcast(new Votes(Map.copyOf(aVoted)));
        }

        @Override
        public void update(Mailbox<Votes> in) {
            for (int slot : aVoted.keySet()) {
                Vote vote = aVoted.get(slot);
                if (in.count(m -> vote.equals(m.voted().get(slot))) > n() / 2) {
                    chosen.put(slot, vote.val());
                }
            }
            ambitious = coin();
        }
    }

    static final class Claims implements Specification<MultiPaxos> {
        @Override
        public void specify(Spec<MultiPaxos> spec) {
            spec.property(
                    "one value is chosen in a slot",
                    g -> g.forAll(p -> g.forAll(q -> p.chosen.keySet().stream()
                            .allMatch(s -> !q.chosen.containsKey(s) || p.chosen.get(s).equals(q.chosen.get(s))))));
            spec.property(
                    "only commands are chosen",
                    g -> g.forAll(p -> p.chosen.keySet().stream()
                            .allMatch(s -> g.exists(q -> q.command.equals(p.chosen.get(s))))));
            spec.reachable("a second slot is chosen", g -> g.exists(p -> p.chosen.containsKey(1)));
        }
    }
}
