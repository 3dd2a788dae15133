package dev.earshot.protocols.consensus;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.ValueFaults;

/**
 * {@link Ate} where messages are altered on their way: with higher thresholds it tolerates up to alpha altered messages for each
 * process in each round.
 *
 * <p>Safe while no process receives more than alpha altered messages in a round, as long as T + 1 &gt; 2(n + 2 alpha - E - 1), which
 * takes n &gt; 4 alpha. Live once all hear of the same more than T unaltered in one round, and each safely hears of more than E in the
 * next. An altered message can bring a value that nobody started with, so what is decided need not be an input, unless all inputs are
 * the same.
 *
 * <p>Source: M. Biely, J. Widder, B. Charron-Bost, A. Gaillard, M. Hutle, A. Schiper, "Tolerating corrupted communication", PODC 2007,
 * algorithm A_{T,E}.
 *
 * @param <V> the values
 */
public final class AlteredAte<V extends Comparable<V>> extends Ate<V> {
    @Parameter("of the messages that a process receives in a round, at most alpha are altered, alpha >= 0")
    final int alpha;

    /** Adopts when more than T are heard, decides when more than E agree, tolerates alpha altered messages. */
    public AlteredAte(int T, int E, int alpha) {
        super(T, E);
        this.alpha = alpha;
    }

    static final class Claims<V extends Comparable<V>> implements Specification<AlteredAte<V>> {
        @Override
        public void specify(Spec<AlteredAte<V>> spec) {
            spec.constrain("0 <= T < n", p -> 0 <= p.T && p.T < p.n());
            spec.constrain("0 <= E < n", p -> 0 <= p.E && p.E < p.n());
            spec.constrain("0 <= alpha", p -> 0 <= p.alpha);
            spec.constrain("T + 1 > 2(n + 2 alpha - E - 1)", p -> p.T + 1 > 2 * (p.n() + 2 * p.alpha - p.E - 1));
            spec.assume(ValueFaults.atMostAltered(p -> p.alpha));
            spec.invariant(
                    "a decision has more than E - alpha behind it",
                    g -> g.forAll(p -> !p.decided() || g.count(q -> q.x.equals(p.decision())) + p.alpha > p.E));
            spec.invariant(
                    "one input is kept",
                    (init, now) -> init.exists(p -> init.exists(q -> !p.x.equals(q.x)))
                            || now.forAll(p -> init.at(p).x.equals(p.x)));
            spec.property("unanimity", Consensus.unanimity(p -> p.x));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("one decides before another", Consensus.someDecided());
            spec.termination("all decide after two good rounds")
                    .when(PerRound.uniform())
                    .when(ValueFaults.noneAltered())
                    .when("each hears of more than T", g -> g.forAll(p -> g.heardCount(p) > p.T))
                    .then("all hold one value", g -> g.forAll(p -> g.forAll(q -> p.x.equals(q.x))))
                    .when(ValueFaults.safelyHeardMoreThan(p -> p.E))
                    .then("all have decided", Consensus.allDecided());
            // an altered message can break the validity that Ate claims
            spec.leaveOut(Ate.Claims.class);
        }
    }
}
