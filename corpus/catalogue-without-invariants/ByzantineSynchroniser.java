package safety;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Global;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.List;

/**
 * A synchroniser of views: a process whose timer expires wishes for the next view, joins a wish of more than f, and enters a view that
 * more than 2f wish for. Liars can neither hurry the others nor leave one behind.
 *
 * <p>Safe under any heard-of sets while the same f &lt; n/3 processes lie. The claims take these to be the first f; the rounds use no
 * positions. Live in a phase in which all hear of all honest processes: it brings all to the latest view that anybody was in.
 *
 * <p>Source: T. Srikanth, S. Toueg, "Optimal clock synchronization", JACM 34(3), 1987, without signatures. A wish stands for all earlier
 * ones and is sent again and again, as in M. Bravo, G. Chockler, A. Gotsman, "Making Byzantine consensus live", DISC 2020. A round here
 * is one exchange of wishes, and the views are what is synchronised. Only wishes of one round are counted together, and the two rules take turns. The timer is a coin,
 * so nothing is claimed of real time. The input says whether the first timer has expired; the output is the first view entered.
 */
public final class ByzantineSynchroniser extends DecidingProcess<Boolean, Integer> {
    @Parameter("how many processes may lie, 0 <= 3f < n")
    final int f;

    int view;

    /** The latest view that its own timer has asked for. */
    int due;

    int wish;

    /** Its wish after the last round of joining. */
    int joined;

    /** Tolerates f liars. */
    public ByzantineSynchroniser(int f) {
        this.f = f;
    }

    @Override
    protected void init(Boolean input) {
        due = input ? 1 : 0;
        wish = due;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Join(), new Enter());
    }

    /** The latest view that more than k wish for, unless the old one is later. */
    private static int raised(int old, int k, Mailbox<Integer> in) {
        return in.size() > k ? Math.max(old, in.smallest(in.size() - k)) : old;
    }

    /** A process joins a wish of more than f, since one of them is honest. */
    final class Join extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(wish);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            joined = raised(wish, f, in);
        }
    }

    /** A process enters a view that more than 2f wish for, since the honest of them make all join. Before that its timer may expire. */
    final class Enter extends Round<Integer> {
        @Override
        public void send(Outbox<Integer> out) {
            out.broadcast(joined);
        }

        @Override
        public void update(Mailbox<Integer> in) {
            if (coin()) {
                due = view + 1;
            }
            wish = Math.max(joined, due);
            view = raised(view, 2 * f, in);
            if (view > 0 && !decided()) {
                decide(view);
            }
        }
    }

    static final class Claims implements Specification<ByzantineSynchroniser> {
        private static final String TIMELY = "all hear of the honest";

        @Override
        public void specify(Spec<ByzantineSynchroniser> spec) {
            spec.constrain("0 <= 3f < n", p -> 0 <= p.f && 3 * p.f < p.n());
            spec.assume(ValueFaults.onlyFirstLie(p -> p.f));
            spec.property(
                    "unforgeability", g -> g.forAll(p -> p.view == 0 || g.exists(q -> isHonest(q) && q.due >= p.view)));
            spec.property("views do not outrun phases", g -> g.forAll(p -> p.view <= g.phase()));
            spec.step("views only grow", (before, after) -> before.forAll(p -> after.at(p).view >= p.view));
            spec.step(
                    "the output is the first view entered",
                    (before, after) -> after.forAll(p -> before.at(p).view > 0 || p.view == 0 || p.decided(p.view)));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("one is behind", g -> g.exists(p -> g.exists(q -> p.view > q.view)));
        }

        private static boolean isHonest(ByzantineSynchroniser p) {
            return p.position() >= p.f;
        }

        private static boolean honestAreHeard(Global<ByzantineSynchroniser> g) {
            return g.forAll(p -> g.forAll(q -> !isHonest(q) || g.heard(p, q)));
        }
    }
}
