package fresh;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * Paxos Commit: one instance of Paxos for the vote of each resource manager.
 *
 * <p>Source: J. Gray, L. Lamport, "Consensus on transaction commit", ACM TODS 31(1), 2006.
 *
 * <p>Left out: the registrar, the Prepare request and phase 1a (the ballot is the phase, and its leader rotates). Every
 * process is resource manager and acceptor, and phase 2b goes to all, as in Faster Paxos Commit.
 */
public final class PaxosCommit extends CoordinatedProcess<Boolean, Boolean> {
    record Accepted(int ballot, boolean prepared) {}

    boolean prepared;
    PidMap<Accepted> accepted;
    PidMap<Boolean> proposal;

    @Override
    protected void init(Boolean input) {
        prepared = input;
        accepted = PidMap.of(n(), rm -> new Accepted(-1, false));
    }

    @Override
    protected List<Round<?>> openingRounds() {
        return List.of(new BallotZero());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Phase2b(), new Phase1b(), new Phase2a());
    }

    final class BallotZero extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(prepared);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            accepted = PidMap.of(n(), rm -> in.has(rm) ? new Accepted(0, in.from(rm)) : accepted.get(rm));
            if (!prepared) {
                decide(false);
            }
        }
    }

    final class Phase2b extends Round<PidMap<Accepted>> {
        @Override
        public void send(Outbox<PidMap<Accepted>> out) {
            out.broadcast(accepted);
        }

        @Override
        public void update(Mailbox<PidMap<Accepted>> in) {
            if (PidSet.all(n()).stream().allMatch(rm -> chosen(in, rm, true))) {
                decide(true);
            } else if (PidSet.all(n()).stream().anyMatch(rm -> chosen(in, rm, false))) {
                decide(false);
            }
        }

        private boolean chosen(Mailbox<PidMap<Accepted>> in, Pid rm, boolean value) {
            return in.exists(m -> m.get(rm).ballot() >= 0
                    && m.get(rm).prepared() == value
                    && 2 * in.count(o -> o.get(rm).equals(m.get(rm))) > n());
        }
    }

    final class Phase1b extends ToCoordinator<PidMap<Accepted>> {
        @Override
        public void send(Outbox<PidMap<Accepted>> out) {
            out.send(coord(), accepted);
        }

        @Override
        public void update(Mailbox<PidMap<Accepted>> in) {
            proposal = null;
            if (in.isMajority()) {
                // a free instance gets Aborted, which is what the initial entry says
                proposal = PidMap.of(n(), rm -> in.exists(m -> m.get(rm).prepared()
                        && in.forAll(o -> o.get(rm).ballot() <= m.get(rm).ballot())));
            }
        }
    }

    final class Phase2a extends FromCoordinator<PidMap<Boolean>> {
        @Override
        public void send(Outbox<PidMap<Boolean>> out) {
            if (proposal != null) {
                out.broadcast(proposal);
            }
        }

        @Override
        public void update(Mailbox<PidMap<Boolean>> in) {
            if (in.has(coord())) {
                PidMap<Boolean> values = in.from(coord());
                accepted = PidMap.of(n(), rm -> new Accepted(phase() + 1, values.get(rm)));
            }
            proposal = null;
        }
    }

    static final class Claims implements Specification<PaxosCommit> {
        @Override
        public void specify(Spec<PaxosCommit> spec) {
            spec.property("consistency", Consensus.agreement());
            spec.step("stability", Consensus.irrevocability());
            spec.property("commit only if all prepared", g -> g.none(p -> p.decided(true)) || g.forAll(p -> p.prepared));
            spec.reachable("a commit", g -> g.exists(p -> p.decided(true)));
            spec.termination("all decide")
                    .then()
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.majority())
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
