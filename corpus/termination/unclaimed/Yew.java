import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** LastVoting in the shape of Paxos: the coordinator asks for the estimates, and acknowledgements go to all. */
public final class Yew extends CoordinatedProcess<Integer, Integer> {
    record Stamped(Integer x, int ts) {}

    record Request() {}

    Integer x;
    int ts;
    Integer vote;
    boolean commit;
    boolean asked;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Prepare(), new Collect(), new Propose(), new Confirm());
    }

    final class Prepare extends FromCoordinator<Request> {
        @Override
        public void send(Outbox<Request> out) {
            if (id() == coord()) {
                out.broadcast(new Request());
            }
        }

        @Override
        public void update(Mailbox<Request> in) {
            asked = in.has(coord());
        }
    }

    final class Collect extends ToCoordinator<Stamped> {
        @Override
        public void send(Outbox<Stamped> out) {
            if (asked) {
                out.send(coord(), new Stamped(x, ts));
            }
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
            if (asked && in.has(coord())) {
                x = in.from(coord());
                ts = phase() + 1;
            }
        }
    }

    final class Confirm extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (ts == phase() + 1) {
                out.broadcast(x);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isMajority()) {
                decide(in.any());
            }
            commit = false;
        }
    }

    static final class Claims implements Specification<Yew> {
        @Override
        public void specify(Spec<Yew> spec) {
            spec.invariant(
                    "a decision is locked",
                    g -> g.forAll(p -> !p.decided()
                            || 2 * g.count(q -> g.forAll(r -> r.ts < q.ts || r.x.equals(p.decision()))) > g.n()))
                    .after(Yew.Confirm.class);
            spec.invariant(
                    "timestamps are of earlier phases",
                    g -> g.forAll(p -> p.ts <= g.phase()))
                    .after(Yew.Confirm.class);
            spec.invariant(
                    "a phase starts afresh",
                    g -> g.none(p -> p.commit))
                    .after(Yew.Confirm.class);
            Consensus.claim(spec, p -> p.x);
        }
    }
}
