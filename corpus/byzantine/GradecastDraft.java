import dev.earshot.specs.*;
import dev.earshot.specs.heardof.*;
import java.util.List;
import java.util.Optional;

/** Gradecast (Feldman and Micali, "Optimal Algorithms for Byzantine Agreement", STOC 1988). The dealer is p0. */
public final class GradecastDraft extends RoundProcess<Integer, Integer> {
    @Parameter("t")
    final int t;

    public GradecastDraft(int t) {
        this.t = t;
    }

    int secret;
    Integer received;
    Integer supported;
    Integer value;
    int grade;
    boolean done;

    @Override
    protected void init(Integer input) {
        secret = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Deal(), new Forward(), new Grade());
    }

    @Override
    protected Optional<Integer> output() {
        return Optional.empty();
    }

    final class Deal extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (position() == 0) {
                out.broadcast(secret);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            Pid dealer = Pid.of(0);
            received = in.has(dealer) ? in.from(dealer) : null;
        }
    }

    final class Forward extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (received != null) {
                out.broadcast(received);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            supported = null;
            for (Integer v : in) {
                if (in.countOf(v) >= n() - t) {
                    supported = v;
                }
            }
        }
    }

    final class Grade extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            if (supported != null) {
                out.broadcast(supported);
            }
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (done) {
                return;
            }
            done = true;
            if (in.isEmpty()) {
                return;
            }
            Integer v = in.smallestMostOften();
            int copies = in.countOf(v);
            if (copies > t) {
                value = v;
                grade = copies >= n() - t ? 2 : 1;
            }
        }
    }

    static final class Claims implements Specification<GradecastDraft> {
        @Override
        public void specify(Spec<GradecastDraft> spec) {
            spec.constrain("n > 3t", p -> p.t >= 0 && p.n() > 3 * p.t);
            spec.assume(ValueFaults.synchronousByzantine(p -> p.t));
            spec.property("positive grades agree", g -> g.forAll(p -> g.forAll(q ->
                    p.grade == 0 || q.grade == 0 || p.value.equals(q.value))));
            spec.property("grades differ by at most one", g -> g.forAll(p -> g.forAll(q ->
                    !p.done || !q.done || p.grade <= q.grade + 1)));
        }
    }
}
