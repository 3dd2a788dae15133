package dev.earshot.protocols.agreement;

import dev.earshot.specs.Consensus;
import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.PidMap;
import dev.earshot.specs.Round;
import dev.earshot.specs.Spec;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import java.util.List;
import java.util.Optional;

/**
 * Agreement on a vector among synchronous processes of which f &lt; n may crash: pass on all inputs heard of, and decide them after f + 1
 * rounds. Any rule that picks a value of the vector makes it consensus.
 *
 * <p>Safe only while rounds are synchronous, as {@link FloodMin} is. All decide after f + 1 rounds.
 *
 * <p>Source: N. Lynch, "Distributed Algorithms", 1996, section 6.2.1. The book's set of values is kept by process here.
 *
 * @param <V> the values
 */
public final class FloodSet<V> extends DecidingProcess<V, PidMap<Optional<V>>> {
    @Parameter("how many processes may crash, 0 <= f < n")
    final int f;

    PidMap<Optional<V>> known;

    /** Tolerates f crashes. */
    public FloodSet(int f) {
        this.f = f;
    }

    @Override
    protected void init(V input) {
        known = PidMap.of(n(), q -> q == id() ? Optional.of(input) : Optional.empty());
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Flood());
    }

    final class Flood extends Round<PidMap<Optional<V>>> {
        @Override
        public void send(Outbox<PidMap<Optional<V>>> out) {
            out.broadcast(known);
        }

        @Override
        public void update(Mailbox<PidMap<Optional<V>>> in) {
            known = PidMap.of(n(), q -> {
                Mailbox<PidMap<Optional<V>>> telling = in.where(m -> m.get(q).isPresent());
                return telling.isEmpty() ? Optional.empty() : telling.any().get(q);
            });
            if (round() == f) {
                decide(known);
            }
        }
    }

    static final class Claims<V> implements Specification<FloodSet<V>> {
        @Override
        public void specify(Spec<FloodSet<V>> spec) {
            spec.constrain("0 <= f < n", p -> 0 <= p.f && p.f < p.n());
            spec.assume(PerRound.synchronousCrash(p -> p.f));
            spec.invariant("at most f have crashed", g -> g.forAll(p -> g.count(q -> !g.alive(q)) <= p.f));
            spec.invariant(
                    "validity",
                    (init, now) -> now.forAll(p -> init.forAll(q ->
                            p.known.get(q.id()).isEmpty() || p.known.get(q.id()).equals(q.known.get(q.id())))));
            spec.invariant(
                    "a crash in every round so far, or all know the same",
                    g -> g.count(p -> !g.alive(p)) >= g.round()
                            || g.forAll(p -> g.forAll(q -> p.known.equals(q.known))));
            spec.invariant(
                    "a decision comes after round f + 1, and is what is known",
                    g -> g.forAll(p -> !p.decided() || g.round() > p.f && p.known.equals(p.decision())));
            spec.invariant(
                    "who is alive knows its own input",
                    g -> g.forAll(p -> !g.alive(p) || p.known.get(p.id()).isPresent()));
            spec.property("agreement", Consensus.agreement());
            spec.property(
                    "the inputs of the correct are decided",
                    g -> g.forAll(p -> !p.decided()
                            || g.forAll(
                                    q -> !g.alive(q) || p.decision().get(q.id()).isPresent())));
            spec.step("irrevocability", Consensus.irrevocability());
            spec.reachable("all decide", Consensus.allDecided());
            spec.termination("all decide in round f + 1")
                    .from("f rounds are over", g -> g.forAll(p -> g.round() == p.f))
                    .then("all have decided", Consensus.allDecided());
            spec.allowTelling("a decision comes after round f + 1, and is what is known");
        }
    }
}
