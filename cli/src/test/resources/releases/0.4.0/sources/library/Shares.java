package library;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import java.util.Optional;

/** A protocol that throws at a process that hears nobody, with an invariant of one round. */
public class Shares extends RoundProcess<Integer, Integer> {
    int share;

    @Override
    protected void init(Integer input) {}

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Take(), new Spend());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    boolean takes(int heard) {
        return true;
    }

    final class Take extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(1);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (takes(in.size())) {
                share = in.min();
            }
        }
    }

    final class Spend extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {}

        @Override
        public void update(Mailbox<Integer> in) {
            share = 0;
        }
    }

    static final class Claims implements Specification<Shares> {
        @Override
        public void specify(Spec<Shares> spec) {
            spec.invariant("all is spent", g -> g.forAll(p -> p.share == 0)).after(Spend.class);
        }
    }
}
