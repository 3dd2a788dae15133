package dev.earshot.verifier.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ReachedTest {
    /** Suspects the first process once it has missed two of its heartbeats in a row. */
    static final class Suspecting extends RoundProcess<Void, Boolean> {
        int missed;

        @Override
        protected void init(Void input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Watch());
        }

        @Override
        protected Optional<Boolean> output() {
            return Optional.empty();
        }

        final class Watch extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                if (id() == rotating(0)) {
                    out.broadcast(true);
                }
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                missed = in.isEmpty() ? Math.min(2, missed + 1) : 0;
            }
        }
    }

    @Tag("medium")
    @Test
    void what_takes_two_rounds_to_reach_is_reached_and_what_never_comes_is_not() {
        Protocol<Suspecting> protocol = Protocol.of(Suspecting::new, spec -> {
            spec.invariant("patience is limited", g -> g.forAll(p -> 0 <= p.missed && p.missed <= 2));
            spec.reachable("one suspects", g -> g.exists(p -> p.missed == 2) && g.exists(p -> p.missed == 0));
            spec.reachable("one is angry", g -> g.exists(p -> p.missed == 3));
        });

        Report report = ToyBudget.verifier(10).verify(protocol);

        assertThat(report.claims().stream()
                        .filter(claim -> claim.kind().equals("reachable"))
                        .map(claim -> claim.verdict().strength()))
                .containsExactly("REACHED n=2", "UNKNOWN");
    }
}
