package library;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/**
 * Has a mutable field of each kind, and aliases. It changes them in each round in which it hears all, and after three
 * such rounds decides a text that shows them. The text is the same at all processes.
 */
public final class Tally extends DecidingProcess<Integer, String> {
    enum Stage {
        FIRST,
        SECOND,
        THIRD
    }

    record Entry(UUID id, Instant at, List<Integer> amounts) {}

    static final class Counter {
        long sum;
    }

    Entry own;
    List<Integer> amounts = new ArrayList<>();
    List<Integer> alias = amounts;
    List<Integer> shown = Collections.unmodifiableList(amounts);
    Integer[] cells = {0, 0, 0};
    List<Integer> ofCells = Arrays.asList(cells);
    Counter counter = new Counter();
    Counter sameCounter = counter;
    Set<Integer> descending = new TreeSet<>(Comparator.reverseOrder());
    Map<Pid, Entry> entries = new HashMap<>();
    Set<Stage> stages = EnumSet.noneOf(Stage.class);
    Deque<Integer> latestFirst = new ArrayDeque<>();
    BitSet bits = new BitSet();
    Optional<PidSet> heard = Optional.empty();
    OptionalInt last = OptionalInt.empty();

    @Override
    protected void init(Integer input) {
        own = new Entry(new UUID(7, input), Instant.ofEpochSecond(input, 5), new ArrayList<>(List.of(input)));
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Count());
    }

    final class Count extends Round<Entry> {
        @Override
        public void send(Outbox<Entry> out) {
            out.broadcast(own);
        }

        @Override
        public void update(Mailbox<Entry> in) {
            int step = stages.size();
            if (in.size() < n() || step == 3) {
                return;
            }
            Pid sender = Pid.of(step % n());
            int amount = in.from(sender).amounts().get(0);
            amounts.add(amount);
            cells[step] = amount;
            counter.sum += amount;
            descending.add(amount);
            entries.put(sender, in.from(sender));
            stages.add(Stage.values()[step]);
            latestFirst.push(amount);
            bits.set(2 * step);
            if (step == 2) {
                Entry first = entries.get(Pid.of(0));
                decide(alias + " " + shown + " " + ofCells + " " + sameCounter.sum + " " + descending + " " + first.id()
                        + " " + first.at() + " " + stages + " " + latestFirst + " " + bits + " "
                        + heard.orElseThrow().size() + " " + last.getAsInt());
            }
            heard = Optional.of(in.senders());
            last = OptionalInt.of(amount);
        }
    }

    static final class Claims implements Specification<Tally> {
        @Override
        public void specify(Spec<Tally> spec) {
            spec.invariant("aliases stay", g -> g.forAll(p -> p.alias.size() == p.stages.size()));
        }
    }
}
