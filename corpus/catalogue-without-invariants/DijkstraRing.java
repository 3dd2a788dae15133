package safety;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/**
 * A token that goes round a ring, from any start: the first process has it when its counter equals its left neighbour's, and counts on;
 * any other has it when the two differ, and copies.
 *
 * <p>Safe under any heard-of sets: a legitimate state, in which one process has the token, stays legitimate. The token moves on whenever
 * its holder hears its left neighbour. That every start leads to a legitimate state takes a number of rounds that grows with n, so it
 * is not proved. The tests explore it from every start among six; seven do not fit into a gigabyte.
 *
 * <p>Source: E. W. Dijkstra, "Self-stabilizing systems in spite of distributed control", CACM 17(11), 1974, the solution with K states,
 * here K = n + 1. The input is the counter at the start; a process puts out true once it has had the token.
 */
public final class DijkstraRing extends DecidingProcess<Integer, Boolean> {
    int x;

    @Override
    protected void init(Integer input) {
        x = 0 <= input && input <= n() ? input : 0;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Pass());
    }

    boolean hasToken(int ofLeft) {
        return position() == 0 ? x == ofLeft : x != ofLeft;
    }

    final class Pass extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.send(right(), x);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (in.has(left()) && hasToken(in.from(left()))) {
                x = position() > 0 ? in.from(left()) : x < n() ? x + 1 : 0;
                decide(true);
            }
        }

        @Override
        public boolean enough(Mailbox<Integer> in) {
            return in.has(left());
        }
    }

    static final class Claims implements Specification<DijkstraRing> {
        @Override
        public void specify(Spec<DijkstraRing> spec) {
            spec.property(
                    "no two have the token in a legitimate state",
                    g -> !isLegitimate(g)
                            || g.forAll(p -> g.forAll(q -> p.id() == q.id() || !hasToken(g, p) || !hasToken(g, q))));
            spec.step("closure", (before, after) -> !isLegitimate(before) || isLegitimate(after));
            spec.step(
                    "a counter changes just when its process has the token and hears of it",
                    (before, after) -> before.forAll(p ->
                            (after.at(p).x != p.x) == (hasToken(before, p) && before.heard(p, before.at(p.left())))));
            spec.step(
                    "true is put out once the counter has changed",
                    (before, after) ->
                            before.forAll(p -> after.at(p).decided(true) == (p.decided(true) || after.at(p).x != p.x)));
            spec.reachable("two have the token", g -> g.count(p -> hasToken(g, p)) > 1);
        }

        static boolean hasToken(Global<DijkstraRing> g, DijkstraRing p) {
            return p.hasToken(g.at(p.left()).x);
        }

        /** Whether the counters change at most once on the way from the first process to the last. */
        static boolean isLegitimate(Global<DijkstraRing> g) {
            return g.forAll(
                    p -> p.x == g.at(p.inTurn(0)).x || g.forAll(q -> q.position() < p.position() || q.x == p.x));
        }
    }
}
