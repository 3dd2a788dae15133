package published;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.CoordinatedProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * CT: the coordinator votes on whatever it hears, so the first round must deliver
 * majorities. Source: Charron-Bost and Schiper, "The Heard-Of model", 2009, after Chandra
 * and Toueg.
 */
public final class StreamedCt extends CoordinatedProcess<Integer, Integer> {
    record Entry(Integer value, int age) {}

    Entry entry;
    Optional<Integer> vote = Optional.empty();

    @Override
    protected void init(Integer input) {
        entry = new Entry(input, -1);
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Estimates(), new Suggest(), new Acks());
    }

    final class Estimates extends ToCoordinator<Entry> {
        @Override
        public void send(Outbox<Entry> out) {
            out.send(coord(), entry);
        }

        @Override
        public void update(Mailbox<Entry> in) {
            vote = in.stream().max(Comparator.comparingInt(Entry::age)).map(Entry::value);
        }
    }

    final class Suggest extends FromCoordinator<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            vote.ifPresent(out::broadcast);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(coord())) {
                entry = new Entry(in.from(coord()), phase());
            }
        }
    }

    final class Acks extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(entry.age() == phase());
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (entry.age() == phase() && in.countOf(true) > n() / 2) {
                decide(entry.value());
            }
        }
    }

    static final class Claims implements Specification<StreamedCt> {
        @Override
        public void specify(Spec<StreamedCt> spec) {
            spec.assume(PerRound.majority()).in(Estimates.class);
            Consensus.claim(spec, p -> p.entry.value());
            spec.reachable("somebody decides", Consensus.someDecided());
        }
    }
}
