package dev.earshot.verifier.pipeline.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.earshot.specs.DecidingProcess;
import dev.earshot.specs.Mailbox;
import dev.earshot.specs.Outbox;
import dev.earshot.specs.Round;
import dev.earshot.specs.lockstep.Protocol;
import dev.earshot.verifier.Progress;
import dev.earshot.verifier.Report;
import dev.earshot.verifier.ToyBudget;
import dev.earshot.verifier.Verifier;
import dev.earshot.verifier.bytecode.Reader;
import dev.earshot.verifier.pipeline.Verifications;
import dev.earshot.verifier.pipeline.setup.InferenceMode;
import dev.earshot.verifier.pipeline.setup.VerificationSetup;
import dev.earshot.verifier.prove.cache.LastFindings;
import dev.earshot.verifier.prove.session.VerificationScheduler;
import dev.earshot.verifier.store.ProofStore;
import dev.earshot.verifier.verdict.attempts.Attempt;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** When inference is repeated round by round. */
@Tag("medium")
class SecondPassTest {
    /** Both its claims lack an invariant. No lemma can say that the ticks are even. */
    static class Ticker extends DecidingProcess<Integer, Integer> {
        int ticks;
        boolean isOdd;
        int heard;
        int heardBefore;

        @Override
        protected void init(Integer input) {}

        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Tick());
        }

        final class Tick extends Round<Boolean> {
            @Override
            public void send(Outbox<Boolean> out) {
                out.broadcast(true);
            }

            @Override
            public void update(Mailbox<Boolean> in) {
                isOdd = ticks == 501;
                ticks = ticks < 1000 ? ticks + 2 : 0;
                heardBefore = heard;
                heard = in.size();
            }
        }
    }

    static final class TwiceInPhase extends Ticker {
        @Override
        protected List<Round<?>> rounds() {
            return List.of(new Tick(), new Tick());
        }
    }

    private final List<Attempt> attempts = new CopyOnWriteArrayList<>();
    private final List<String> events = new CopyOnWriteArrayList<>();

    private final List<Integer> percentsLeft = new CopyOnWriteArrayList<>();

    private final Progress progress = new Progress() {
        @Override
        public void resisting(String obligation, IntSupplier percentLeft) {
            percentsLeft.add(percentLeft.getAsInt());
        }

        @Override
        public void at(int done, int total, String task) {}

        @Override
        public void inferringByRounds() {
            events.add("by rounds");
        }

        @Override
        public Optional<Consumer<Attempt>> attempts() {
            return Optional.of(attempts::add);
        }
    };

    private <P extends Ticker> Report verified(Protocol<P> protocol, boolean claimsEvenTicks) {
        return new Verifier(ToyBudget.options(), progress, Reader.create())
                .inferring(true)
                .verify(protocol.withClaims(spec -> {
                    spec.property("counts", g -> g.forAll(p -> p.heardBefore >= 0));
                    if (claimsEvenTicks) {
                        spec.property("even", g -> g.none(p -> p.isOdd));
                    }
                }));
    }

    private List<String> goals(String pass) {
        return attempts.stream()
                .filter(it -> it.kind() == Attempt.Kind.GOAL && it.name().equals(pass))
                .map(Attempt::subject)
                .toList();
    }

    @Test
    void a_composed_goal_that_was_given_up_is_tried_again_and_the_other_proofs_stay() {
        Report report = verified(Protocol.of(TwiceInPhase::new), true);

        assertThat(events).containsExactly("by rounds");
        assertThat(goals("by-rounds")).isNotEmpty().allMatch(it -> it.endsWith(": even"));
        assertThat(report.claims())
                .filteredOn(it -> !it.verdict().isGood())
                .extracting(Report.ClaimReport::name)
                .containsExactly("even");
        assertThat(report.inferred()).isNotEmpty();
        assertThat(percentsLeft).isSortedAccordingTo(Comparator.reverseOrder());
        assertThat(percentsLeft.get(percentsLeft.size() - 1)).isLessThan(100);
    }

    @Test
    void a_search_ends_with_the_budget_and_is_not_repeated() {
        VerificationSetup setup = new VerificationSetup(
                ToyBudget.options(),
                progress,
                Reader.create(),
                ProofStore.none(),
                Optional.empty(),
                InferenceMode.PROVE,
                Optional.empty());
        Protocol<TwiceInPhase> protocol =
                Protocol.of(TwiceInPhase::new, spec -> spec.property("counts", g -> g.forAll(p -> p.heardBefore >= 0)));

        try (VerificationScheduler scheduler = setup.scheduler()) {
            scheduler.budget().open(1);

            assertThat(Verifications.verify(protocol, Set.of(), setup, scheduler)
                            .exitCode())
                    .isEqualTo(2);
        }
        assertThat(events).isEmpty();
    }

    @Test
    void the_last_lemmas_spare_the_next_search() {
        Verifier watching = new Verifier(ToyBudget.options(), progress, Reader.create())
                .withLemmas(Path.of("target", "no-lemmas"), false)
                .startingFrom(new LastFindings());
        Protocol<TwiceInPhase> protocol =
                Protocol.of(TwiceInPhase::new, spec -> spec.property("counts", g -> g.forAll(p -> p.heardBefore >= 0)));
        Report first = watching.verify(protocol);
        assertThat(goals("by-phases")).isNotEmpty();
        attempts.clear();

        Report second = watching.verify(protocol);

        assertThat(second.exitCode()).isZero();
        assertThat(second.inferred()).isEqualTo(first.inferred());
        assertThat(goals("by-phases")).isEmpty();
    }

    @Test
    void a_search_that_has_composed_nothing_is_not_repeated() {
        Report report = verified(Protocol.of(Ticker::new), true);

        assertThat(report.exitCode()).isEqualTo(2);
        assertThat(goals("by-phases")).anyMatch(it -> it.endsWith(": even"));
        assertThat(events).isEmpty();
    }

    @Test
    void a_search_that_has_succeeded_is_not_repeated() {
        Report report = verified(Protocol.of(TwiceInPhase::new), false);

        assertThat(report.exitCode()).isZero();
        assertThat(goals("by-phases")).isNotEmpty();
        assertThat(events).isEmpty();
    }
}
