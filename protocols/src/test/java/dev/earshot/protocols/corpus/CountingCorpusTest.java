package dev.earshot.protocols.corpus;

import static org.junit.jupiter.api.Named.named;

import dev.earshot.specs.Condition;
import dev.earshot.specs.Specification;
import dev.earshot.specs.heardof.ValueFaults;
import dev.earshot.specs.lockstep.Protocol;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Proofs by counting that stay proved, also under stronger premises, and a false twin of each kind. */
@Tag("catalogue")
class CountingCorpusTest {
    private static Protocol<?> oneStep(Condition<OneStep> bound, Specification<OneStep> more) {
        return Protocol.of(() -> new OneStep(1), spec -> {
            spec.constrain("f is small", bound);
            OneStep.claims(spec);
            more.specify(spec);
        });
    }

    private static Protocol<?> oneStep(Condition<OneStep> bound) {
        return oneStep(bound, spec -> {});
    }

    private static Protocol<?> benOr(Condition<LyingBenOr> bound, boolean areLiarsFixed) {
        return Protocol.of(() -> new LyingBenOr(1), spec -> {
            spec.constrain("f is small", bound);
            spec.assume(areLiarsFixed ? ValueFaults.onlyFirstLie(p -> p.f) : ValueFaults.atMostLiars(p -> p.f));
            LyingBenOr.claims(spec);
        });
    }

    private static Protocol<?> relay(Condition<Relay> bound) {
        return Protocol.of(() -> new Relay(1), spec -> {
            spec.constrain("f is small", bound);
            Relay.claims(spec);
        });
    }

    static Stream<Named<Protocol<?>>> proved() {
        return Stream.of(
                named("two thirds, some integer", Protocol.of(IntegerVote::new, IntegerVote::claims)),
                named("one step, n > 3f", oneStep(p -> 0 <= p.f && 3 * p.f < p.n())),
                named(
                        "one step, n > 5f, f = 1",
                        oneStep(p -> 1 <= p.f && 5 * p.f < p.n()).fixed()),
                named("one step, n > 7f", oneStep(p -> 1 <= p.f && 7 * p.f < p.n())),
                named("one step, n = 9f + 1", oneStep(p -> 1 <= p.f && 9 * p.f + 1 == p.n())),
                named("one step, more premises", oneStep(p -> 0 <= p.f && 3 * p.f < p.n(), OneStep::besides)),
                named("one step, n > 9f, more premises", oneStep(p -> 1 <= p.f && 9 * p.f < p.n(), OneStep::besides)),
                named("Ben-Or, n > 5f", benOr(p -> 0 <= p.f && 5 * p.f < p.n(), false)),
                named("Ben-Or, n > 7f, the first lie", benOr(p -> 1 <= p.f && 7 * p.f < p.n(), true)),
                named("Bosco, counting liars", Protocol.of(() -> new Bosco(1), Bosco::countingLiars)),
                named("Bosco, counting dissent", Protocol.of(() -> new Bosco(1), Bosco::countingDissent)),
                named("relay, n > 3f", relay(p -> 0 <= p.f && 3 * p.f < p.n())),
                named("tickets", Protocol.of(Tickets::new, Tickets::claims)));
    }

    static Stream<Named<Protocol<?>>> twins() {
        return Stream.of(
                named("three quarters", Protocol.of(IntegerVote::new, IntegerVote::threeQuarters)),
                named("one step, n >= 3f", oneStep(p -> 0 <= p.f && 3 * p.f <= p.n())),
                named("Ben-Or, n >= 5f", benOr(p -> 0 <= p.f && 5 * p.f <= p.n(), false)),
                named("Bosco, forgetting liars", Protocol.of(() -> new Bosco(1), Bosco::forgettingLiars)),
                named("relay, n >= 3f", relay(p -> 0 <= p.f && 3 * p.f <= p.n())),
                named("oddities", Protocol.of(Tickets::new, Tickets::oddities)));
    }

    @ParameterizedTest
    @MethodSource("proved")
    void every_claim_is_proved(Protocol<?> protocol) {
        Corpus.assertProved(protocol);
    }

    @ParameterizedTest
    @MethodSource("twins")
    void a_false_twin_has_a_counterexample(Protocol<?> twin) {
        Corpus.assertNotProved(twin);
    }
}
