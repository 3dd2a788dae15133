import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/**
 * LastVoting for f faults: it collects n - f estimates, takes the largest of the latest, and needs f + 1
 * acknowledgements.
 */
public final class Teak extends CoordinatedProcess<Integer, Integer> {
    record Stamped(Integer x, int ts) {}

    record Ack() {}

    Integer x;
    int ts;
    Integer vote;
    boolean commit;
    boolean ready;

    @Parameter("the number of processes that a quorum may lack")
    final int f;

    public Teak(int f) {
        this.f = f;
    }

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Acknowledge(), new Decide());
    }

    final class Collect extends ToCoordinator<Stamped> {
        @Override
        public void send(Outbox<Stamped> out) {
            out.send(coord(), new Stamped(x, ts));
        }

        @Override
        public boolean enough(Mailbox<Stamped> in) {
            return id() != coord() || in.size() >= n() - f;
        }

        @Override
        public void update(Mailbox<Stamped> in) {
            if (id() == coord() && in.size() >= n() - f) {
                vote = in.maxBy(Stamped::ts, Stamped::x).x();
                commit = true;
            }
        }
    }

    final class Propose extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id() == coord() && commit) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                x = in.from(coord());
                ts = phase() + 1;
            }
        }
    }

    final class Acknowledge extends ToCoordinator<Ack> {
        @Override
        public void send(Outbox<Ack> out) {
            if (ts == phase() + 1) {
                out.send(coord(), new Ack());
            }
        }

        @Override
        public boolean enough(Mailbox<Ack> in) {
            return id() != coord() || in.size() > f;
        }

        @Override
        public void update(Mailbox<Ack> in) {
            if (id() == coord() && in.size() > f) {
                ready = true;
            }
        }
    }

    final class Decide extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (id() == coord() && ready) {
                out.broadcast(vote);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                decide(in.from(coord()));
            }
            commit = false;
            ready = false;
        }
    }

    static final class Claims implements Specification<Teak> {
        @Override
        public void specify(Spec<Teak> spec) {
            spec.constrain("0 <= 2f < n", p -> 0 <= p.f && 2 * p.f < p.n());
            spec.invariant(
                    "a decision is locked",
                    g -> g.forAll(p -> !p.decided()
                            || g.count(q -> g.forAll(r -> r.ts < q.ts || r.x.equals(p.decision()))) > p.f))
                    .after(Teak.Decide.class);
            spec.invariant(
                    "timestamps are of earlier phases",
                    g -> g.forAll(p -> p.ts <= g.phase()))
                    .after(Teak.Decide.class);
            spec.invariant(
                    "a phase starts afresh",
                    g -> g.none(p -> p.commit || p.ready))
                    .after(Teak.Decide.class);
            Consensus.claim(spec, p -> p.x);
        }
    }
}
