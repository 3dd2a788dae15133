package dev.earshot.protocols.sequence;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.sequence.Sequence;
import java.util.List;
import java.util.Optional;

/**
 * One round in front of any consensus: a process that hears n - f equal values decides at once, and all then propose
 * that value to the consensus.
 *
 * <p>Safe if n &gt; 3f and all wait for n - f processes in the first round. Live when the consensus is.
 *
 * <p>Source: F. Brasileiro, F. Greve, A. Mostefaoui, M. Raynal, "Consensus in one communication step", PaCT 2001. Here a
 * process may hear of more than n - f, so it adopts a value from which at most f of those differ.
 *
 * @param <V> the values
 * @param <C> the consensus
 */
public abstract class OneStep<V, C extends RoundProcess<V, V>> extends Sequence<V, V, OneStep.Fast<V>, C> {
    @Parameter("the number of processes that the first round does not wait for")
    final int f;

    /** Puts the fast round in front of a new process of the consensus. */
    protected OneStep(int f, C consensus) {
        super(new Fast<>(f), 1, consensus);
        this.f = f;
    }

    @Override
    protected final Optional<V> output() {
        return first().fast.isPresent() ? first().fast : super.output();
    }

    /** Puts out the value to propose. */
    public static final class Fast<V> extends DecidingProcess<V, V> {
        @Parameter("the number of processes that it does not wait for")
        final int f;

        @SuppressWarnings("NullAway.Init") // init sets it
        V x;

        Optional<V> fast = Optional.empty();

        Fast(int f) {
            this.f = f;
        }

        @Override
        protected void init(V input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Exchange());
        }

        final class Exchange extends Round<V> {
            @Override
            public void send(Outbox<V> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<V> in) {
                Mailbox<V> common = in.where(v -> in.size() - in.countOf(v) <= f);
                decide(common.isEmpty() ? x : common.any());
                fast = in.countOf(decision()) >= n() - f ? Optional.of(decision()) : Optional.empty();
            }

            @Override
            public boolean enough(Mailbox<V> in) {
                return in.size() >= n() - f;
            }
        }

        static final class Claims<V> implements Specification<Fast<V>> {
            @Override
            public void specify(Spec<Fast<V>> spec) {
                spec.constrain("0 <= 3f < n", p -> 0 <= p.f && 3 * p.f < p.n());
                spec.assume(PerRound.allButAtMost(p -> p.f));
                spec.enforce("n - f are heard", (p, heard) -> heard >= p.n() - p.f);
                spec.invariant("inputs stay", (init, now) -> now.forAll(p -> p.x.equals(init.at(p).x)));
                spec.invariant("proposals are inputs", Consensus.validity(p -> p.x));

                spec.invariant(
                        "all propose a fast decision",
                        g -> g.forAll(p -> p.fast.isEmpty() || g.forAll(q -> q.decided(p.fast.get()))));
            }
        }
    }

    static final class Claims<V> implements Specification<OneStep<V, ?>> {
        @Override
        public void specify(Spec<OneStep<V, ?>> spec) {
            spec.property("validity", Consensus.validity(p -> p.first().x));
            spec.property("agreement", Consensus.agreement());
            spec.step("irrevocability", Consensus.irrevocability());
            spec.step(
                            "equal inputs are decided in one step",
                            (before, after) -> before.distinct(p -> p.first().x) > 1
                                    || after.forAll(p -> p.output().isPresent()))
                    .in(Fast.Exchange.class);
            spec.reachable("one decides before another", Consensus.someDecided());
            Sequence.termination(spec, "all decide in a good phase", Consensus.allDecided());
            spec.allowTelling("equal inputs are decided in one step");
            spec.decidesByMajority();
        }
    }
}
