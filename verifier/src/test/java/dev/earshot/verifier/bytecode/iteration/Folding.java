package dev.earshot.verifier.bytecode.iteration;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import java.util.List;
import java.util.Optional;

/** A process with fields and messages of many types, whose update a test supplies. */
public abstract class Folding<V extends Comparable<V>> extends RoundProcess<V, V> {
    public enum E {
        A,
        B,
        C
    }

    public record M<V>(V v, int t, boolean c, E e, Optional<V> o, PidSet g) {}

    public V x;
    public V z;
    public int i;
    public int j;
    public long total;
    public boolean c;
    public E e = E.A;
    public Optional<V> o = Optional.empty();
    public PidSet g = PidSet.empty();
    public Pid who;

    protected Folding() {}

    @Override
    protected void init(V input) {
        x = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Exchange());
    }

    @Override
    protected Optional<V> output() {
        return Optional.empty();
    }

    protected final M<V> message() {
        return new M<>(x, j, c, e, o, g);
    }

    protected void send(Outbox<M<V>> out) {
        out.broadcast(message());
    }

    protected void update(Mailbox<M<V>> in) {}

    final class Exchange extends Round<M<V>> {
        @Override
        public void send(Outbox<M<V>> out) {
            Folding.this.send(out);
        }

        @Override
        public void update(Mailbox<M<V>> in) {
            Folding.this.update(in);
        }
    }
}
