package fresh;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/**
 * SLIQ: an atomic single-writer register whose reads take one round trip unless the quorum view is undecided.
 *
 * <p>Source: C. Georgiou, N. Nicolaou, A. Shvartsman, "On the robustness of (semi) fast quorum-based implementations of
 * atomic shared memory", DISC 2008.
 *
 * <p>Left out: general quorum systems (a quorum is any n - f servers), values (the k-th write writes k) and the request
 * of a read. Every process is a server and starts a read in each phase; p0 is also the writer.
 */
public final class Sliq extends RoundProcess<Integer, Integer> {
    enum Read { NONE, SECOND_ROUND, RETURNED }

    @Parameter("crashes that are tolerated")
    final int f;

    int ts;
    int writing;
    int written;
    Read read = Read.NONE;
    int chosen;
    int returned;

    public Sliq(int f) {
        this.f = f;
    }

    @Override
    protected void init(Integer input) {
        if (isWriter()) {
            writing = 1;
        }
    }

    boolean isWriter() {
        return id().index() == 0;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Write(), new Reply(), new Inform(), new InformAck());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    final class Write extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (isWriter()) {
                out.broadcast(writing);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            read = Read.NONE;
            if (!in.isEmpty()) {
                ts = Math.max(ts, in.max());
            }
        }
    }

    final class Reply extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(ts);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.size() < n() - f) {
                return;
            }
            int maxTs = in.max();
            int holders = in.countOf(maxTs);
            if (holders >= n() - f) { // qView(1): the write is complete
                chosen = maxTs;
                read = Read.RETURNED;
            } else if (holders < in.size() - f) { // qView(2): it cannot be complete
                chosen = maxTs - 1;
                read = Read.RETURNED;
            } else { // qView(3)
                chosen = maxTs;
                read = Read.SECOND_ROUND;
            }
            if (read == Read.RETURNED) {
                returned = chosen;
            }
            if (isWriter() && in.countOf(writing) >= n() - f) {
                written = writing;
                writing++;
            }
        }
    }

    final class Inform extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (read == Read.SECOND_ROUND) {
                out.broadcast(chosen);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (!in.isEmpty()) {
                ts = Math.max(ts, in.max());
            }
        }
    }

    final class InformAck extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(ts);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (read == Read.SECOND_ROUND && in.count(t -> t >= chosen) >= n() - f) {
                returned = chosen;
                read = Read.RETURNED;
            }
        }
    }

    static final class Claims implements Specification<Sliq> {
        @Override
        public void specify(Spec<Sliq> spec) {
            spec.constrain("0 <= f < n/2", p -> 0 <= p.f && 2 * p.f < p.n());
            spec.property("a read returns a write that has begun", g ->
                    g.forAll(p -> p.returned >= 0 && g.exists(w -> w.isWriter() && p.returned <= w.writing)));
            spec.step("a read is no older than any completed operation", (before, after) -> after.forAll(p ->
                            p.read == Read.NONE || before.forAll(q -> p.chosen >= q.written && p.chosen >= q.returned)))
                    .in(Reply.class);
            spec.reachable("a slow read", g -> g.exists(p -> p.read == Read.SECOND_ROUND));
            spec.termination("every read returns")
                    .then()
                    .when(PerRound.allButAtMost(p -> p.f))
                    .then()
                    .when(PerRound.complete())
                    .then()
                    .when(PerRound.allButAtMost(p -> p.f))
                    .then("all have returned", g -> g.forAll(p -> p.read == Read.RETURNED));
        }
    }
}
