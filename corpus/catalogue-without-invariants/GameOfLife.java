package safety;

import dev.earshot.specs.Condition;
import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Pid;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import java.util.List;

/**
 * Conway's Game of Life with a process for each cell and a round for each generation: a cell lives on with two or three live
 * neighbours, and is born with three.
 *
 * <p>Right only while rounds are synchronous: each cell hears of its eight neighbours. A lost message counts as a dead
 * neighbour. The input says whether the cell lives at the start, and the output whether it does in the last generation.
 *
 * <p>The cells lie in rows of the given width on a twisted torus: the end of a row touches the start of the next, and the last
 * cell touches the first. So every n makes a board. PSync's example joins each row to itself; that takes a remainder by the width,
 * which the verifier cannot read. The two differ only for patterns that reach the left or right edge. On a small board one cell
 * may be a neighbour in several directions, and counts for each.
 *
 * <p>Source: M. Gardner, "The fantastic combinations of John Conway's new solitaire game 'life'", Scientific American 223(4), 1970.
 */
public final class GameOfLife extends DecidingProcess<Boolean, Boolean> {
    @Parameter("how many cells a row has, 1 <= width <= n")
    final int width;

    @Parameter("the generation that is put out, at least 1")
    final int generations;

    boolean live;

    /** Plays on rows of this width, and puts out the board after so many generations. */
    public GameOfLife(int width, int generations) {
        this.width = width;
        this.generations = generations;
    }

    @Override
    protected void init(Boolean input) {
        live = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Generation());
    }

    /** In how many of the eight directions the neighbour satisfies the condition. */
    int around(Condition<Pid> condition) {
        return beside(-width, condition)
                + at(-width, condition)
                + beside(0, condition)
                + at(width, condition)
                + beside(width, condition);
    }

    private int beside(int offset, Condition<Pid> condition) {
        return at(offset - 1, condition) + at(offset + 1, condition);
    }

    private int at(int offset, Condition<Pid> condition) {
        return condition.holds(inTurn(position() + offset)) ? 1 : 0;
    }

    final class Generation extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(live);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            int neighbours = around(q -> in.has(q) && in.from(q));
            live = neighbours == 3 || live && neighbours == 2;
            if (round() == generations - 1) {
                decide(live);
            }
        }

        @Override
        public boolean enough(Mailbox<Boolean> in) {
            return around(q -> in.has(q)) == 8;
        }
    }

    static final class Claims implements Specification<GameOfLife> {
        @Override
        public void specify(Spec<GameOfLife> spec) {
            spec.constrain("1 <= width <= n", p -> 1 <= p.width && p.width <= p.n());
            spec.constrain("generations >= 1", p -> p.generations >= 1);
            spec.assume("each hears its neighbours", g -> g.forAll(p -> p.around(q -> g.heard(p, g.at(q))) == 8));

            spec.property("all put out in the same round", g -> g.forAll(p -> p.decided()) || g.none(p -> p.decided()));
            spec.step(
                    "a round is a generation of the whole board",
                    (before, after) -> before.forAll(p -> {
                        int neighbours = p.around(q -> before.at(q).live);
                        return after.at(p).live == (p.live ? 2 <= neighbours && neighbours <= 3 : neighbours == 3);
                    }));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("a cell is put out as live", g -> g.exists(p -> p.decided(true)));

        }
    }
}
