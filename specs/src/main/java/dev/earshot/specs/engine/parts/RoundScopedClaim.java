package dev.earshot.specs.engine.parts;

import dev.earshot.specs.Global;
import dev.earshot.specs.PairClaim;
import dev.earshot.specs.RoundOrder;
import dev.earshot.specs.Spec.Claim;
import dev.earshot.specs.StateClaim;
import java.io.Serializable;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The code of a claim that knows in which rounds it applies. Classes of rounds cannot say that, since two parts may
 * share them.
 */
@SuppressWarnings("serial") // claims are serializable only so that their lambdas can be read
public abstract class RoundScopedClaim implements Serializable {
    /** By round, up to the start of the second phase. */
    private final List<Boolean> asked;

    private RoundScopedClaim(RoundOrder order, IntPredicate isAsked) {
        asked = IntStream.rangeClosed(0, order.size()).mapToObj(isAsked::test).toList();
    }

    /** That of a claim, if it has such code. */
    public static @Nullable RoundScopedClaim of(Claim<?> claim) {
        Object code = claim instanceof Claim.OfPair<?> pair ? pair.claim() : ((Claim.OfState<?>) claim).claim();
        return code instanceof RoundScopedClaim placed ? placed : null;
    }

    /** Whether it applies to the state in which this round starts, or to the step that leads there. */
    public boolean isAsked(RoundOrder order, int round) {
        return asked.get(round == 0 ? 0 : order.place(round - 1) + 1);
    }

    /** The number of rounds after which it first applies. */
    public int firstAsked() {
        return asked.indexOf(true);
    }

    static final class OfState<P> extends RoundScopedClaim implements StateClaim<P> {
        private final StateClaim<P> claim;

        OfState(RoundOrder order, IntPredicate isAsked, StateClaim<P> claim) {
            super(order, isAsked);
            this.claim = claim;
        }

        @Override
        public boolean holds(Global<P> g) {
            return claim.holds(g);
        }
    }

    static final class OfPair<P> extends RoundScopedClaim implements PairClaim<P> {
        private final PairClaim<P> claim;

        OfPair(RoundOrder order, IntPredicate isAsked, PairClaim<P> claim) {
            super(order, isAsked);
            this.claim = claim;
        }

        @Override
        public boolean holds(Global<P> earlier, Global<P> later) {
            return claim.holds(earlier, later);
        }
    }
}
