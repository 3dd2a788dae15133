package dev.earshot.verifier.infer.auxiliary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Parameter;
import dev.earshot.specs.Round;
import dev.earshot.specs.RoundProcess;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.PerRound;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.logic.transition.GuidedClaim;
import dev.earshot.verifier.prove.smt.Prover;
import dev.earshot.verifier.prove.smt.Settings;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class AliveCountInvariantsTest {
    static final class Beat extends RoundProcess<Boolean, Boolean> {
        boolean alone;

        @Override
        protected void init(Boolean input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Ping(), new Pong());
        }

        @Override
        protected Optional<Boolean> output() {
            return Optional.empty();
        }

        class Ping extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(alone);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                alone = in.isEmpty();
            }
        }

        final class Pong extends Ping {}
    }

    private static List<String> found(Specification<Beat> claims) {
        return found(Protocol.of(Beat::new, claims));
    }

    private static List<String> found(Protocol<?> protocol) {
        Reader reader = Reader.create();
        return AuxiliaryInvariants.added(
                        reader, protocol, reader.read(protocol).orElseThrow(), new Prover(Settings.USUAL))
                .presence()
                .stream()
                .map(GuidedClaim::name)
                .toList();
    }

    @Test
    void a_synchronous_assumption_needs_no_invariant_of_the_author() {
        Report report = ToyBudget.verifier().verify(Protocol.of(Beat::new, spec -> {
            spec.assume(PerRound.synchronousCrash(p -> p.n() - 1));
            spec.invariant("nobody is alone", g -> g.forAll(p -> !p.alone));
        }));

        assertThat(report.exitCode()).isZero();
        assertThat(report.claims())
                .extracting(Report.ClaimReport::name)
                .contains("enough are alive for synchronous-crash(f)");
    }

    @Test
    void an_invariant_that_counts_crashes_without_bounding_them_does_not_replace_it() {
        assertThat(found(spec -> {
                    spec.assume(PerRound.synchronousCrash(p -> p.n() - 1));
                    spec.invariant(
                            "alone only after a crash", g -> g.forAll(p -> !p.alone || g.count(q -> !g.alive(q)) > 0));
                }))
                .containsExactly("enough are alive for synchronous-crash(f)");
    }

    @Test
    void liars_are_counted_too() {
        assertThat(found(spec -> spec.assume(ValueFaults.synchronousByzantine(p -> 1))))
                .containsExactly("enough are alive for synchronous-byzantine(f)");
    }

    /** Its counts are too many for the first strategies, even in a proof that needs none of them. */
    static final class Tally extends RoundProcess<Boolean, Boolean> {
        @Parameter("how many may lie")
        final int f;

        boolean x;
        boolean sure;

        Tally(int f) {
            this.f = f;
        }

        @Override
        protected void init(Boolean input) {
            x = input;
        }

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Vote());
        }

        @Override
        protected Optional<Boolean> output() {
            return Optional.empty();
        }

        final class Vote extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(x);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                sure = in.countOf(false) >= n() - f;
                x = !sure && in.countOf(true) >= n() - f;
            }
        }
    }

    @Test
    void they_are_counted_beside_rounds_that_count_altered_messages() {
        Protocol<Tally> protocol = Protocol.of(() -> new Tally(0), spec -> {
            spec.constrain("n > 3f", p -> 0 <= p.f && 3 * p.f < p.n());
            spec.assume(ValueFaults.synchronousByzantine(p -> p.f));
        });

        assertThat(found(protocol)).containsExactly("enough are alive for synchronous-byzantine(f)");
    }

    @Test
    void nothing_is_added_where_a_round_may_lose_everything() {
        assertThat(found(spec -> spec.assume(PerRound.sendOmission(p -> 1)).in(Beat.Ping.class)))
                .isEmpty();
    }

    @Test
    void nothing_is_added_where_the_assumption_is_possible_anyway() {
        assertThat(found(spec -> spec.assume(PerRound.sendOmission(p -> p.n()))))
                .isEmpty();
    }
}
