import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** The wheel: a quorum is the hub p0 with any other process, or the whole rim. */
public final class HubAndRim extends CoordinatedProcess<Integer, Integer> {
    record Memo(Integer value, int turn) {}

    Integer value;
    int turn = -1;
    Integer choice;
    boolean done;

    boolean isQuorum(PidSet who) {
        if (who.contains(Pid.of(0))) {
            return who.size() >= 2;
        }
        return who.size() == n() - 1;
    }

    @Override
    protected void init(Integer input) {
        value = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Ask(), new Tell(), new Echo(), new Finish());
    }

    final class Ask extends Round<Memo> {
        @Override
        public void send(Outbox<Memo> out) {
            out.send(coord(), new Memo(value, turn));
        }

        @Override
        public void update(Mailbox<Memo> in) {
            if (id() == coord() && isQuorum(in.senders())) {
                choice = in.maxBy(Memo::turn).value();
            }
        }
    }

    final class Tell extends FromCoordinator<Memo> {
        @Override
        public void send(Outbox<Memo> out) {
            if (choice != null) {
                out.broadcast(new Memo(choice, phase()));
            }
        }

        @Override
        public void update(Mailbox<Memo> in) {
            if (in.has(coord())) {
                var memo = in.from(coord());
                value = memo.value();
                turn = memo.turn();
            }
        }
    }

    final class Echo extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (turn == phase()) {
                out.send(coord(), value);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            done = isQuorum(in.senders());
        }
    }

    final class Finish extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (done) {
                out.broadcast(choice);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                decide(in.from(coord()));
            }
            choice = null;
            done = false;
        }
    }

    static final class Claims implements Specification<HubAndRim> {
        @Override
        public void specify(Spec<HubAndRim> spec) {
            spec.constrain("a rim of two or more", p -> p.n() >= 3);
            Consensus.claim(spec, p -> p.value);
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
