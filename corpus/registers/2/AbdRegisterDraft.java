import dev.earshot.specs.*;
import java.util.List;
import java.util.Optional;

/**
 * The single-writer atomic register of Attiya, Bar-Noy and Dolev ("Sharing Memory Robustly in Message-Passing
 * Systems", 1995). In each phase p0 may write, and then everybody tries to read.
 */
public final class AbdRegisterDraft extends RoundProcess<Integer, Integer> {
    record Tagged(int ts, int value) {}

    Tagged stored = new Tagged(0, 0);

    int next;
    Tagged writing = new Tagged(0, 0);
    int completedWrite;

    Tagged candidate;
    Tagged lastRead = new Tagged(0, 0);
    int reads;

    @Override
    protected void init(Integer input) {
        next = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Write(), new WriteAck(), new Query(), new WriteBack(), new ReadAck());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    boolean isWriter() {
        return position() == 0;
    }

    void store(Mailbox<Tagged> in) {
        if (!in.isEmpty()) {
            Tagged newest = in.maxBy(Tagged::ts);
            if (newest.ts() > stored.ts()) {
                stored = newest;
            }
        }
    }

    final class Write extends Round<Tagged> {
        @Override
        public void send(Outbox<Tagged> out) {
            if (isWriter() && writing.ts() > completedWrite) {
                out.broadcast(writing);
            }
        }

        @Override
        public void update(Mailbox<Tagged> in) {
            store(in);
        }
    }

    final class WriteAck extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.send(Pid.of(0), stored.ts());
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (isWriter() && 2 * in.count(ts -> ts >= writing.ts()) > n()) {
                completedWrite = writing.ts();
                if (coin()) {
                    writing = new Tagged(writing.ts() + 1, next);
                    next++;
                }
            }
        }
    }

    final class Query extends Round<Tagged> {
        @Override
        public void send(Outbox<Tagged> out) {
            out.broadcast(stored);
        }

        @Override
        public void update(Mailbox<Tagged> in) {
            candidate = in.isMajority() ? in.maxBy(Tagged::ts) : null;
        }
    }

    final class WriteBack extends Round<Tagged> {
        @Override
        public void send(Outbox<Tagged> out) {
            if (candidate != null) {
                out.broadcast(candidate);
            }
        }

        @Override
        public void update(Mailbox<Tagged> in) {
            store(in);
        }
    }

    final class ReadAck extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(stored.ts());
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (candidate != null && 2 * in.count(ts -> ts >= candidate.ts()) > n()) {
                lastRead = candidate;
                reads++;
            }
            candidate = null;
        }
    }

    static final class Claims implements Specification<AbdRegisterDraft> {
        @Override
        public void specify(Spec<AbdRegisterDraft> spec) {
            spec.step("a read sees every completed write", (old, g) -> g.forAll(p ->
                    p.reads == old.at(p).reads || old.forAll(w -> p.lastRead.ts() >= w.completedWrite)));
            spec.step("no new-old inversion", (old, g) -> g.forAll(p ->
                    p.reads == old.at(p).reads || old.forAll(q -> p.lastRead.ts() >= q.lastRead.ts())));
            spec.property("no read from the future", g -> g.forAll(p -> p.lastRead.ts() <= g.at(Pid.of(0)).writing.ts()));
        }
    }
}
