package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A process with collections in its fields and messages, whose update a test supplies. */
public abstract class Keeping<V extends Comparable<V>> extends RoundProcess<V, V> {
    public record M<V>(Set<V> seen, Map<Pid, Integer> clock, List<V> log) {}

    public final class Votes {
        public final Set<Pid> from = new HashSet<>();
        public int highest;

        public Votes() {}

        public void add(Pid voter, int weight) {
            from.add(voter);
            highest = Math.max(highest, weight);
        }

        public boolean isQuorum() {
            return 2 * from.size() > n();
        }
    }

    public Votes votes = new Votes();
    public Votes former;
    public V x;
    public int i;
    public Set<V> seen = new HashSet<>();
    public Set<V> spare = Set.of();
    public final Map<Pid, Integer> clock = new HashMap<>();
    public final Map<Integer, Set<Pid>> voters = new TreeMap<>();
    public List<V> log = new ArrayList<>();
    public int[] missed;

    protected Keeping() {}

    @Override
    protected void init(V input) {
        x = input;
        seen.add(input);
        clock.put(id(), 0);
        missed = new int[n()];
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Exchange());
    }

    @Override
    protected Optional<V> output() {
        return Optional.empty();
    }

    protected abstract void update(Mailbox<M<V>> in);

    final class Exchange extends Round<M<V>> {
        @Override
        public void send(Outbox<M<V>> out) {
            out.broadcast(new M<>(Set.copyOf(seen), new HashMap<>(clock), log));
        }

        @Override
        public void update(Mailbox<M<V>> in) {
            Keeping.this.update(in);
        }
    }
}
