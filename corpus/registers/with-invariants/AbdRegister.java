package hinted;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Pid;
import dev.earshot.specs.PidSet;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/**
 * The atomic register of Attiya, Bar-Noy and Dolev (1995), for many writers as in Lynch and Shvartsman (1997).
 *
 * <p>In each phase every process tries one operation: by a coin, a read or a write of its input. Atomicity is stated by
 * the usual conditions on tags. Changed: replicas answer without being asked; an operation that misses a majority is
 * abandoned; a write becomes a read when sequence numbers run out.
 */
public final class AbdRegister extends RoundProcess<Integer, Integer> {
    record Tag(int seq, int writer) {
        boolean below(Tag other) {
            return seq < other.seq || (seq == other.seq && writer < other.writer);
        }
    }

    record Tagged(Tag tag, int value) {}

    static final Tagged INITIAL = new Tagged(new Tag(0, 0), 0);

    int input;
    Tagged stored = INITIAL;
    PidSet toAcknowledge = PidSet.empty();
    Tagged pending;
    boolean writing;
    boolean done;
    Tagged returned = INITIAL;

    @Override
    protected void init(Integer value) {
        input = value;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Query(), new Propagate(), new Acknowledge());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    static Tagged latest(Mailbox<Tagged> in) {
        return in.maxBy(m -> m.tag().seq(), m -> m.tag().writer());
    }

    void store(Tagged m) {
        if (stored.tag().below(m.tag())) {
            stored = m;
        }
    }

    final class Query extends Round<Tagged> {
        @Override
        public void send(Outbox<Tagged> out) {
            out.broadcast(stored);
        }

        @Override
        public void update(Mailbox<Tagged> in) {
            done = false;
            pending = null;
            if (!in.isMajority()) {
                return;
            }
            store(latest(in));
            writing = stored.tag().seq() < Integer.MAX_VALUE && coin();
            if (writing) {
                stored = new Tagged(new Tag(stored.tag().seq() + 1, id().index()), input);
            }
            pending = stored;
        }
    }

    final class Propagate extends Round<Tagged> {
        @Override
        public void send(Outbox<Tagged> out) {
            if (pending != null) {
                out.broadcast(pending);
            }
        }

        @Override
        public void update(Mailbox<Tagged> in) {
            toAcknowledge = in.senders();
            if (!in.isEmpty()) {
                store(latest(in));
            }
        }
    }

    final class Acknowledge extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            for (Pid q : toAcknowledge) {
                out.send(q, true);
            }
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            if (pending != null && in.isMajority()) {
                returned = pending;
                done = true;
            }
        }
    }

    static final class Claims implements Specification<AbdRegister> {
        @Override
        public void specify(Spec<AbdRegister> spec) {
            spec.property(
                    "a tag has one value",
                    g -> g.forAll(p -> g.forAll(
                            q -> !p.returned.tag().equals(q.returned.tag()) || p.returned.value() == q.returned.value())));
            spec.property(
                    "a returned value was written",
                    g -> g.forAll(p -> p.returned.equals(INITIAL) || g.exists(q -> q.input == p.returned.value())));
            spec.step(
                    "tags follow real time",
                    (before, after) -> after.forAll(p -> !p.done
                            || before.at(p).done
                            || before.forAll(q -> p.writing
                                    ? q.returned.tag().below(p.returned.tag())
                                    : !p.returned.tag().below(q.returned.tag()))));
            spec.termination("all operations return")
                    .when(PerRound.majority())
                    .then()
                    .when(PerRound.complete())
                    .then()
                    .when(PerRound.majority())
                    .then("all are done", g -> g.forAll(p -> p.done));
            spec.invariant(
                            "a majority stores a returned tag or a later one",
                            g -> g.forAll(p -> g.count(q -> !q.stored.tag().below(p.returned.tag())) > g.n() / 2))
                    .after(Acknowledge.class);
            spec.invariant(
                            "a stored value is that of its tag's writer",
                            g -> g.forAll(p -> p.stored.equals(INITIAL) || (p.stored.tag().seq() > 0
                                    && g.exists(q -> q.id().index() == p.stored.tag().writer() && q.input == p.stored.value()))))
                    .after(Acknowledge.class);
        }
    }
}
