package fresh;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.List;
import java.util.Optional;

/**
 * A safe single-writer variable on an f-masking quorum system.
 *
 * <p>Source: D. Malkhi, M. Reiter, "Byzantine quorum systems", Distributed Computing 11(4), 1998, section 4.
 *
 * <p>Left out: several writers and their query for a timestamp, general fail-prone systems, and the request of a read.
 * Every process is a server and reads in each phase. The first f are Byzantine; the last is the writer, and writes bits.
 */
public final class MaskingQuorumRegister extends RoundProcess<Integer, Integer> {
    record Pair(int value, int ts) {}

    @Parameter("Byzantine servers")
    final int f;

    Pair stored = new Pair(0, 0);
    Pair latest = new Pair(0, 0);
    boolean writing;
    boolean answered;
    Pair result;

    public MaskingQuorumRegister(int f) {
        this.f = f;
    }

    @Override
    protected void init(Integer input) {
        if (id().equals(writer())) {
            latest = new Pair(input, 1);
            writing = true;
        }
    }

    Pid writer() {
        return Pid.of(n() - 1);
    }

    boolean isQuorum(int size) {
        return 2 * size >= n() + 2 * f + 1;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Write(), new Acknowledge(), new Read());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    final class Write extends Round<Pair> {
        @Override
        public void send(Outbox<Pair> out) {
            if (writing) {
                out.broadcast(latest);
            }
        }

        @Override
        public void update(Mailbox<Pair> in) {
            if (in.has(writer()) && in.from(writer()).ts() > stored.ts()) {
                stored = in.from(writer());
            }
        }
    }

    final class Acknowledge extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.send(writer(), stored.ts());
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (writing && isQuorum(in.countOf(latest.ts()))) {
                writing = false;
            }
        }
    }

    final class Read extends Round<Pair> {
        @Override
        public void send(Outbox<Pair> out) {
            out.broadcast(stored);
        }

        @Override
        public void update(Mailbox<Pair> in) {
            answered = isQuorum(in.size());
            result = null;
            if (answered) {
                Mailbox<Pair> vouched = in.where(m -> in.countOf(m) >= f + 1);
                if (!vouched.isEmpty()) {
                    result = vouched.maxBy(Pair::ts);
                }
            }
            if (id().equals(writer()) && !writing && coin()) {
                latest = new Pair(1 - latest.value(), latest.ts() + 1);
                writing = true;
            }
        }
    }

    static final class Claims implements Specification<MaskingQuorumRegister> {
        @Override
        public void specify(Spec<MaskingQuorumRegister> spec) {
            spec.constrain("n > 4f", p -> p.f >= 0 && p.n() > 4 * p.f);
            spec.given("the first value is a bit", g -> g.forAll(p -> p.latest.value() == 0 || p.latest.value() == 1));
            spec.assume(ValueFaults.onlyFirstLie(p -> p.f));
            spec.step("a read that is concurrent with no write returns the last write", (before, after) ->
                            before.forAll(w -> !w.id().equals(w.writer()) || w.writing
                                    || after.forAll(p -> !p.answered || w.latest.equals(p.result))))
                    .in(Read.class);
            spec.reachable("the second write is read", g -> g.exists(p -> p.result != null && p.result.ts() == 2));
        }
    }
}
