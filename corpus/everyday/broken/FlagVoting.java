import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** LastVoting in which a flag says whether to acknowledge. */
public final class FlagVoting extends CoordinatedProcess<Integer, Integer> {
    record State(Integer x, int ts) {}

    record Ack() {}

    Integer x;
    Integer vote;
    int ts = -1;
    boolean adopted;
    boolean ready;

    @Override
    protected void init(Integer input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Collect(), new Offer(), new Answer(), new Announce());
    }

    final class Collect extends ToCoordinator<State> {
        public void send(Outbox<State> out) { out.send(coord(), new State(x, ts)); }

        public void update(Mailbox<State> in) {
            if (in.isMajority()) vote = in.maxBy(State::ts).x();
        }
    }

    final class Offer extends FromCoordinator<Integer> {
        public void send(Outbox<Integer> out) { if (vote != null) out.broadcast(vote); }

        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                x = in.from(coord());
                ts = phase();
                adopted = true;
            }
        }
    }

    final class Answer extends ToCoordinator<Ack> {
        public void send(Outbox<Ack> out) { if (adopted) out.send(coord(), new Ack()); }

        public void update(Mailbox<Ack> in) { ready = vote != null && in.isMajority(); }
    }

    final class Announce extends FromCoordinator<Integer> {
        public void send(Outbox<Integer> out) { if (ready) out.broadcast(vote); }

        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) decide(in.from(coord()));
            vote = null;
            ready = false;
        }
    }

    static final class Claims implements Specification<FlagVoting> {
        public void specify(Spec<FlagVoting> spec) {
            Consensus.claim(spec, p -> p.x);
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
