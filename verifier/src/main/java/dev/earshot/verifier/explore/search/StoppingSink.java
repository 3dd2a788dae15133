package dev.earshot.verifier.explore.search;

import dev.earshot.verifier.explore.hearing.Expander;
import dev.earshot.verifier.explore.state.Product;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Takes successors until it has enough. Where a field holds a heard-of set, a state can have billions of them. */
@NullMarked
interface StoppingSink extends Expander.Sink {
    /** Leaves an expansion. */
    final class Full extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private Full() {
            super(null, null, false, false);
        }
    }

    /** Whether it wants no further successor. */
    boolean isFull();

    /** Gives the sink the successors of the state, in the order of the expander. */
    static void expand(Expander<?> expander, int[] state, List<Product> hearing, StoppingSink sink) {
        try {
            expander.expand(state, hearing, new Expander.Sink() {
                @Override
                public void next(int[] successor, int changed) {
                    if (sink.isFull()) {
                        throw new Full();
                    }
                    sink.next(successor, changed);
                }

                @Override
                public void undefined() {
                    sink.undefined();
                }
            });
        } catch (Full e) {
            // the expander sets itself up again for each state
        }
    }
}
