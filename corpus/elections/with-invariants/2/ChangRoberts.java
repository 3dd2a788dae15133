package hinted;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;
import java.util.Optional;

/**
 * Election on a unidirectional ring: a number travels until it meets a higher one, or comes home.
 *
 * <p>Source: E. Chang, R. Roberts, "An improved algorithm for decentralized extrema-finding in circular configurations
 * of processes", CACM 22(5), 1979.
 *
 * <p>Left out: the announcement of the winner, late starters and termination. The input is the unique number of a
 * process. Since messages may be lost, a process repeats the highest number that it has seen.
 */
public final class ChangRoberts extends RoundProcess<Integer, Integer> {
    int number;
    int highest;
    boolean elected;

    @Override
    protected void init(Integer input) {
        number = input;
        highest = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Pass());
    }

    @Override
    protected Optional<Integer> output() {
        return elected ? Optional.of(number) : Optional.empty();
    }

    final class Pass extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.send(right(), highest);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(left())) {
                int m = in.from(left());
                if (m == number) {
                    elected = true;
                } else if (m > highest) {
                    highest = m;
                }
            }
        }
    }

    static final class Claims implements Specification<ChangRoberts> {
        @Override
        public void specify(Spec<ChangRoberts> spec) {
            spec.given("numbers are unique", g -> g.forAll(p -> g.forAll(q -> p.number != q.number || p.id().equals(q.id()))));
            spec.property("only the highest is elected", g -> g.forAll(p -> !p.elected || g.forAll(q -> q.number <= p.number)));
            spec.property("at most one is elected", g -> g.count(p -> p.elected) <= 1);
            spec.reachable("one is elected", g -> g.exists(p -> p.elected));

            // the key lemmas of the proof
            spec.invariant("a number has passed only lower ones", g -> g.forAll(p -> g.exists(o -> o.number == p.highest
                    && g.forAll(q -> !isOnTheWay(o.id().index(), q.id().index(), p.id().index()) || q.number <= o.number))));
        }

        static boolean isOnTheWay(int from, int at, int to) {
            return from <= to ? from <= at && at <= to : from <= at || at <= to;
        }
    }
}
