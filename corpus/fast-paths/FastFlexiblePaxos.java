package unseen;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/**
 * "Fast Flexible Paxos: Relaxing Quorum Intersection for Fast Paxos" (Howard, Charapko, Mortier 2021), with quorums
 * by size. The ballot is the phase; even ballots are fast and odd ones classic. Every process has all roles.
 * Left out: phase 1a, which closed rounds make needless, and uncoordinated recovery.
 */
public final class FastFlexiblePaxos extends CoordinatedProcess<Integer, Integer> {
    record LastVote(int vrnd, Integer vval) {}

    /** A phase 2a message; no value means "any". */
    record Order(Optional<Integer> value) {}

    @Parameter("size of a phase-1 quorum")
    final int q1;

    @Parameter("size of a classic phase-2 quorum")
    final int q2c;

    @Parameter("size of a fast phase-2 quorum")
    final int q2f;

    Integer mine;
    int vrnd = -1;
    Integer vval;
    Order cval;
    boolean open;

    public FastFlexiblePaxos(int q1, int q2c, int q2f) {
        this.q1 = q1;
        this.q2c = q2c;
        this.q2f = q2f;
    }

    @Override
    protected void init(Integer input) {
        mine = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Phase1b(), new Phase2a(), new Proposals(), new Phase2b());
    }

    boolean fastBallot() {
        return phase() % 2 == 0;
    }

    void voteFor(Integer v) {
        vrnd = phase();
        vval = v;
    }

    final class Phase1b extends ToCoordinator<LastVote> {
        @Override
        public void send(Outbox<LastVote> out) {
            out.send(coord(), new LastVote(vrnd, vval));
        }

        @Override
        public boolean enough(Mailbox<LastVote> in) {
            return !id().equals(coord()) || in.size() >= q1;
        }

        @Override
        public void update(Mailbox<LastVote> in) {
            cval = null;
            if (in.size() < q1) {
                return;
            }
            LastVote latest = in.maxBy(LastVote::vrnd);
            if (latest.vrnd() < 0) {
                cval = new Order(fastBallot() ? Optional.empty() : Optional.of(mine));
                return;
            }
            // Rule O4: a fast quorum may have voted for it, if all who are silent did.
            int silent = n() - in.size();
            Mailbox<LastVote> possible = in.where(m -> m.vrnd() == latest.vrnd() && in.countOf(m) + silent >= q2f);
            cval = new Order(Optional.of(possible.isEmpty() ? latest.vval() : possible.any().vval()));
        }
    }

    final class Phase2a extends FromCoordinator<Order> {
        @Override
        public void send(Outbox<Order> out) {
            if (cval != null) {
                out.broadcast(cval);
            }
        }

        @Override
        public void update(Mailbox<Order> in) {
            open = false;
            if (in.has(coord())) {
                Optional<Integer> value = in.from(coord()).value();
                if (value.isPresent()) {
                    voteFor(value.get());
                } else {
                    open = true;
                }
            }
        }
    }

    final class Proposals extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(mine);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (open && !in.isEmpty()) {
                voteFor(in.min());
            }
            open = false;
        }
    }

    final class Phase2b extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (vrnd == phase()) {
                out.broadcast(vval);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            int quorum = fastBallot() ? q2f : q2c;
            for (Integer v : in) {
                if (in.countOf(v) >= quorum) {
                    decide(v);
                    break;
                }
            }
        }
    }

    static final class Claims implements Specification<FastFlexiblePaxos> {
        @Override
        public void specify(Spec<FastFlexiblePaxos> spec) {
            spec.constrain("quorums exist", p -> 1 <= p.q1 && p.q1 <= p.n()
                    && 1 <= p.q2c && p.q2c <= p.n()
                    && 1 <= p.q2f && p.q2f <= p.n());
            spec.constrain("classic intersection", p -> p.q1 + p.q2c > p.n());
            spec.constrain("fast intersection", p -> p.q1 + 2 * p.q2f > 2 * p.n());
            Consensus.claim(spec, p -> p.mine);
            spec.termination("all learn")
                    .when("the coordinator hears a phase-1 quorum",
                            g -> g.forAll(p -> !p.id().equals(p.coord()) || g.heardCount(p) >= p.q1))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.uniform())
                    .when(PerRound.nonEmpty())
                    .then()
                    .when(PerRound.allButAtMost(p -> p.n() - Math.max(p.q2c, p.q2f)))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
