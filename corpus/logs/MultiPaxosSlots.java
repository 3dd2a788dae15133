package unseen;

import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Multi-Paxos, after "Formal Verification of Multi-Paxos for Distributed Consensus" (Chand, Liu, Stoller 2016).
 * One phase 1 covers all slots, and a leader adds its command in the first free slot.
 * Left out: preemption messages (the ballot is the phase), and a log of unbounded length (it has n slots).
 */
public final class MultiPaxosSlots extends CoordinatedProcess<Integer, Integer> {
    record Votes(int[] bal, int[] val) {}

    record Decrees(int count, int[] val) {}

    int command;
    int maxBal = -1;
    int[] votedBal;
    int[] votedVal;
    int proposed;
    int[] proposal;
    boolean[] learnt;
    int[] chosen;

    @Override
    protected void init(Integer input) {
        command = input;
        votedBal = new int[n()];
        Arrays.fill(votedBal, -1);
        votedVal = new int[n()];
        proposal = new int[n()];
        learnt = new boolean[n()];
        chosen = new int[n()];
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Phase1a(), new Phase1b(), new Phase2a(), new Phase2b());
    }

    final class Phase1a extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id().equals(coord())) {
                out.broadcast(phase());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord()) && in.from(coord()) > maxBal) {
                maxBal = in.from(coord());
            }
        }
    }

    final class Phase1b extends ToCoordinator<Votes> {
        @Override
        public void send(Outbox<Votes> out) {
            if (maxBal == phase()) {
                out.send(coord(), new Votes(votedBal.clone(), votedVal.clone()));
            }
        }

        @Override
        public void update(Mailbox<Votes> in) {
            proposed = 0;
            if (!in.isMajority()) {
                return;
            }
            // An acceptor votes for a prefix of the slots, so the votes have no holes.
            for (int s = 0; s < n(); s++) {
                final int slot = s;
                Votes best = in.maxBy(m -> m.bal()[slot]);
                proposed = s + 1;
                if (best.bal()[s] < 0) {
                    proposal[s] = command;
                    break;
                }
                proposal[s] = best.val()[s];
            }
        }
    }

    final class Phase2a extends FromCoordinator<Decrees> {
        @Override
        public void send(Outbox<Decrees> out) {
            if (proposed > 0) {
                out.broadcast(new Decrees(proposed, proposal.clone()));
            }
        }

        @Override
        public void update(Mailbox<Decrees> in) {
            if (!in.has(coord())) {
                return;
            }
            Decrees d = in.from(coord());
            maxBal = phase();
            for (int s = 0; s < n() && s < d.count(); s++) {
                votedBal[s] = phase();
                votedVal[s] = d.val()[s];
            }
        }
    }

    final class Phase2b extends Round<Votes> {
        @Override
        public void send(Outbox<Votes> out) {
            out.broadcast(new Votes(votedBal.clone(), votedVal.clone()));
        }

        @Override
        public void update(Mailbox<Votes> in) {
            for (int s = 0; s < n(); s++) {
                final int slot = s;
                Mailbox<Votes> current = in.where(m -> m.bal()[slot] == phase());
                if (current.isMajority()) {
                    learnt[s] = true;
                    chosen[s] = current.any().val()[s];
                }
            }
        }
    }

    static final class Claims implements Specification<MultiPaxosSlots> {
        @Override
        public void specify(Spec<MultiPaxosSlots> spec) {
            spec.property("agreement", g -> g.forAll(p -> g.forAll(q -> IntStream.range(0, g.n())
                    .allMatch(s -> !p.learnt[s] || !q.learnt[s] || p.chosen[s] == q.chosen[s]))));
            spec.property("validity", g -> g.forAll(p -> IntStream.range(0, g.n())
                    .allMatch(s -> !p.learnt[s] || g.exists(q -> q.command == p.chosen[s]))));
            spec.step("irrevocability", (old, now) -> old.forAll(p -> IntStream.range(0, old.n())
                    .allMatch(s -> !p.learnt[s] || now.at(p).learnt[s] && now.at(p).chosen[s] == p.chosen[s])));
            spec.termination("the first slot is learnt")
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.majority())
                    .then("all have learnt it", g -> g.forAll(p -> p.learnt[0]));
        }
    }
}
