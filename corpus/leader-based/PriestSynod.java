package published;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;

/**
 * The basic Synod protocol, with votes sent to all. Source: Lamport, "The Part-Time
 * Parliament", 1998.
 */
public final class PriestSynod extends CoordinatedProcess<Integer, Integer> {
    record LastVote(int ballot, int decree) {}

    int wish;
    int nextBal = -1;
    int prevBal = -1;
    int prevDec;
    int decree;
    boolean polling;

    @Override
    protected void init(Integer input) {
        wish = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new NextBallot(), new Respond(), new BeginBallot(), new Voted());
    }

    final class NextBallot extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id().equals(coord())) {
                out.broadcast(phase());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord()) && in.from(coord()) > nextBal) {
                nextBal = in.from(coord());
            }
        }
    }

    final class Respond extends ToCoordinator<LastVote> {
        @Override
        public void send(Outbox<LastVote> out) {
            if (nextBal == phase()) {
                out.send(coord(), new LastVote(prevBal, prevDec));
            }
        }

        @Override
        public void update(Mailbox<LastVote> in) {
            polling = in.isMajority();
            if (polling) {
                LastVote max = in.maxBy(LastVote::ballot);
                decree = max.ballot() < 0 ? wish : max.decree();
            }
        }
    }

    final class BeginBallot extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (polling) {
                out.broadcast(decree);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord()) && nextBal == phase()) {
                prevBal = nextBal;
                prevDec = in.from(coord());
            }
        }
    }

    final class Voted extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (prevBal == phase()) {
                out.broadcast(prevDec);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isMajority()) {
                decide(in.any());
            }
        }
    }

    static final class Claims implements Specification<PriestSynod> {
        @Override
        public void specify(Spec<PriestSynod> spec) {
            Consensus.claim(spec, p -> p.wish);
            spec.termination("all decide")
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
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
