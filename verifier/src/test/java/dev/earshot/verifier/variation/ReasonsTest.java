package dev.earshot.verifier.variation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.variation.Reasons.Reason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ReasonsTest {
    /** Takes the least number that it hears. */
    static final class Least extends RoundProcess<Integer, Integer> {
        int least;
        boolean odd;

        @Override
        protected void init(Integer input) {
            least = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Hear());
        }

        @Override
        protected Optional<Integer> output() {
            return Optional.empty();
        }

        final class Hear extends Round<Integer> {
            @Override
            public void send(Outbox<Integer> out) {
                out.broadcast(least);
            }

            @Override
            public void update(Mailbox<Integer> in) {
                least = in.min();
                odd = !odd;
            }
        }
    }

    private static Reasons reasons(boolean all) {
        Protocol<Least> protocol = Protocol.of(Least::new, spec -> {
            spec.assume(PerRound.majority());
            spec.assume("somebody hears of all", g -> g.exists(p -> g.heardCount(p) == g.n()));
            spec.invariant("all are positive", g -> g.forAll(p -> p.least > 0 || p.odd || !p.odd));
            spec.invariant("all are odd together", g -> g.forAll(p -> g.forAll(q -> p.odd == q.odd)));
            spec.property("two are odd together", g -> g.forAll(p -> g.forAll(q -> !p.odd || q.odd)));
            if (!all) {
                spec.property("somebody is below all", g -> g.exists(p -> g.forAll(q -> p.least < q.least)));
            }
        });
        return Reasons.of(Reader.create(), protocol, ToyBudget.options(), Progress.none());
    }

    @Test
    void a_claim_is_told_with_what_its_proofs_used_and_in_which_rounds() {
        Reasons reasons = reasons(true);

        Map<String, Reason> claims =
                reasons.claims().stream().collect(Collectors.toMap(Reason::claim, reason -> reason));
        assertThat(claims.get("two are odd together").open()).isEmpty();
        assertThat(claims.get("two are odd together").invariants())
                .isEqualTo(Map.of("all are odd together", List.of("Hear")));
        assertThat(claims.get("two are odd together").assumptions()).isEmpty();
        assertThat(claims.get("every operation is defined").assumptions())
                .isEqualTo(Map.of("majority", List.of("Hear")));
    }

    @Tag("medium")
    @Test
    void what_nothing_needs_is_named_once_all_is_proved() {
        Reasons whole = reasons(true);
        Reasons open = reasons(false);

        assertThat(whole.idle()).containsExactly("all are positive");
        assertThat(whole.unused()).containsExactly("somebody hears of all");
        assertThat(open.idle()).isEmpty();
        assertThat(open.unused()).isEmpty();
        assertThat(open.claims().stream().filter(reason -> !reason.open().isEmpty()))
                .extracting(Reason::claim)
                .containsExactly("somebody is below all");
    }
}
