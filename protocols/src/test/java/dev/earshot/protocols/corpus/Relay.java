package dev.earshot.protocols.corpus;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Spec;
import dev.earshot.specs.heardof.ValueFaults;
import java.util.List;
import java.util.Optional;

/**
 * Byzantine broadcast of one bit: echo on f + 1 echoes, accept on n - f. After T. K. Srikanth and S. Toueg, "Simulating
 * authenticated broadcasts to derive simple fault-tolerant algorithms", 1987. The first f lie.
 */
final class Relay extends RoundProcess<Boolean, Boolean> {
    @Parameter("how many may lie")
    final int f;

    boolean echoes;
    boolean accepted;

    Relay(int f) {
        this.f = f;
    }

    @Override
    protected void init(Boolean input) {
        echoes = input;
    }

    @Override
    protected List<Round<?>> rounds() {
        return List.of(new Echo());
    }

    @Override
    protected Optional<Boolean> output() {
        return accepted ? Optional.of(true) : Optional.empty();
    }

    boolean lies() {
        return position() < f;
    }

    final class Echo extends Round<Boolean> {
        @Override
        public void send(Outbox<Boolean> out) {
            out.broadcast(echoes);
        }

        @Override
        public void update(Mailbox<Boolean> in) {
            echoes = echoes || in.countOf(true) > f;
            accepted = accepted || in.countOf(true) >= n() - f;
        }
    }

    /** The claims without a bound on f. */
    static void claims(Spec<Relay> spec) {
        spec.assume(ValueFaults.onlyFirstLie(p -> p.f));
        spec.invariant(
                "n - f echo or lie if one accepts",
                g -> g.forAll(p -> !p.accepted || g.count(q -> q.lies() || q.echoes) + p.f >= g.n()));
        spec.property(
                "more than f of the honest echo if one accepts",
                g -> g.forAll(p -> !p.accepted || g.count(q -> !q.lies() && q.echoes) > p.f));
        spec.invariant(
                "unforgeability",
                (init, now) -> init.exists(q -> !q.lies() && q.echoes)
                        || now.none(p -> p.accepted || (!p.lies() && p.echoes)));
    }
}
