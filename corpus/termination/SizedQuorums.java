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

/** LastVoting with one quorum size for reading and another for writing. */
public final class SizedQuorums<V> extends CoordinatedProcess<V, V> {
    record Stamped<V>(V x, int ts) {}

    @Parameter("how many estimates the coordinator reads")
    final int read;

    @Parameter("how many acknowledgements it waits for")
    final int write;

    V x;
    int ts;
    V vote;
    boolean ready;

    public SizedQuorums(int read, int write) {
        this.read = read;
        this.write = write;
    }

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Read(), new Write(), new Count(), new Announce());
    }

    final class Read extends Round<Stamped<V>> {
        @Override
        public void send(Outbox<Stamped<V>> out) {
            out.send(coord(), new Stamped<>(x, ts));
        }

        @Override
        public void update(Mailbox<Stamped<V>> in) {
            if (id() == coord() && in.size() >= read) {
                vote = in.maxBy(Stamped::ts).x();
            }
        }
    }

    final class Write extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (vote != null) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.has(coord())) {
                x = in.from(coord());
                ts = phase() + 1;
            }
        }
    }

    final class Count extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.send(coord(), ts == phase() + 1);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            ready = vote != null && in.count(ok -> ok) >= write;
        }
    }

    final class Announce extends FromCoordinator<V> {
        @Override
        public void send(Outbox<V> out) {
            if (ready) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<V> in) {
            if (in.has(coord())) {
                decide(in.from(coord()));
            }
            vote = null;
            ready = false;
        }
    }

    static final class Claims<V> implements Specification<SizedQuorums<V>> {
        @Override
        public void specify(Spec<SizedQuorums<V>> spec) {
            spec.constrain("quorums fit", p -> p.read <= p.n() && p.write <= p.n());
            spec.constrain("quorums meet", p -> p.read + p.write > p.n());
            Consensus.claim(spec, p -> p.x);
            spec.termination("all decide")
                    .when("a read quorum is heard", g -> g.forAll(p -> g.heardCount(g.at(p.coord())) >= p.read))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then()
                    .when("a write quorum is heard", g -> g.forAll(p -> g.heardCount(g.at(p.coord())) >= p.write))
                    .then()
                    .when(PerRound.coordinatorHeardByAll(p -> p.coord()))
                    .then("all have decided", Consensus.allDecided());
        }
    }
}
