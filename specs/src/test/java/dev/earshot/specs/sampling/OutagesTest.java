package dev.earshot.specs.sampling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.HeardOfSets;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.specs.lockstep.Trace;
import dev.earshot.specs.toy.ToyExpiringVotes;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class OutagesTest {
    /** Counts the rounds in a row in which it has missed somebody. */
    static final class Suspecting extends DecidingProcess<Boolean, Boolean> {
        int incomplete;
        int age;

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Beat());
        }

        final class Beat extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                incomplete = in.size() == n() ? 0 : incomplete + 1;
                age++;
            }
        }
    }

    private static Sample withOutages(Protocol<?> protocol, long budget) {
        return Sampler.of(protocol, 3).rounds(Sampler.roundsWithOutages()).sampleOutages(budget, () -> false);
    }

    private static long changes(Trace run) {
        List<HeardOfSets> rounds = run.schedule().rounds();
        return IntStream.range(1, rounds.size())
                .filter(round -> !rounds.get(round).equals(rounds.get(round - 1)))
                .count();
    }

    @Test
    void votes_that_expire_are_refuted_by_a_decision_one_outage_and_another_decision() {
        Protocol<ToyExpiringVotes> protocol = Protocol.of(ToyExpiringVotes::new);

        Trace found = withOutages(protocol, 50_000).failure().orElseThrow();
        Trace shrunk = Shrinker.of(protocol).byStretches().shrink(found);

        assertThat(shrunk.violation().orElseThrow().claim()).isEqualTo("agreement");
        assertThat(shrunk.schedule().rounds()).hasSize(12 * 4);
        assertThat(changes(shrunk)).isEqualTo(2);
    }

    @Test
    void where_the_assumptions_forbid_partitions_allowed_sets_are_kept() {
        Protocol<Suspecting> protocol = Protocol.of(Suspecting::new, spec -> {
            spec.assume(PerRound.uniformMoreThan(1, 2));
            spec.property("nobody is missed for long", g -> g.forAll(p -> p.incomplete < 60));
        });

        Trace found = withOutages(protocol, 5_000).failure().orElseThrow();
        Trace shrunk = Shrinker.of(protocol).byStretches().shrink(found);

        assertThat(found.schedule().brokenAssumption(protocol, protocol.spec().assumptions()))
                .isEmpty();
        assertThat(shrunk.schedule().rounds()).hasSize(60);
        assertThat(changes(shrunk)).isZero();
    }

    @Test
    void a_run_ends_where_the_assumptions_allow_no_further_round() {
        Protocol<Suspecting> protocol =
                Protocol.of(Suspecting::new, spec -> spec.assume("a short life", g -> g.forAll(p -> p.age < 20)));

        Sample sample = withOutages(protocol, 2L * Sampler.roundsWithOutages());

        assertThat(sample.failure()).isEmpty();
        assertThat(sample.rounds()).isEqualTo(2 * 20);
    }
}
