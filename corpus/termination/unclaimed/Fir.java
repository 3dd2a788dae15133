import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** LastVoting with a fifth round, in which all who have decided pass the decision on. */
public final class Fir extends CoordinatedProcess<Integer, Integer> {
    record Stamped(Integer x, int ts) {}

    record Ack() {}

    Integer x;
    int ts;
    Integer vote;
    boolean commit;
    boolean ready;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Propose(), new Acknowledge(), new Decide(), new Relay());
    }

    final class Collect extends ToCoordinator<Stamped> {
        @Override
        public void send(Outbox<Stamped> out) {
            out.send(coord(), new Stamped(x, ts));
        }

        @Override
        public void update(Mailbox<Stamped> in) {
            if (id() == coord() && in.isMajority()) {
                vote = in.maxBy(Stamped::ts).x();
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
        public void update(Mailbox<Ack> in) {
            if (id() == coord() && in.isMajority()) {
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

    final class Relay extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (decided()) {
                out.broadcast(decision());
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!decided() && !in.isEmpty()) {
                decide(in.any());
            }
        }
    }

    static final class Claims implements Specification<Fir> {
        @Override
        public void specify(Spec<Fir> spec) {
            spec.invariant(
                    "a decision is locked",
                    g -> g.forAll(p -> !p.decided()
                            || 2 * g.count(q -> g.forAll(r -> r.ts < q.ts || r.x.equals(p.decision()))) > g.n()))
                    .after(Fir.Relay.class);
            spec.invariant(
                    "timestamps are of earlier phases",
                    g -> g.forAll(p -> p.ts <= g.phase()))
                    .after(Fir.Relay.class);
            spec.invariant(
                    "a phase starts afresh",
                    g -> g.none(p -> p.commit || p.ready))
                    .after(Fir.Relay.class);
            Consensus.claim(spec, p -> p.x);
        }
    }
}
