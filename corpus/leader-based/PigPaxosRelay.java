package unseen;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Objects;

/**
 * One slot of "PigPaxos: Devouring the Communication Bottlenecks in Distributed Consensus" (Charapko, Ailijiang,
 * Demirbas 2021). The leader picks a relay, which forwards phase 2a and aggregates the answers. The ballot is the phase.
 * Left out: several relay groups, and the relaying of phase 1 and of the commit.
 */
public final class PigPaxosRelay extends CoordinatedProcess<Integer, Integer> {
    record P1b(Pid from, int ballot, Integer value) {}

    record P2a(Pid relay, Integer value) {}

    Integer request;
    int ballot = -1;
    Integer value;

    P2a proposal;
    boolean committed;

    P2a relayed;
    PidSet acks = PidSet.empty();
    Pid answerTo;

    @Override
    protected void init(Integer input) {
        request = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Promise(), new ToRelay(), new FanOut(), new FanIn(), new Aggregate(), new Commit());
    }

    final class Promise extends ToCoordinator<P1b> {
        @Override
        public void send(Outbox<P1b> out) {
            out.send(coord(), new P1b(id(), ballot, value));
        }

        @Override
        public void update(Mailbox<P1b> in) {
            proposal = null;
            if (in.isMajority()) {
                Integer found = in.maxBy(P1b::ballot).value();
                proposal = new P2a(in.any().from(), Objects.requireNonNullElse(found, request));
            }
        }
    }

    final class ToRelay extends Round<P2a> {
        @Override
        public void send(Outbox<P2a> out) {
            if (proposal != null) {
                out.send(proposal.relay(), proposal);
            }
        }

        @Override
        public void update(Mailbox<P2a> in) {
            relayed = in.has(coord()) ? in.from(coord()) : null;
        }
    }

    final class FanOut extends Round<P2a> {
        @Override
        public void send(Outbox<P2a> out) {
            if (relayed != null) {
                out.broadcast(relayed);
            }
        }

        @Override
        public void update(Mailbox<P2a> in) {
            answerTo = null;
            if (!in.isEmpty()) {
                P2a m = in.any();
                ballot = phase();
                value = m.value();
                answerTo = m.relay();
            }
        }
    }

    final class FanIn extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (answerTo != null) {
                out.send(answerTo, ballot);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            acks = in.senders();
        }
    }

    final class Aggregate extends Round<PidSet> {
        @Override
        public void send(Outbox<PidSet> out) {
            if (relayed != null) {
                out.send(coord(), acks);
            }
        }

        @Override
        public void update(Mailbox<PidSet> in) {
            committed = proposal != null && in.has(proposal.relay()) && 2 * in.from(proposal.relay()).size() > n();
        }
    }

    final class Commit extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (committed) {
                out.broadcast(proposal.value());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                decide(in.from(coord()));
            }
            committed = false;
        }
    }

    static final class Claims implements Specification<PigPaxosRelay> {
        @Override
        public void specify(Spec<PigPaxosRelay> spec) {
            Consensus.claim(spec, p -> p.request);
            spec.termination("all decide")
                    .when(PerRound.coordinatorHearsMajority(p -> p.coord()))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when("all hear the relay", g -> g.forAll(r -> r.relayed == null || g.forAll(p -> g.heard(p, r))))
                    .then()
                    .when(PerRound.majority())
                    .then()
                    .when("the leader hears the relay",
                            g -> g.forAll(r -> r.relayed == null || g.heard(g.at(r.coord()), r)))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
