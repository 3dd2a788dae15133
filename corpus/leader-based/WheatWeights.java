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

/**
 * The crash-tolerant weighted quorums of "Separating the WHEAT from the Chaff" (Sousa, Bessani 2015), with f spare
 * replicas: of n = 3f + 1, the first f have two votes and the others one, and a quorum has 2f + 1 votes.
 * Left out: other numbers of spares, the Byzantine mode, tentative execution, and all instances but one.
 */
public final class WheatWeights extends CoordinatedProcess<Long, Long> {
    record StopData(boolean heavy, int regency, long value) {}

    record Accept(boolean heavy, long value) {}

    @Parameter("crashes")
    final int f;

    long value;
    int regency = -1;
    boolean leads;
    long proposal;

    public WheatWeights(int f) {
        this.f = f;
    }

    @Override
    protected void init(Long input) {
        value = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Synchronize(), new Propose(), new Accepting());
    }

    boolean heavy() {
        return position() < f;
    }

    int quorum() {
        return 2 * f + 1;
    }

    final class Synchronize extends Round<StopData> {
        @Override
        public void send(Outbox<StopData> out) {
            out.send(coord(), new StopData(heavy(), regency, value));
        }

        @Override
        public void update(Mailbox<StopData> in) {
            int votes = 0;
            for (StopData m : in) {
                votes += m.heavy() ? 2 : 1;
            }
            leads = votes >= quorum();
            if (leads) {
                proposal = in.maxBy(StopData::regency).value();
            }
        }
    }

    final class Propose extends FromCoordinator<Long> {
        @Override
        public void send(Outbox<Long> out) {
            if (leads) {
                out.broadcast(proposal);
            }
        }

        @Override
        public void update(Mailbox<Long> in) {
            if (in.has(coord())) {
                value = in.from(coord());
                regency = phase();
            }
        }
    }

    final class Accepting extends Round<Accept> {
        @Override
        public void send(Outbox<Accept> out) {
            if (regency == phase()) {
                out.broadcast(new Accept(heavy(), value));
            }
        }

        @Override
        public void update(Mailbox<Accept> in) {
            if (in.size() + in.count(Accept::heavy) >= quorum()) {
                decide(in.any().value());
            }
        }
    }

    static final class Claims implements Specification<WheatWeights> {
        @Override
        public void specify(Spec<WheatWeights> spec) {
            spec.constrain("f spare replicas", p -> p.f >= 0 && p.n() == 3 * p.f + 1);
            Consensus.claim(spec, p -> p.value);
            spec.termination("all decide despite f silent replicas")
                    .when(PerRound.allButAtMost(p -> p.f))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when(PerRound.allButAtMost(p -> p.f))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
