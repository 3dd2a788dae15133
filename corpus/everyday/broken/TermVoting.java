import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/** Three rounds, in the vocabulary of Raft. */
public final class TermVoting extends CoordinatedProcess<Integer, Integer> {
    record Entry(int command, int term) {}

    record Append(int command, int term) {}

    int command;
    int term = -1;
    Entry chosen;

    @Override
    protected void init(Integer input) {
        command = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Elect(), new Replicate(), new Apply());
    }

    final class Elect extends ToCoordinator<Entry> {
        @Override
        public void send(Outbox<Entry> out) {
            out.send(coord(), new Entry(command, term));
        }

        @Override
        public void update(Mailbox<Entry> in) {
            chosen = in.isMajority() ? in.maxBy(Entry::term) : null;
        }
    }

    final class Replicate extends FromCoordinator<Append> {
        @Override
        public void send(Outbox<Append> out) {
            if (chosen == null) {
                return;
            }
            int t = chosen.term() < 0 ? phase() : chosen.term();
            out.broadcast(new Append(chosen.command(), t));
        }

        @Override
        public void update(Mailbox<Append> in) {
            fresh = in.has(coord());
            if (fresh) {
                Append a = in.from(coord());
                command = a.command();
                term = a.term();
            }
        }
    }

    boolean fresh;

    final class Apply extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (fresh) {
                out.broadcast(command);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.isMajority()) {
                decide(in.any());
            }
        }
    }

    static final class Claims implements Specification<TermVoting> {
        @Override
        public void specify(Spec<TermVoting> spec) {
            Consensus.claim(spec, p -> p.command);
            spec.reachable("one decides before another", Consensus.someDecided());
        }
    }
}
